#include "actors/core/inbox/list/absence_probe.hpp"

#include "schema/limits/delivery.hpp"

namespace parley::core {

void absence_probe::tick() {
  if (state_.now.steady < deadline())
    return;
  due_at_ = never;
  auto probed = state_.list.absent.all();
  std::vector<query> queries;
  for (uint8_t i = 0; i < shard_count; ++i)
    if ((probed & mask_of({i})) != 0)
      queries.push_back({keys::change_notes(state_.id, {i}), 1});
  io_.load_partial(std::move(queries), true, [this, probed](const rows& found) {
    due_at_ = state_.now.steady + limits::probe_absent_every;
    auto answered = found.code == ec::none ? probed & ~found.absent : 0;
    if (answered == 0)
      return;
    state_.list.absent.remove(answered);
    returned_(answered);
  });
}

} // namespace parley::core
