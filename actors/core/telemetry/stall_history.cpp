#include "actors/core/telemetry/stall_history.hpp"

#include "schema/limits/stalls.hpp"

#include <utility>

namespace parley::core {

std::optional<uint64_t> stall_history::add(const stall& x, std::chrono::nanoseconds now) {
  std::lock_guard guard{mutex_};
  latest_.push_front(x);
  if (latest_.size() > limits::stalls_kept)
    latest_.pop_back();
  auto& of_kind = kinds_[static_cast<size_t>(x.what)];
  ++of_kind.total;
  if (now < of_kind.next_line_at) {
    ++of_kind.skipped;
    return std::nullopt;
  }
  of_kind.next_line_at = now + limits::stall_logged_every;
  return std::exchange(of_kind.skipped, 0);
}

uint64_t stall_history::total(stall::kind of) const {
  std::lock_guard guard{mutex_};
  return kinds_[static_cast<size_t>(of)].total;
}

facts stall_history::describe() const {
  std::lock_guard guard{mutex_};
  facts rows;
  for (auto& x : latest_)
    rows.push_back({"at",
                    fact::moment{x.ended_at},
                    {{"took", x.took},
                     {"kind", x.kind_name()},
                     {"actor", x.actor},
                     {"work", x.work},
                     {"of", x.of}}});
  fact::list all;
  for (auto& x : kinds_)
    all.count += x.total;
  return {{"stalls", all, std::move(rows)}};
}

} // namespace parley::core
