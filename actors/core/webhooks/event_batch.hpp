#pragma once

#include "schema/cluster_settings.hpp"

#include <string>

namespace parley::core {

/// The body of one request.
class event_batch {
public:
  /// What tells an event from all others.
  struct heading {
    event_source source;
    uint64_t number = 0;
    event_type type = event_type::webhook_test;
    time_us time = 0;
    uint64_t timer = 0; ///< As in a stored_event.
  };

  /// One event fits whatever its size. `restored` is cluster_settings::restored.
  event_batch(time_us now, size_t most_events, size_t most_bytes, time_us restored = 0);

  /// `data` appends the members of its data to a text. False if the event does not fit; no later
  /// one does then.
  template <class Data>
  bool add(const heading& x, Data data) {
    if (full_)
      return false;
    auto before = begin(x);
    data(body_);
    return end(x, before);
  }

  size_t size() const noexcept {
    return size_;
  }

  const heading& last() const noexcept {
    return last_;
  }

  std::string finish();

  /// The same without the envelope: only the array of events.
  std::string finish_list();

private:
  size_t begin(const heading& x);
  bool end(const heading& x, size_t before);

  std::string body_;
  size_t most_events_;
  size_t most_bytes_;
  time_us restored_;
  size_t size_ = 0;
  bool full_ = false;
  heading last_;
  std::string source_in_hex_; ///< Of the last one.
};

} // namespace parley::core
