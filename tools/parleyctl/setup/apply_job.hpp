#pragma once

#include "tools/parleyctl/options.hpp"
#include "tools/parleyctl/transfer/node_access.hpp"

#include <filesystem>

namespace parley::ctl::setup {

struct apply_options {
  std::filesystem::path file;
  transfer::access_options access;
  bool only_check = false;
  bool prune = false;
  bool prune_tenants = false;
  bool stand_ins = false; ///< Makes up missing secrets and URLs, and reports all secrets.
};

/// Makes the node's setup equal to a file, and returns the exit status. Throws command_failed.
int run_apply(const options& how, const apply_options& given);

} // namespace parley::ctl::setup
