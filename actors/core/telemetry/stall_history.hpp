#pragma once

#include "schema/fact.hpp"

#include <array>
#include <chrono>
#include <cstdint>
#include <deque>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>

namespace parley::core {

/// Work that kept a thread for longer than limits::stall_after.
struct stall {
  enum class kind : uint8_t { step, turn, sync };

  /// By `kind`. DO NOT CHANGE: they are labels of a metric.
  static constexpr std::array<std::string_view, 3> kind_names{"step", "turn", "sync"};

  std::string_view kind_name() const noexcept {
    return kind_names[static_cast<size_t>(what)];
  }

  kind what = kind::step;
  std::string actor{}; ///< The kind of actor, or `io_loop`.
  std::string of{};    ///< Its conversation, user, session or shard; empty for other actors.
  std::string work{};  ///< For a step, the type of its message.
  std::chrono::microseconds took{};
  time_us ended_at = 0; ///< By the wall clock.
};

/// Counts a node's stalls, keeps the latest, and decides which are logged. Any thread may use it.
class stall_history {
public:
  /// If the stall is to be logged, returns how many of its kind were not since the last one that
  /// was. `now` is the steady time.
  std::optional<uint64_t> add(const stall& x, std::chrono::nanoseconds now);

  uint64_t total(stall::kind of) const;

  /// Returns the list `stalls`, newest first.
  facts describe() const;

private:
  struct kind_state {
    uint64_t total = 0;
    uint64_t skipped = 0;
    std::chrono::nanoseconds next_line_at{};
  };

  mutable std::mutex mutex_;
  std::array<kind_state, stall::kind_names.size()> kinds_;
  std::deque<stall> latest_;
};

} // namespace parley::core
