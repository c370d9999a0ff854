#include "actors/core/writer/writer_jobs.hpp"

namespace parley::core {

void writer_jobs::go_on() {
  while (!state_.failed() && runner.is_due() && runner.step()) {}
}

void writer_jobs::order(record::outbox row) {
  when_durable(put_outbox(state_, {std::move(row)}, changes_));
}

/// It waits for the appends that were made before it was first asked, so that later ones cannot
/// starve it. A lazy append gets no answer by itself.
bool writer_jobs::is_ready() {
  if (awaited_ == 0)
    awaited_ = io_.last_awaited();
  return io_.is_durable(awaited_);
}

void writer_jobs::read(std::vector<query> queries, bool of_other_shards, continuation then) {
  if (of_other_shards)
    io_.load_elsewhere(std::move(queries), std::move(then), true);
  else
    io_.load(std::move(queries), std::move(then));
}

void writer_jobs::begin_step(bool uses_reserve) {
  reserve_.emplace(io_, uses_reserve);
}

void writer_jobs::end_step(std::vector<outbox_confirmed> confirms) {
  if (has_changes() || !confirms.empty() || !when_durable_.empty())
    io_.commit(std::exchange(changes_, {}), [this, confirms = std::move(confirms),
                                             followers = std::exchange(when_durable_, {})] {
      for (auto& x : confirms)
        state_.confirm(x);
      for (auto& then : followers)
        then();
    });
  reserve_.reset();
  awaited_ = 0;
}

} // namespace parley::core
