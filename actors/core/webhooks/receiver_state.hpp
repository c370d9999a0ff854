#pragma once

#include "actors/core/webhooks/post.hpp"
#include "schema/limits/webhooks.hpp"
#include "schema/retry.hpp"

#include <algorithm>
#include <chrono>
#include <string>

namespace parley::core {

/// What an answer is about.
enum class blame : uint8_t { nobody, event, receiver };

constexpr blame blame_for(uint16_t status) noexcept {
  if (status / 100 == 2)
    return blame::nobody;
  auto is_of_event = status == 400 || status == 413 || status == 415 || status == 422;
  return is_of_event ? blame::event : blame::receiver;
}

/// Whether a receiver fails, and when to try it again.
class receiver_state {
public:
  using time = std::chrono::microseconds;

  bool fails() const noexcept {
    return failures_ != 0;
  }

  /// Before then nothing is sent to it.
  time try_at() const noexcept {
    return try_at_;
  }

  const std::string& trouble() const noexcept {
    return trouble_;
  }

  /// Counts an event that was refused alone. Returns whether there were too many in a row for the
  /// events to be the cause.
  bool refuses_everything() noexcept {
    return ++refusals_ >= limits::webhook_refusals;
  }

  /// Requests that were under way together count once. `drawn`: any number, at random.
  void failed(const http_result& x, time now, uint64_t drawn) {
    trouble_ = x.in_words();
    if (now < try_at_)
      return;
    time usual = limits::webhook_pauses[std::min(failures_++, limits::webhook_pauses.size() - 1)];
    std::chrono::seconds most = limits::webhook_retry_after_max;
    try_at_ = now + std::min<time>(retry_pause(usual, std::min(x.retry_after, most), drawn), most);
  }

private:
  size_t failures_ = 0;
  size_t refusals_ = 0;
  time try_at_{};
  std::string trouble_;
};

} // namespace parley::core
