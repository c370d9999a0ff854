#pragma once

#include "actors/core/mail/push_mail.hpp"
#include "actors/core/push/request.hpp"
#include "actors/core/push/signing_key.hpp"
#include "schema/push_app.hpp"

#include <memory>
#include <optional>
#include <string>

namespace parley::core {

/// The meaning of an answer for its job and its lane.
struct push_verdict {
  push_outcome outcome = push_outcome::sent;
  std::string reason{};
  std::chrono::seconds retry_after{};
  bool pauses = false;    ///< Every request of the lane would fail likewise.
  bool throttles = false; ///< The provider is over a quota, or overloaded.
};

/// The protocol of one app: its requests, the meaning of answers, and the credential that its
/// requests share. A credential is a signed JSON Web Token, or an access token.
class push_protocol {
public:
  /// A request, or why there is none.
  struct prepared {
    std::optional<push_request> request{};
    push_verdict instead{};
    uint64_t credential = 0; ///< The number of the one that the request has.
  };

  /// Returns null if the app's key cannot be read.
  static std::unique_ptr<push_protocol> of(const push_app& app);

  virtual ~push_protocol() = default;

  /// Only while `is_authorized`. The job's `expires` is after `now`.
  virtual prepared prepare(const push_job& job, time_us now) = 0;

  /// Only for an answer with a status.
  virtual push_verdict judge(const push_job& job, const push_answer& x, uint64_t credential) = 0;

  /// False while the credential has yet to be fetched.
  virtual bool is_authorized(time_us) const {
    return true;
  }

  /// Returns the request for a new credential, if one is due.
  virtual std::optional<push_request> ask_for_credential(time_us) {
    return std::nullopt;
  }

  /// Takes the answer to that request. Returns why it has no credential, or an empty text.
  virtual std::string take_credential(const push_answer&, time_us) {
    return {};
  }
};

/// Apple's push service, with token-based authentication.
std::unique_ptr<push_protocol> make_apns(const push_app& app, signing_key key);

/// Firebase Cloud Messaging, HTTP v1.
std::unique_ptr<push_protocol> make_fcm(const push_app& app, signing_key key);

/// Web Push: RFCs 8030, 8291 and 8292.
std::unique_ptr<push_protocol> make_web_push(const push_app& app, signing_key key);

} // namespace parley::core
