#pragma once

#include "schema/record.hpp"
#include "schema/rows/effect.hpp"

#include <vector>

// The catalog is a shard's secondary index of accounts and conversations, for lists and the
// retention sweep (docs/decisions/0108-the-catalog.md). Readers use it once the shard has the row
// complete(). An entry can be stale, so they check the row that it names.

namespace parley::catalog {

/// DO NOT CHANGE: it is on disk.
enum class topic : uint8_t {
  users,      ///< Of no tenant.
  rooms,      ///< Of no tenant.
  chats,      ///< Of no tenant.
  services,   ///< Of any tenant or none.
  all_rooms,  ///< Of any tenant or none.
  due,        ///< Conversations that the retention sweep reads from the entry's time on.
  key_expiry, ///< Services with an API key that expires, by the earliest such time.
};

/// Its Counter is the version of the indexes that are complete.
key complete(shard_id shard);

/// Returns the version that a shard's indexes need in this format: 2 adds keys::file_index().
constexpr uint64_t version_in(uint16_t format) noexcept {
  return format >= record::format_with_jobs ? 2 : 1;
}

/// The entries of a topic without a time, behind the id `after`.
key_range entries_behind(shard_id shard, topic of, user_id after);

key_range due_entries(shard_id shard, time_us now);

key_range key_expiries(shard_id shard);

/// Returns the time of an entry of `due` or `key_expiry`.
time_us time_of(const key& entry);

/// Returns the key of the account or conversation that an entry names.
key row_of(const key& entry);

/// Returns the entries that a row of an account or a conversation must have.
std::vector<key> entries_of(std::string_view row_key, std::string_view value);

/// The entries of one account or conversation. A default-constructed value has none.
class entries {
public:
  entries() = default;
  explicit entries(const record::account& x);
  explicit entries(const record::conversation& x);

  std::vector<key> keys(user_id id) const;

  /// Becomes `next`, and adds the difference to `change` if the agreed `format` has a catalog.
  void update(user_id id, entries next, uint16_t format, effect& change);

private:
  void set(topic of, bool yes);

  time_us due_ = 0;    ///< Also the time of a service's `key_expiry`.
  uint8_t topics_ = 0; ///< A bit for each.
};

} // namespace parley::catalog
