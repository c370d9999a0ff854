#include "actors/core/timeline/wide_cursor.hpp"

#include "schema/keys.hpp"

#include <bit>

namespace parley::core {

namespace {

/// The masks are written like an open conversation, whose id has this tag behind its shard. That
/// shard is a postponed one. A node of an earlier release asks it, and so answers `retry` instead
/// of a page that it cannot mark as partial.
constexpr uint64_t masks_tag = 0x70617373;
constexpr unsigned shard_shift = 58;

bool has_masks(conversation_id x) {
  return x.high % (uint64_t{1} << shard_shift) == masks_tag;
}

conversation_id id_with_masks(const wide_cursor& x) {
  auto shard = static_cast<uint64_t>(std::countr_zero(x.postponed)) % shard_count;
  return {shard << shard_shift | masks_tag, x.shards};
}

} // namespace

std::optional<wide_cursor> wide_cursor::from(std::string_view bytes) {
  constexpr size_t entry_bytes = sizeof(conversation_id) + sizeof(seq_t);
  if (bytes.size() % entry_bytes != 0)
    return std::nullopt;
  wide_cursor result;
  for (size_t at = 0; at < bytes.size(); at += entry_bytes) {
    auto id = keys::conversation_at_end(bytes.substr(at, sizeof(conversation_id)));
    auto number = keys::seq_at_end(bytes.substr(at, entry_bytes));
    if (at == 0) {
      result.after = {static_cast<time_us>(number), id};
    } else if (has_masks(id)) {
      result.shards = id.low;
      result.postponed = number;
    } else {
      result.open.push_back({id, number});
    }
  }
  return result;
}

std::string wide_cursor::bytes() const {
  std::string result{key{}.id(after.id).number(static_cast<uint64_t>(after.active)).bytes()};
  for (auto& x : open)
    result += key{}.id(x.conversation).number(x.seq).bytes();
  if (shards != UINT64_MAX)
    result += key{}.id(id_with_masks(*this)).number(postponed).bytes();
  return result;
}

} // namespace parley::core
