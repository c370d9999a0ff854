#pragma once

#include "schema/error.hpp"

#include <filesystem>
#include <memory>
#include <string>
#include <string_view>

namespace parley {

class disk_cipher;

/// Where an encrypted directory has its own key.
inline constexpr std::string_view sealed_key = "sealed.key";

/// Refuses a key file that others than its owner can use.
status check_private(const std::filesystem::path& file);

/// Reads an operator's key: 64 hex digits, in a file that only its owner can read. On
/// an error, one line for the operator.
status read_data_key(const std::filesystem::path& file, std::string& out);

/// Opens a data directory that is encrypted: its own key, which never changes, lies
/// sealed under the operator's in `sealed_key`. A new directory gets one, if there is a
/// key. Without a key (empty) the directory has to be plain, and `out` stays empty.
///
/// Refuses the wrong key, or none, or one for what is plain, in one line for the
/// operator. docs/operate/at-rest.md has the layout.
status unlock_data_directory(const std::filesystem::path& dir, const std::string& key,
                             std::shared_ptr<const disk_cipher>& out);

/// As above for who only reads: changes nothing, and makes no key.
status unlock_to_read(const std::filesystem::path& dir, const std::string& key,
                      std::shared_ptr<const disk_cipher>& out);

/// What is sealed under `old_key` is sealed under `key` from now on; a crash in between
/// leaves one or the other. Nothing to do if it was already, or where nothing is sealed.
status change_data_key(const std::filesystem::path& dir, const std::string& key,
                       const std::string& old_key, bool& changed);

} // namespace parley
