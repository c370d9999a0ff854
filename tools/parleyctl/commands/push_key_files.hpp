#pragma once

#include "schema/command.hpp"

#include <string>

// The files in which Apple and Google hand out keys. Each function sets what its file has, or
// throws command_failed with what the file is instead. No error quotes a file. The node checks the
// key itself.

namespace parley::ctl {

inline constexpr std::string_view apns_production = "https://api.push.apple.com";
inline constexpr std::string_view apns_sandbox = "https://api.sandbox.push.apple.com";

/// Reads an AuthKey_XXXXXXXXXX.p8.
void read_apns_key(const std::string& path, change_push& to);

/// Reads the JSON key of a service account.
void read_service_account(const std::string& path, change_push& to);

/// The same for bytes that were read already. `path` stands in errors.
void take_apns_key(const std::string& path, std::string bytes, change_push& to);
void take_service_account(const std::string& path, const std::string& bytes, change_push& to);

} // namespace parley::ctl
