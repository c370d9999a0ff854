#include "actors/core/shard/contact_sweep.hpp"

#include "actors/core/base/ended_request.hpp"
#include "schema/limits/people.hpp"
#include "schema/limits/rooms.hpp"

namespace parley::core {

contact_sweep::contact_sweep(shard_id shard)
    : pager_(shard, keys::contacts(shard), limits::contact_sweep_every, first_token) {
  // nop
}

/// After the retention sweeps of all shards, because they end the requests that have run out.
void contact_sweep::lead(moment now) {
  pager_.lead(now, limits::retention_sweep_every);
}

std::vector<user_id> contact_sweep::answered(const rows& found, moment now) {
  if (!pager_.awaits(found))
    return {};
  auto& page = found.results.front();
  pager_.take(page);
  pager_.turn(now);
  std::vector<user_id> owners;
  for (auto& row : page)
    if (auto x = record::decode<record::contact>(row.value.bytes());
        x && is_to_forget(*x, now.earliest()))
      owners.push_back(keys::user_at_end(row.key.bytes().substr(0, owner_bytes)));
  return owners;
}

} // namespace parley::core
