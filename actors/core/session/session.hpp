#pragma once

#include "actors/core/base/complaint.hpp"
#include "actors/core/net/frame_decoder.hpp"
#include "actors/core/session/load_shedding.hpp"
#include "actors/core/session/login_attempts.hpp"
#include "actors/core/session/pages_with_people.hpp"
#include "actors/core/session/request_credit.hpp"
#include "actors/core/session/request_route.hpp"
#include "actors/core/session/session_host.hpp"
#include "actors/core/session/session_watches.hpp"
#include "actors/core/session/unfinished_messages.hpp"
#include "actors/core/session/wide_requests.hpp"
#include "schema/command.hpp"
#include "schema/limits/requests.hpp"

#include <memory>
#include <optional>
#include <vector>

namespace parley::core {

/// What one client connection decides: cuts bytes into frames, checks them, knows who is logged in,
/// and who decides each request. Decides nothing about messages.
///
///   bytes -> frames -> decode -> check -> room or inbox
///   answers, pushes (parcels) -> bytes
///
///   fresh --hello--> greeted --login--> logging in --answer--> logged in
///                       ^                   |
///                       +------refused------+                  closing: from everywhere
///
/// What it holds is bounded: requests by credit, input by the largest frame, output by
/// limits::session_queue_bytes.
class session {
public:
  using time = std::chrono::microseconds;

  /// `from`: where the client is; null if there are too many connections from there.
  session(session_commons& node, session_host& host, session_id id, address_limits::entry* from);

  /// Bytes from the client.
  void receive(std::string_view bytes);

  /// Writes a parcel if nothing else is to be done, and nothing is on its way that must come first.
  /// If not, it is to be sent, and delivered in its turn.
  bool take(parcel& x);
  void deliver(parcel& x);

  /// It is this one's turn to log in; false if it does not want to any more.
  bool log_in_now();

  /// Every now and then: looks after silence and requests without an answer.
  void step(tick x);

  /// Answers to requests were lost, and perhaps the inbox that knew the session.
  void step(const unsure& x);

  /// Says why, and closes. `expected`: nothing went wrong.
  void say_goodbye(ec why, bool expected);

  /// The node stops, or has heard enough of a client that was told to go.
  void end();

  /// The connection is gone.
  void closed();

  const origin& who() const noexcept {
    return *who_;
  }

  const request_credit& credit() const noexcept {
    return credit_;
  }

  /// Bytes of memory besides its own size, about.
  size_t footprint() const noexcept {
    return input_.buffered() + credit_.footprint();
  }

  /// When the client was heard last.
  time heard_at() const noexcept {
    return heard_at_;
  }

  size_t on_their_way() const noexcept {
    return on_their_way_;
  }

  /// For operators.
  facts describe() const;

private:
  enum class phase : uint8_t { fresh, greeted, logging_in, logged_in, closing };

  // Input.
  void work_through();
  bool leaves_unread() const;
  void go_on_reading();
  void take(request&& x);
  void welcome(uint64_t number);
  complaint check(const request& x) const;
  complaint check_wide(const wire::client_body& x) const;
  complaint check_reserved(const wire::client_body& x) const;
  bool log_read(const wire::client_body& x);
  void report_traffic();
  bool enter_again(const request& x);
  bool enter_unconfirmed(uint64_t number);
  void enter_as(uint64_t number, trusted_logins::login known, time now);
  static void replace_body(request& x, const wire::client_body& body);
  void bind_to_certificate(request& x) const;
  void route(request&& x);
  void end_watches();
  bool sheds(uint64_t number, admission_control::ticket x);
  void post(const request_route::decider& to, request&& x);
  origin_ptr registrant() const;
  void send_out();

  // An app's ids and keys (session_app_ids.cpp).
  bool uses_app_ids(const wire::client_body& x) const;
  static std::string_view room_key_in(const wire::client_body& x);
  bool take_app_ids(request& x);
  void await_id_secret(request&& x);
  void learn_id_secret(const std::string& secret);
  void stop_awaiting(uint64_t number);
  complaint name_by_jwt(request& x, std::string_view secret) const;
  std::string tenant_named_in(const wire::client_body& x) const;
  bool ask_inbox_for_room(request& x, std::string_view secret);
  void answer_resolve(const request& x, std::string_view secret);

  // Output.
  void write(parcel& x);
  bool waits_for_audit(const outgoing& answer);
  bool holds_back(outgoing& answer);
  void answer(uint64_t number, wire::server_body body);
  void refuse(uint64_t number, ec code, std::string_view text = {});
  void refuse(const std::vector<uint64_t>& lost);
  void note_refusal(uint64_t number, ec code);
  void note(uint64_t number, ec outcome, bool is_pending = false);
  void enter(origin_ptr who);
  void become(origin_ptr who);
  void change_rights(right_set denied);
  bool has_news_of_rights(time now);
  void have_login_checked();
  bool has_grant_ended() const;
  void settle_quiet_login(parcel& x);
  bool is_dropped(const frame& live);
  void tell_dropped();

  // The end.
  void leave_logins();
  void tell_why(ec why, bool expected);
  void break_off(ec why);
  void give_everything_back();
  void detach(user_id from);

  session_commons& node_;
  session_host& host_;
  bool welcome_here_; ///< Else its address has too many connections.
  phase phase_ = phase::fresh;
  origin_ptr who_;
  origin_ptr earlier_who_; ///< Before the last change of rights.
  user_id user_;           ///< Who is going to log in, as far as the client says.
  frame_decoder input_{limits::anonymous_frame_bytes};
  request_route route_;
  request_credit credit_;
  load_shedding shedding_;
  login_attempts attempts_;
  unfinished_messages unfinished_;
  pages_with_people pages_;
  wide_requests wide_;
  std::unique_ptr<session_watches> watches_; ///< Null until the first `watch`.
  std::vector<room_mail> to_rooms_;          ///< Of this step.
  std::vector<inbox_mail> to_inboxes_;
  std::unique_ptr<inbox_mail> held_login_; ///< Until it is its turn.
  std::vector<request> awaiting_;          ///< They need the id secret, and have taken credit.
  std::string trusted_as_;                 ///< The cache key of a login for requests only ...
  uint64_t trusted_request_ = 0;           ///< ... and its number, until it is answered.
  time trusted_asked_at_{};
  bool among_logins_ = false; ///< Has a place among those that are on their way.
  shard_id login_shard_;
  size_t on_their_way_ = 0;            ///< Parcels to be delivered.
  std::vector<wire::dropped> dropped_; ///< Of live rooms, and not told yet.
  uint64_t addresses_told_ = 0;
  uint64_t rights_version_;    ///< Of the room types and profiles that the client is told of ...
  time rights_due_at_ = never; ///< ... then.
  time opened_at_{};
  time heard_at_{};
  time expires_at_ = never; ///< With its short token.
  time had_to_wait_at_{};   ///< Because the node was too busy.
  uint32_t unreported_ = 0; ///< Requests that the tenant's traffic does not have yet.
  bool pinged_ = false;
  bool call_admitted_ = false; ///< An HTTP request has begun its work, and may finish it.
  bool reads_ = true;          ///< False while the client leaves too much unread.
  bool inbox_ended_ = false;   ///< Its next life must be told who is here.
  bool gone_ = false;          ///< Nothing of the node is held for it any more.
};

} // namespace parley::core
