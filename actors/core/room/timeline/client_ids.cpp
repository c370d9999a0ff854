#include "actors/core/room/timeline/client_ids.hpp"

#include "schema/limits/messages.hpp"

#include <algorithm>

namespace parley {

client_ids::finding client_ids::check(uint64_t counter, uint64_t previous, uint64_t digest) const {
  if (counter > highest())
    return {previous <= highest() ? verdict::fresh : verdict::out_of_order, {}};
  auto known = find(counter);
  if (known == nullptr)
    return {verdict::too_old, {}};
  auto same = known->digest == digest || known->digest == 0; // 0: what it said was recalled.
  return {same ? verdict::duplicate : verdict::conflict, *known};
}

const record::client_id* client_ids::find(uint64_t counter) const {
  auto at =
    std::lower_bound(results_.begin(), results_.end(), counter,
                     [](const record::client_id& x, uint64_t value) { return x.counter < value; });
  return at == results_.end() || at->counter != counter ? nullptr : &*at;
}

void client_ids::add(const record::client_id& result) {
  if (results_.size() == limits::client_id_window)
    results_.pop_front();
  results_.push_back(result);
}

} // namespace parley
