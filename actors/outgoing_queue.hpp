#pragma once

#include "actors/core/mail/mail.hpp"

#include <algorithm>
#include <iterator>
#include <mutex>
#include <utility>
#include <vector>

namespace parley {

/// Parcels on their way to the outgoing router. Rooms and inboxes put theirs in, whoever finds
/// it empty calls the outgoing router, and the outgoing router takes all there is: so a room of a
/// thousand costs it a few messages and not a thousand. What one actor puts in stays in order. Safe
/// to share.
class outgoing_queue {
public:
  /// True if the outgoing router must be called.
  bool put(std::vector<parcel>&& what) {
    std::lock_guard guard{mutex_};
    auto was_empty = parcels_.empty();
    prompt_ += static_cast<size_t>(std::ranges::count(what, false, &parcel::crowd));
    parcels_.insert(parcels_.end(), std::make_move_iterator(what.begin()),
                    std::make_move_iterator(what.end()));
    return was_empty;
  }

  /// Swaps what is in it for an empty vector, whose memory it goes on with.
  void take(std::vector<parcel>& empty) {
    std::lock_guard guard{mutex_};
    parcels_.swap(empty);
    prompt_ = 0;
  }

  /// Returns the number of parcels that are not for a crowd.
  size_t prompt_parcels() const {
    std::lock_guard guard{mutex_};
    return prompt_;
  }

private:
  mutable std::mutex mutex_;
  std::vector<parcel> parcels_;
  size_t prompt_ = 0;
};

} // namespace parley
