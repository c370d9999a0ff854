#include "actors/core/shard/sweep_pager.hpp"

#include "schema/limits/engine.hpp"
#include "schema/limits/rooms.hpp"

#include <utility>

namespace parley::core {

sweep_pager::sweep_pager(shard_id shard, key_range all, std::chrono::microseconds pause,
                         uint64_t first_token)
    : shard_(shard), all_(all), pause_(pause), token_(first_token), current_(all) {
  // nop
}

void sweep_pager::lead(moment now, std::chrono::microseconds delay) {
  constexpr std::chrono::microseconds period = limits::retention_sweep_every;
  constexpr auto slot = period / shard_count;
  delay += slot; // A new leader has other work first.
  auto past_the_hour = (std::chrono::microseconds{now.wall} + delay) % period;
  current_ = all_;
  next_at_ = now.steady + delay + (slot * shard_.value + period - past_the_hour) % period;
}

void sweep_pager::rest() {
  next_at_ = never;
  ++token_;
}

bool sweep_pager::tick(moment now, actions& out) {
  if (now.steady < next_at_)
    return false;
  ask({{current_, limits::retention_page}}, now, out);
  return true;
}

void sweep_pager::continue_with(key_range range, moment now) {
  current_ = range;
  next_at_ = now.steady;
}

void sweep_pager::take(const std::vector<row>& page) {
  following_.reset();
  if (page.size() == limits::retention_page)
    following_ = behind(page, current_);
}

void sweep_pager::ask(std::vector<query> queries, moment now, actions& out) {
  next_at_ = now.steady + limits::ask_again_after;
  out.loads.push_back({shard_, ++token_, std::move(queries)});
}

void sweep_pager::turn(moment now) {
  current_ = following_.value_or(all_);
  next_at_ = now.steady + (following_ ? limits::retention_page_every : pause_);
}

} // namespace parley::core
