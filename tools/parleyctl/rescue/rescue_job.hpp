#pragma once

#include "persistence/objects/object_store.hpp"
#include "tools/parleyctl/options.hpp"

#include <string>
#include <vector>

namespace parley::ctl::rescue {

/// The arguments of `rescue`. Keys are names of files.
struct rescue_words {
  std::vector<std::string> survivors;
  std::string into;
  std::string target;
  time_us before = 0;
  std::string files;
  std::vector<std::string> data_keys;
  std::string backup_key;
  std::string files_key;
  s3_options s3;
  bool allow_missing_shards = false;
  bool yes = false;
};

/// Plans, gathers, mends, checks, and only then fences the old cluster. No node starts in the new
/// directory before that, and a failure empties it. Returns the exit status, or throws
/// command_failed.
int run(const options& how, const rescue_words& words);

} // namespace parley::ctl::rescue
