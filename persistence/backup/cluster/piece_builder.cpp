#include "persistence/backup/cluster/piece_builder.hpp"

#include "schema/identity.hpp"
#include "schema/limits/backups.hpp"
#include "schema/limits/raft.hpp"
#include "schema/rows/effect_codec.hpp"

namespace parley {

/// The chance of an end grows with the row's size, so that pieces have limits::backup_piece_bytes
/// on average.
void piece_builder::add(std::string_view at, std::string_view value) {
  auto size = weight_of_row(value.size());
  if (entries_.empty() || entry_bytes_ + size > limits::raft_batch_bytes) {
    entries_.emplace_back();
    entry_bytes_ = 0;
  }
  entries_.back().put(key::from(at), value.empty() ? frame{} : frame{value});
  entry_bytes_ += size;
  row_bytes_ += size;
  is_complete_ = digest_of("piece", at) % limits::backup_piece_bytes < size
                 || row_bytes_ >= limits::backup_piece_bytes_max;
}

frame piece_builder::finish() const {
  backup_piece piece;
  for (auto& x : entries_)
    piece.entries.push_back(pack(encode_effects({&x, 1})));
  return encode(piece);
}

} // namespace parley
