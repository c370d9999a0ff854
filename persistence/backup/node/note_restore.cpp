#include "persistence/backup/node/note_restore.hpp"

#include "persistence/store.hpp"
#include "schema/webhook.hpp"

namespace parley {

/// Also without webhooks: one that was added after the backup may be added again.
status note_restore(store& rows, time_us time) {
  std::optional<std::string> original;
  if (auto read = read_row(rows, keys::webhooks({0}), original); !read.ok())
    return read;
  auto known = original ? decode_webhooks(*original) : std::make_shared<const webhooks>();
  if (!known)
    return {ec::storage_failed, "the settings of the webhooks are damaged"};
  if (known->restored != 0)
    return {};
  auto next = *known;
  next.restored = time;
  ++next.version;
  effect change;
  auto bytes = encode(next);
  for (uint8_t i = 0; i < shard_count; ++i)
    change.put(keys::webhooks({i}), bytes);
  return rows.write({&change, 1}, store::space::reserve);
}

} // namespace parley
