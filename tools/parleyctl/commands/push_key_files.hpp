#pragma once

#include "schema/command.hpp"

#include <string>

// The files in which Apple and Google hand out keys. Each function sets what its file has, or
// throws command_failed with what the file is instead. No error quotes a file. The node checks the
// key itself.

namespace parley::ctl {

/// Reads an AuthKey_XXXXXXXXXX.p8.
void read_apns_key(const std::string& path, change_push& to);

/// Reads the JSON key of a service account.
void read_service_account(const std::string& path, change_push& to);

} // namespace parley::ctl
