#pragma once

#include "actors/core/mail/mail.hpp"
#include "actors/core/session/session_commons.hpp"

#include <chrono>
#include <optional>
#include <utility>
#include <vector>

namespace parley::core {

/// The requests of one connection that have no answer yet. They use up its credit and that of the
/// node until then.
class request_credit {
public:
  using time = std::chrono::microseconds;

  explicit request_credit(session_commons& node) : node_(node) {
    // nop
  }

  request_credit(const request_credit&) = delete;
  request_credit& operator=(const request_credit&) = delete;

  /// False if there is none left. `shard`: who is to answer. With a `ticket`, the request counts as
  /// part of the node's queue until it is given back.
  bool take(const request& x, shard_id shard, time now,
            std::optional<admission_control::ticket> ticket = {});

  /// It was answered. When it was asked; nothing if it was not, or was given up.
  std::optional<time> give_back(uint64_t number);

  /// The connection is gone.
  void give_all_back();

  /// Whether another send would be beyond it, whatever it says.
  bool used_up() const noexcept;

  bool empty() const noexcept {
    return unanswered_.empty();
  }

  size_t size() const noexcept {
    return unanswered_.size();
  }

  size_t bytes() const noexcept {
    return bytes_;
  }

  /// Bytes of memory besides its own size.
  size_t footprint() const noexcept {
    return unanswered_.capacity() * sizeof(unanswered);
  }

  /// When the oldest was asked. Not to be asked where there is none.
  time oldest() const noexcept {
    return unanswered_.front().asked_at;
  }

  /// Returns the shard and the time of the oldest request that does not wait on purpose.
  std::optional<std::pair<shard_id, time>> oldest_timed() const noexcept;

  /// Those that one of these shards was to answer, or that were asked before `time`.
  std::vector<uint64_t> of(const unsure& x) const;
  std::vector<uint64_t> of(shard_id x) const;
  std::vector<uint64_t> before(time x) const;

private:
  struct unanswered {
    uint64_t number;
    uint32_t bytes;
    shard_id shard;
    bool piece; ///< Of a file.
    unanswered_requests::slot counted_in;
    time asked_at;
    std::optional<admission_control::ticket> ticket;
  };

  template <class Is>
  std::vector<uint64_t> find(Is is) const;

  session_commons& node_;
  std::vector<unanswered> unanswered_;
  size_t bytes_ = 0;
};

} // namespace parley::core
