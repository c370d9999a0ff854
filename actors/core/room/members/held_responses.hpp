#pragma once

#include "actors/core/mail/actions.hpp"

#include <memory>
#include <set>
#include <vector>

namespace parley::core {

/// Delays the responses of a direct chat while an outbox row adds it to its users' lists, so that
/// no list lacks an acknowledged message. Responses keep their order. They leave after
/// limits::new_chat_wait at the latest.
class held_responses {
public:
  /// Holds all further responses until the relay has delivered this row, if it lists a direct chat.
  void wait_for(outbox_added& x, std::chrono::microseconds now);

  bool is_holding() const noexcept {
    return held_ != nullptr;
  }

  /// Only while it is holding.
  void add(std::vector<parcel>& responses);

  void on(const outbox_delivered& x, actions& out);

  /// Sends all responses, and stops waiting.
  void release(actions& out);

  std::chrono::microseconds deadline() const noexcept {
    return held_ ? held_->until : never;
  }

private:
  struct held {
    std::chrono::microseconds until{};
    std::set<uint64_t> versions{}; ///< Of the outbox rows.
    std::vector<parcel> responses{};
  };

  std::unique_ptr<held> held_;
};

} // namespace parley::core
