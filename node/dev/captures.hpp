#pragma once

#include "actors/core/mail/push_mail.hpp"
#include "actors/core/webhooks/post.hpp"
#include "node/options/options.hpp"

#include <atomic>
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
  explicit captures(dev_options options) : options_(std::move(options)) {
    // nop
  }

  /// Sends the request if the node may call its host, and otherwise answers in its place.
  http_result take(const http_post& x, const std::function<http_result()>& send);

  void take(const push_job& x);

  capture_log webhooks;
  capture_log pushes;

private:
  http_result answer_instead(const http_post& x);

  dev_options options_;
  std::atomic<bool> has_warned_ = false;
};

} // namespace parley
