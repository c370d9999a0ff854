#pragma once

#include "schema/frame.hpp"
#include "schema/wire.hpp"
#include "tools/client/sealed/trust.hpp"

#include <cstdint>
#include <deque>
#include <functional>

namespace parley::chat {

/// Reads as many messages as are wanted, page by page: a node gives so many bytes at a time.
/// Records aside are left out, and do not count.
///
///   next() -> a request -> its answer -> take() -+-> done: records()
///     ^                                          |
///     +------------------------------------------+
class history_reader {
public:
  /// `what.limit` messages in all; 0: whatever there is.
  explicit history_reader(const wire::read_history& what) : next_(what), wanted_(what.limit) {
    // nop
  }

  wire::read_history next() const;

  using judge = std::function<client::protection(const wire::message&)>;

  /// Whether there is more to ask for. The client knows the protection of a page's messages only
  /// while it hands the page over, so `protection_of` is asked now.
  [[nodiscard]] bool take(const wire::history_page& page, const judge& protection_of = {});

  /// Oldest first.
  void for_each(const std::function<void(const wire::message&, client::protection)>& use) const;

  /// Each a server frame with a message, oldest first.
  const std::deque<frame>& records() const noexcept {
    return records_;
  }

  /// Whether more of what was asked for is there than was wanted.
  bool has_more() const noexcept {
    return more_;
  }

private:
  wire::read_history next_;
  uint32_t wanted_;
  std::deque<frame> records_;
  std::deque<client::protection> protections_; ///< Of these.
  size_t skipped_ = 0;                         ///< The records aside so far. Pages grow by as many.
  bool more_ = false;
};

} // namespace parley::chat
