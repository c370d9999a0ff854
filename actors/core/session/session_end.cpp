#include "actors/core/session/session.hpp"
#include "schema/id_text.hpp"
#include "schema/limits/growing.hpp"
#include "schema/limits/policy.hpp"
#include "schema/limits/requests.hpp"

#include <algorithm>
#include <array>

// What time does to a session, and how it ends.

namespace parley::core {

void session::step(tick) {
  auto now = host_.now();
  if (phase_ == phase::closing)
    return;
  report_traffic();
  go_on_reading();
  auto timed = !host_.speaks_http();
  if (timed && now >= expires_at_)
    return say_goodbye(ec::token_expired, true);
  if (timed && has_grant_ended()) // The next login learns why.
    return say_goodbye(ec::retry, true);
  if (timed && now >= heard_at_ + limits::dead_after)
    return say_goodbye(reads_ ? ec::idle : ec::unresponsive, false);
  auto idle = timed && phase_ != phase::logged_in && credit_.empty();
  if (idle && now >= std::max(opened_at_, had_to_wait_at_) + limits::login_within)
    return say_goodbye(ec::idle, false);
  auto silent = now >= heard_at_ + limits::ping_after && !std::exchange(pinged_, true);
  if (silent && !host_.asks_who_is_silent())
    answer(0, wire::ping{});
  auto has_news = has_news_of_rights(now) && phase_ == phase::logged_in && !who_->quiet;
  if (has_news)
    answer(0, wire::can_change{.stale = true});
  auto doubtful = std::exchange(inbox_ended_, false) || silent || has_news;
  if (doubtful && phase_ == phase::logged_in && !who_->quiet)
    to_inboxes_.push_back({who_->user, pulse{who_}});
  if (timed && phase_ == phase::logged_in && who_->quiet)
    have_login_checked();
  if (host_.unread() <= limits::live_queue_bytes)
    tell_dropped();
  if (watches_)
    watches_->tick();
  if (phase_ == phase::logged_in && addresses_told_ != host_.client_addresses_changed())
    welcome(0);
  refuse(credit_.before(now - limits::answer_within)); // What a crashed actor took with it.
  send_out();
}

/// The service's inbox ends the connections of an API key itself.
bool session::has_grant_ended() const {
  return who_->grant != grant{} && !who_->is_service()
         && has_ended(who_->grant, node_.issuers.load().get(), host_.wall_time());
}

/// No inbox knows of a login for requests only, so none would end it after a lock or a deletion.
/// Older nodes would take the pulse for that of a device.
void session::have_login_checked() {
  if (node_.agreed_format < record::format_with_policy)
    return;
  to_inboxes_.push_back({who_->user, pulse{who_}});
  if (who_->kind == caller_kind::acting_backend)
    to_inboxes_.push_back({user_of(who_->actor), pulse{who_}});
}

/// Returns true once for each change of room types or profiles, when all nodes know of it.
bool session::has_news_of_rights(time now) {
  if (auto version = node_.rights_version.load();
      std::exchange(rights_version_, version) != version)
    rights_due_at_ = now + limits::rights_told_after;
  return now >= rights_due_at_ && std::exchange(rights_due_at_, never) != never;
}

void session::step(const unsure& x) {
  if (phase_ == phase::closing)
    return;
  refuse(credit_.of(x));
  if (watches_)
    watches_->renew(x);
  if (phase_ == phase::logged_in && !who_->quiet && x.concerns(shard_of(who_->user)))
    to_inboxes_.push_back({who_->user, pulse{who_}});
  send_out();
}

/// The longest waiting login takes the place.
void session::leave_logins() {
  held_login_.reset();
  if (std::exchange(among_logins_, false))
    host_.leave_logins(login_shard_);
}

void session::say_goodbye(ec why, bool expected) {
  if (phase_ == phase::closing)
    return;
  tell_why(why, expected);
  host_.close(why);
}

void session::end() {
  if (phase_ != phase::closing)
    return say_goodbye(ec::stopping, true);
  host_.close(ec::stopping);
}

void session::tell_why(ec why, bool expected) {
  if (!expected)
    host_.say_closed(why);
  std::vector<std::string> addresses;
  if (why == ec::stopping || why == ec::too_many_connections)
    addresses = host_.other_client_addresses(user_);
  auto error =
    why == ec::retry && has_grant_ended()
      ? wire::make_error(why, "the login has ended with its API key or JWT; log in again")
      : wire::make_error(why);
  if (why == ec::too_many_connections && !addresses.empty())
    error.retry_after_ms = 0; // A client that was not online waits for it despite `elsewhere`.
  answer(0, wire::closing{error, {addresses.begin(), addresses.end()}});
  phase_ = phase::closing;
}

/// What cannot be understood may go on for long. If the connection were closed with bytes unread,
/// the client would not be told why; so these are thrown away for a moment.
void session::break_off(ec why) {
  tell_why(why, false);
  give_everything_back();
  host_.close_soon(why);
}

void session::closed() {
  phase_ = phase::closing;
  give_everything_back();
}

/// To the node, and tells the inbox that thinks that the client is there.
void session::give_everything_back() {
  if (std::exchange(gone_, true))
    return;
  report_traffic();
  auto may_be_in = !credit_.empty() && !held_login_; // If the answer to a login is on its way.
  who_->end.leave();
  if (earlier_who_)
    earlier_who_->end.leave();
  end_watches();
  leave_logins();
  credit_.give_all_back();
  if (!unfinished_.empty()) {
    actions out;
    unfinished_.leave(out);
    host_.carry(std::move(out));
  }
  if (who_->user && !who_->quiet)
    detach(who_->user);
  else if (user_ && may_be_in)
    detach(user_);
}

void session::detach(user_id from) {
  actions out;
  out.inboxes.push_back({from, parley::detach{who_->session}});
  host_.carry(std::move(out));
}

facts session::describe() const {
  constexpr std::array<std::string_view, 5> phases{"connected", "greeted", "logging in",
                                                   "logged in", "closing"};
  auto now = host_.now();
  facts result{{"user", who_->name},
               {"device", in_hex(who_->device)},
               {"phase", phases[static_cast<size_t>(phase_)]},
               {"open", now - opened_at_},
               {"silent", now - heard_at_},
               {"unanswered-requests", credit_.size()},
               {"credit-used", fact::bytes{credit_.bytes()}},
               {"credit", fact::bytes{limits::credit_bytes}},
               {"bytes-to-read", fact::bytes{input_.buffered()}},
               {"bytes-to-write", fact::bytes{host_.unread()}},
               {"parcels-on-their-way", on_their_way_}};
  if (!credit_.empty())
    result.push_back({"oldest-request", now - credit_.oldest()});
  return result;
}

} // namespace parley::core
