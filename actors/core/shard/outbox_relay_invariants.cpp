// What is true of an outbox relay between two steps. Only tests check it.

#include "actors/core/shard/outbox_relay.hpp"
#include "schema/assertion.hpp"

namespace parley::core {

void outbox_relay::check_invariants() const {
  size_t wiping = 0;
  conversation_id previous;
  for (auto& [key, x] : rows_) {
    PARLEY_ASSERT(key == row_key(x.row.conversation, x.row.version));
    PARLEY_ASSERT(shard_of(x.row.conversation) == shard_);
    PARLEY_ASSERT((x.request != 0) == (x.answer_at != never));
    PARLEY_ASSERT(x.row.note.fan_out == fan_outs_.contains(key));
    PARLEY_ASSERT(!x.missing.empty() || x.row.note.fan_out || x.row.walk.service);
    auto follows_another_row = std::exchange(previous, key.first) == key.first;
    PARLEY_ASSERT(x.repeat_at != never || x.next_page_at != never || x.reading
                  || follows_another_row); // No row is forgotten.
    wiping += x.row.wiped.empty() ? 0 : x.missing.size();
  }
  PARLEY_ASSERT(wiping == wiping_);
  for (auto& key : fan_outs_)
    PARLEY_ASSERT(rows_.contains(key));
  for (auto& [key, append] : delivered_)
    PARLEY_ASSERT(append == 0 ? erase_at_ != never : append <= appends_);
}

} // namespace parley::core
