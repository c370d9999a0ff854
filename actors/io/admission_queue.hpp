#pragma once

#include "schema/limits/storms.hpp"

#include <chrono>
#include <deque>
#include <utility>

namespace parley {

/// The new connections that wait for their first read, which under TLS is the handshake.
///
/// A short queue is served in order, and an overloaded one newest first (adaptive LIFO). In order,
/// every client would get its handshake just before it gives up, and none would finish a login.
template <class Connection>
class admission_queue {
public:
  using time = std::chrono::steady_clock::time_point;

  bool empty() const noexcept {
    return waiting_.empty();
  }

  void push(Connection x, time now) {
    waiting_.push_back({std::move(x), now});
  }

  bool is_overloaded(time now) const noexcept {
    return !empty() && now - waiting_.front().since >= limits::newest_first_after;
  }

  /// These three require a queue that is not empty.
  const Connection& oldest() const {
    return waiting_.front().connection;
  }

  Connection take_oldest() {
    auto result = std::move(waiting_.front().connection);
    waiting_.pop_front();
    return result;
  }

  Connection take_next(time now) {
    if (!is_overloaded(now))
      return take_oldest();
    auto result = std::move(waiting_.back().connection);
    waiting_.pop_back();
    return result;
  }

private:
  struct entry {
    Connection connection;
    time since;
  };

  std::deque<entry> waiting_;
};

} // namespace parley
