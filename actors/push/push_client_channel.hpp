#pragma once

#include "actors/core/push/origin.hpp"
#include "actors/push/push_client.hpp"

#include <chrono>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace parley {

/// The addresses and connections of one host for one pool, and the requests that use them. Each
/// channel has its own multi handle, so it can drop its connections without touching others.
///
/// Only the thread of the push client calls it.
class push_channel {
public:
  using clock = std::chrono::steady_clock;

  /// The state that all channels of a client share. It must outlive them.
  struct commons {
    push_client::options how;
    int poller = -1; ///< An epoll instance. Its events have `id << 32 | socket` as their data.
    std::vector<push_answer> answers{};
  };

  push_channel(commons& shared, uint32_t id, core::origin at, const push_request& first);
  ~push_channel();

  push_channel(const push_channel&) = delete;
  push_channel& operator=(const push_channel&) = delete;

  /// The request leaves in a later `work`.
  void take(push_request x, clock::time_point now);

  /// Returns true if the caller is to resolve `host`, and to pass the result to `take_addresses`.
  bool begin_lookup(clock::time_point now);
  void take_addresses(const std::vector<std::string>& found, clock::time_point now);

  void on_socket(int socket, uint32_t events);

  /// Starts requests, and ends those that are done or overdue.
  void work(clock::time_point now);

  /// When `work` is due without an event.
  clock::time_point next_deadline() const;

  const std::string& host() const noexcept {
    return at_.host;
  }

  /// It has no request and no lookup.
  bool is_idle() const noexcept {
    return waiting_.empty() && running_.empty() && !looks_up_;
  }

  clock::time_point used_at() const noexcept {
    return used_at_;
  }

  /// Its connections seem dead: a request has had its time, and no other got an answer meanwhile.
  /// New requests need a new channel.
  bool is_deaf() const noexcept {
    return is_deaf_;
  }

private:
  struct transfer;
  struct callbacks;

  /// Returns why no request may go to this IP address, or an empty text.
  std::string why_not(std::string_view address) const;

  bool may_multiplex() const noexcept {
    return at_.https || to_apns_;
  }

  void start_waiting(clock::time_point now);
  void start(std::unique_ptr<transfer> x, clock::time_point now);
  bool configure(transfer& x) const;
  void collect(clock::time_point now);
  void end(uint64_t arrival, int result, clock::time_point now);
  void fail(const transfer& x, push_answer::ending how, std::string trouble);

  commons& shared_;
  uint32_t id_;
  core::origin at_;
  bool by_user_;
  bool to_apns_;
  void* multi_;

  std::string addresses_; ///< As CURLOPT_RESOLVE takes them; empty: there are none.
  std::string forbidden_; ///< Why they may not be used.
  clock::time_point look_up_at_{};
  bool looks_up_ = false;

  std::deque<std::unique_ptr<transfer>> waiting_;
  std::map<uint64_t, std::unique_ptr<transfer>> running_; ///< By `arrivals_`, so the oldest first.
  uint64_t arrivals_ = 0;
  uint64_t openers_ = 0; ///< Transfers that were started to open a connection without TLS.

  clock::time_point curl_due_ = clock::time_point::max();
  clock::time_point held_until_{}; ///< Others wait for the first request on a new connection.
  clock::time_point answered_at_{};
  clock::time_point used_at_{};
  size_t sockets_ = 0;
  bool is_deaf_ = false;
};

} // namespace parley
