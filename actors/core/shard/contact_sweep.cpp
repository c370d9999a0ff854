#include "actors/core/shard/contact_sweep.hpp"

#include "actors/core/base/ended_request.hpp"
#include "schema/limits.hpp"

namespace parley::core {

/// After the retention sweep, so that a node that starts has not both to do.
void contact_sweep::lead(moment now) {
  constexpr std::chrono::microseconds whole = limits::retention_sweep_every;
  rest_.reset();
  next_at_ = now.steady + whole + whole * (shard_.value + 1) / shard_count;
}

void contact_sweep::rest() {
  next_at_ = never;
  ++token_;
}

void contact_sweep::tick(moment now, actions& out) {
  if (now.steady < next_at_)
    return;
  next_at_ = now.steady + limits::ask_again_after; // If no answer comes.
  out.loads.push_back(
    {shard_, ++token_, {{rest_.value_or(keys::contacts(shard_)), limits::retention_page}}});
}

std::vector<user_id> contact_sweep::answered(const rows& found, moment now) {
  if (found.token != token_ || found.code != ec::none)
    return {};
  auto& page = found.results.front();
  rest_.reset();
  next_at_ = now.steady + limits::contact_sweep_every;
  if (page.size() == limits::retention_page) {
    rest_ = behind(page, keys::contacts(shard_));
    next_at_ = now.steady + limits::retention_page_every;
  }
  std::vector<user_id> owners;
  for (auto& row : page)
    if (auto x = record::decode<record::contact>(row.value.bytes());
        x && is_to_forget(*x, now.trusted()))
      owners.push_back(keys::user_at_end(row.key.bytes().substr(0, owner_bytes)));
  return owners;
}

} // namespace parley::core
