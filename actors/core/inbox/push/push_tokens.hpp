#pragma once

#include "actors/core/inbox/logins/known_devices.hpp"
#include "actors/core/inbox/push/alert_book.hpp"

#include <string_view>
#include <vector>

namespace parley::core {

/// Returns why devices get only pushes that remove a message's text, or an empty string.
std::string_view why_pushes_pause(const inbox_state& state);

/// The push tokens of the user's devices, and the quiet hours. A token counts while the account has
/// its device, so logouts, revocations and expiry know nothing of push. Each token that comes or
/// goes has an outbox row for the book of its owner (token_owners.hpp).
class push_tokens {
public:
  push_tokens(inbox_state& state, inbox_io& io, known_devices& devices, alert_book& book)
      : state_(state), io_(io), devices_(devices), book_(book) {
    // nop
  }

  void load(const std::vector<row>& found);

  void decide(const waiting_request& x, const wire::set_push& body);
  void decide(const waiting_request& x, const wire::quiet_hours& body);
  void show(const waiting_request& x);

  /// Erases the tokens of devices that are gone, and all of a closed account.
  void follow_devices();

  /// Erases a token, unless its device has set it again since.
  void remove(const record::token_claim& x);

  bool any() const noexcept;

  const record::push_user& all() const noexcept {
    return row_;
  }

  /// Returns the token that takes this kind of notification, or null if the device gets none.
  const record::push_token* token_for(device_id device, push_kind kind) const;

  /// Returns why nothing is sent to a token now, or an empty text.
  std::string_view why_unused(const record::push_token& x, push_kind kind) const;

  /// Returns why no device of the user gets a message now, or an empty text.
  std::string_view why_no_device() const;

  /// Returns null if the operator has removed it.
  const push_app* app_named(std::string_view name) const;

  // -- FCM's rate limit (push_tokens_fcm.cpp) --

  /// Returns true if the notification counts against it.
  bool is_collapsible(const record::push_token* to, push_kind kind) const;

  /// Stores that FCM has accepted such a notification.
  void count_collapsible(device_id device);

  /// Gives each device its whole burst again.
  void reset_collapsible();

  /// Returns from when on the limit allows the notification.
  time_us allowed_from(device_id device, push_kind kind) const;

private:
  bool is_valid(const record::push_device& x) const;
  record::push_device& entry_of(const record::device& known);
  void set(const waiting_request& x, record::push_device& of, record::push_token token);
  template <class Filter>
  void release_if(record::push_device& of, Filter is_gone);
  void write(bool had_tokens, const waiting_request* to_answer = nullptr);

  inbox_state& state_;
  inbox_io& io_;
  known_devices& devices_;
  alert_book& book_;
  record::push_user row_;
  std::vector<record::outbox> claims_; ///< For the next write.
};

} // namespace parley::core
