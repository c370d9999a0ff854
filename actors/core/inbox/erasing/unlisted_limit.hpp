#pragma once

#include "actors/core/inbox/inbox_io.hpp"

#include <functional>
#include <optional>
#include <vector>

namespace parley::core {

/// Counts the notes of conversations outside the user's list (note_unlisted in erasing.hpp).
/// Strangers cause them by inviting, banning and writing, and erasing needs every one. So rooms
/// refuse strangers once there are limits::unlisted_per_user.
class unlisted_limit {
public:
  unlisted_limit(inbox_state& state, inbox_io& io) : state_(state), io_(io) {
    // nop
  }

  /// `then` learns whether the limit is reached. The notes are read the first time, and again when
  /// the new ones may have reached it.
  void check(std::function<void(bool)> then);

private:
  inbox_state& state_;
  inbox_io& io_;
  std::optional<size_t> counted_;
  std::vector<std::function<void(bool)>> waiting_; ///< Until the notes are counted.
};

} // namespace parley::core
