#pragma once

#include "actors/core/mail/push_mail.hpp"
#include "actors/core/webhooks/post.hpp"

#include <condition_variable>
#include <deque>
#include <functional>
#include <mutex>
#include <nlohmann/json.hpp>

namespace parley {

/// The last JSON objects of one kind, numbered from 1, in up to limits::captured_bytes. Safe to
/// share.
class capture_log {
public:
  void add(nlohmann::json item);

  /// Returns the JSON of the items numbered above `after`. Waits up to `wait` for the first.
  std::string page(uint64_t after, std::chrono::microseconds wait);

  /// Ends all waits, now and later.
  void close();

private:
  std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<std::string> items_;
  size_t bytes_ = 0;
  uint64_t dropped_ = 0;
  bool is_closed_ = false;
};

/// The webhooks and pushes of a node for development.
struct captures {
  /// Sends the request if its receiver is on loopback, and otherwise answers in its place.
  http_result take(const http_post& x, const std::function<http_result()>& send);

  void take(const push_job& x);

  capture_log webhooks;
  capture_log pushes;
};

} // namespace parley
