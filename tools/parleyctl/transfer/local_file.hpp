#pragma once

#include "schema/file_ref.hpp"
#include "tools/parleyctl/transfer/node_session.hpp"

#include <filesystem>
#include <optional>
#include <string_view>

// The files of messages, between this machine and the node.

namespace parley::ctl::transfer {

/// Reads all of a file. Returns nothing if that fails.
std::optional<file_ref> hash_file(const std::filesystem::path& path);

/// Makes the file one of `user`'s, or with an empty name the service's. Sends only what the node
/// lacks. Throws command_failed.
void upload_file(node_session& node, std::string_view user, const std::filesystem::path& path,
                 const file_ref& file);

/// Saves the file that `at` asks for, unless `path` has it. Throws command_failed.
void download_file(node_session& node, wire::get_file at, const file_ref& file,
                   const std::filesystem::path& path);

} // namespace parley::ctl::transfer
