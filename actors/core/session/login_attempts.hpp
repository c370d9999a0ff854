#pragma once

#include "actors/core/mail/mail.hpp"
#include "actors/core/session/address_limits.hpp"
#include "actors/core/session/session_commons.hpp"

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace parley::core {

/// How often clients may try something, by address and by user; and what the audit log is told of
/// it. Only requests that say who may come in are told.
class login_attempts {
public:
  using time = std::chrono::microseconds;

  /// A line of the audit log.
  struct line {
    std::string_view what;
    std::string user; ///< Whom it is about.
    ec outcome = ec::none;
    record::audit change{};         ///< Its tenant, target and detail.
    conversation_id conversation{}; ///< The one that it deletes.
    bool is_pending = false;        ///< That deletion goes on after the answer.
  };

  login_attempts(session_commons& node, address_limits::entry* from) : node_(node), from_(from) {
    // nop
  }

  /// Whether it was not done too often. `who` is logged in, or nobody.
  ec admit(const origin& who, const wire::client_body& x, time now);

  /// Its outcome will be told.
  void watch(const origin& who, const request& x);

  /// Where the client is, as far as the operator keeps that.
  std::string_view address() const noexcept {
    return node_.keep_addresses ? from_->first : std::string_view{};
  }

  bool is_remote() const {
    return node_.is_remote && node_.is_remote(from_->first);
  }

  /// Another user asks from now on.
  void change_user() noexcept {
    rate_.reset();
  }

  /// Returns true if the request deletes or exports data, and its outcome is not taken yet.
  bool is_data_request(uint64_t number) const;

  /// Nothing if it is not worth a line.
  std::optional<line> take_outcome(uint64_t number, ec outcome, time now);

  bool empty() const noexcept {
    return watched_.empty();
  }

private:
  struct watched {
    uint64_t number;
    std::string_view what;
    std::string user;
    bool password; ///< Holds one, which may be wrong.
    record::audit change;
    conversation_id conversation;
  };

  session_commons& node_;
  address_limits::entry* from_;      ///< Where the client is.
  std::shared_ptr<rate_limit> rate_; ///< Of the user, once something was asked for.
  std::vector<watched> watched_;     ///< Few at a time.
};

} // namespace parley::core
