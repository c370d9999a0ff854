#include "tools/parleyctl/transfer/local_file.hpp"

#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/limits/files.hpp"

#include <fstream>

namespace parley::ctl::transfer {

namespace {

void write_pieces(node_session& node, wire::get_file at, const file_ref& file,
                  const std::filesystem::path& path) {
  std::ofstream out{path, std::ios::binary};
  sha256 hash;
  for (uint64_t offset = 0; offset < file.size && out;) {
    at.offset = offset;
    auto piece = node.ask<wire::file_piece>(at);
    if (piece.data.empty())
      break;
    out << piece.data;
    hash.feed(piece.data);
    offset += piece.data.size();
  }
  if (!out.flush())
    throw command_failed{failed, "cannot write " + path.string()};
  if (hash.finish() != file.hash_bytes())
    throw refused{wire::make_error(ec::file_damaged)};
}

} // namespace

std::optional<file_ref> hash_file(const std::filesystem::path& path) {
  std::ifstream in{path, std::ios::binary};
  std::string bytes(limits::file_piece_bytes, '\0');
  sha256 hash;
  uint64_t size = 0;
  while (in.read(bytes.data(), std::ssize(bytes)).gcount() > 0) {
    hash.feed({bytes.data(), static_cast<size_t>(in.gcount())});
    size += static_cast<uint64_t>(in.gcount());
  }
  return in.eof() && !in.bad() ? file_ref::of(hash.finish(), size) : std::nullopt;
}

void upload_file(node_session& node, std::string_view user, const std::filesystem::path& path,
                 const file_ref& file) {
  std::ifstream in{path, std::ios::binary};
  std::string bytes; // The first request has none, and asks how far the file has come.
  for (uint64_t offset = 0;;) {
    auto state =
      node.ask<wire::file_state>(wire::put_file{file.hash_bytes(), file.size, offset, bytes}, user);
    if (state.stored)
      return;
    offset = std::min(state.held, file.size);
    bytes.resize(std::min<uint64_t>(limits::file_piece_bytes, file.size - offset));
    if (!in.seekg(static_cast<std::streamoff>(offset)).read(bytes.data(), std::ssize(bytes)))
      throw command_failed{failed, "cannot read " + path.string()};
  }
}

void download_file(node_session& node, wire::get_file at, const file_ref& file,
                   const std::filesystem::path& path) {
  if (hash_file(path) == file)
    return;
  // Other conversations may have the same file.
  std::filesystem::path part = path.string() + "." + in_hex(at.conversation) + ".part";
  std::error_code wrong;
  try {
    write_pieces(node, at, file, part);
  } catch (const command_failed&) {
    std::filesystem::remove(part, wrong);
    throw;
  }
  std::filesystem::rename(part, path, wrong);
  if (wrong)
    throw command_failed{failed, "cannot write " + path.string() + ": " + wrong.message()};
}

} // namespace parley::ctl::transfer
