#include "actors/core/inbox/push/push_tokens.hpp"

#include "actors/core/access/forbidden.hpp"
#include "actors/core/inbox/push/quiet_hours.hpp"
#include "actors/core/inbox/push/token_check.hpp"
#include "schema/limits/push.hpp"

#include <algorithm>

namespace parley::core {

void push_tokens::load(const std::vector<row>& found) {
  for (auto& x : found)
    row_ = record::decode<record::push_user>(x.value.bytes()).value_or(record::push_user{});
}

// -- requests ---------------------------------------------------------------------------------

void push_tokens::decide(const waiting_request& x, const wire::set_push& body) {
  if (is_temporary(x.from->device))
    return io_.refuse(
      x, forbidden("a temporary device cannot have a push token",
                   "log in without 'temporary', or with a short token that names a device"));
  follow_devices();
  auto known = state_.is_open() ? state_.known_device(x.from->device) : nullptr;
  auto has_short_token = state_.is_open() && x.from->quiet && x.from->lasts.count() != 0;
  if (known == nullptr && !has_short_token)
    return io_.refuse(x, ec::revoked);
  if (body.app.empty() && body.token.empty() && body.fid.empty() && body.subscription.empty()) {
    auto had_tokens = any();
    if (known != nullptr)
      release_if(entry_of(*known), [](auto&) { return true; });
    return claims_.empty() ? show(x) : write(had_tokens, &x);
  }
  auto app = app_named(body.app);
  if (app == nullptr)
    return io_.refuse(x, {ec::malformed, "'app' must name a push app that the operator has added"});
  if (auto wrong = check_token(body, *app); wrong != ec::none)
    return io_.refuse(x, wrong);
  if (auto wrong = has_short_token ? devices_.add_expected(*x.from) : ec::none; wrong != ec::none)
    return io_.refuse(x, wrong);
  auto& own = entry_of(*state_.known_device(x.from->device));
  auto before = std::ranges::find(own.tokens, body.voip, &record::push_token::voip);
  set(x, own, token_of(body, *app, before != own.tokens.end() ? *before : record::push_token{}));
}

/// Clients set their token at each start, so one that is unchanged is never refused.
void push_tokens::set(const waiting_request& x, record::push_device& of, record::push_token token) {
  auto now = state_.now.trusted();
  auto hour = static_cast<uint32_t>(std::chrono::microseconds{now} / std::chrono::hours{1});
  if (std::exchange(of.hour, hour) != hour)
    of.registrations = 0;
  if (auto before = std::ranges::find(of.tokens, token.address, &record::push_token::address);
      before != of.tokens.end())
    token.since = before->since;
  if (of.registrations >= limits::push_registrations_per_hour)
    return std::ranges::count(of.tokens, token) != 0
             ? show(x)
             : io_.refuse(x, {ec::too_many, "a device sets at most "
                                              + std::to_string(limits::push_registrations_per_hour)
                                              + " push tokens in an hour"});
  ++of.registrations;
  auto had_tokens = any();
  if (auto& course = book_.course_of(of.id);
      token.since == 0) // The wait was that of another token.
    course = {0, 0, course.sending, course.again, true};
  if (std::ranges::count(of.tokens, token) == 0)
    book_.doubt_timer();
  std::erase_if(of.tokens, [&token](auto& y) { return y.address == token.address; });
  release_if(of, [&token](auto& y) { return y.voip == token.voip; });
  token.since = std::max(now, token.since + 1);
  claims_.emplace_back().claim = {id_of(token), state_.id, of.id, token.since};
  of.tokens.push_back(std::move(token));
  write(had_tokens, &x);
}

void push_tokens::decide(const waiting_request& x, const wire::quiet_hours& body) {
  if (!state_.is_open())
    return io_.refuse(x, ec::revoked);
  if (auto wrong = check_quiet_hours(body); wrong != ec::none)
    return io_.refuse(x, wrong);
  row_.quiet_hours = {std::string{body.from}, std::string{body.to}, std::string{body.zone}};
  write(any(), &x);
}

void push_tokens::show(const waiting_request& x) {
  auto& hours = row_.quiet_hours;
  wire::push_state result{{}, {hours.from, hours.to, hours.zone}};
  auto own = std::ranges::find(row_.devices, x.from->device, &record::push_device::id);
  for (size_t i = 0; state_.settings && i < state_.settings->push.apps.size(); ++i) {
    auto& app = state_.settings->push.apps[i];
    result.apps.push_back(
      {app.name, app.provider, app.public_key,
       own != row_.devices.end()
         && std::ranges::count(own->tokens, app.name, &record::push_token::app) != 0});
  }
  io_.answer_from_memory(x, std::move(result));
}

record::push_device& push_tokens::entry_of(const record::device& known) {
  auto at = std::ranges::find(row_.devices, known.id, &record::push_device::id);
  return at != row_.devices.end()
           ? *at
           : row_.devices.emplace_back(record::push_device{known.id, known.created});
}

// -- tokens that go ---------------------------------------------------------------------------

/// A named device that logs in again has its old id, but another time.
bool push_tokens::is_valid(const record::push_device& x) const {
  auto known = state_.is_open() ? state_.known_device(x.id) : nullptr;
  return known != nullptr && known->created == x.created && !devices_.has_expired(*known);
}

void push_tokens::follow_devices() {
  if (effect change; !book_.is_partial() && !book_.empty() && !any()) { // It was partial before.
    book_.clear(change);
    io_.commit(std::move(change), [] {});
  }
  auto is_gone = [this](const record::push_device& x) { return !is_valid(x); };
  if (std::ranges::none_of(row_.devices, is_gone)
      && (state_.is_open() || row_.quiet_hours.zone.empty()))
    return;
  auto had_tokens = any();
  for (auto& x : row_.devices)
    release_if(x, [&](auto&) { return is_gone(x); });
  std::erase_if(row_.devices, is_gone);
  if (!state_.is_open())
    row_.quiet_hours = {};
  write(had_tokens);
}

void push_tokens::remove(const record::token_claim& x) {
  auto of = std::ranges::find(row_.devices, x.device, &record::push_device::id);
  if (of == row_.devices.end())
    return;
  release_if(*of, [&x](auto& y) { return y.since <= x.since && id_of(y) == x.token; });
  if (!claims_.empty())
    write(true);
}

template <class Filter>
void push_tokens::release_if(record::push_device& of, Filter is_gone) {
  for (auto& x : of.tokens)
    if (is_gone(x))
      claims_.emplace_back().claim = {id_of(x), state_.id, of.id, x.since,
                                      record::token_claim::verb::release};
  std::erase_if(of.tokens, is_gone);
}

/// The account says that there are rows before any is written. The tokens come last, so a crash
/// between the parts of a large write leaves them as they were.
void push_tokens::write(bool had_tokens, const waiting_request* to_answer) {
  auto change = std::exchange(state_.account->has_push, true) ? effect{} : state_.account_row();
  if (!any())
    book_.clear(change);
  else if (!had_tokens)
    book_.put_uncounted(change);
  auto tell_relay = put_outbox(state_, std::exchange(claims_, {}), change);
  if (row_.devices.empty() && row_.quiet_hours.zone.empty())
    change.erase(keys::push_user(state_.id));
  else
    change.put(keys::push_user(state_.id), record::encode(row_));
  io_.commit(std::move(change), std::move(tell_relay));
  if (to_answer != nullptr)
    show(*to_answer);
}

// -- which token gets what --------------------------------------------------------------------

bool push_tokens::any() const noexcept {
  return std::ranges::any_of(row_.devices, [](auto& x) { return !x.tokens.empty(); });
}

const push_app* push_tokens::app_named(std::string_view name) const {
  return state_.settings ? state_.settings->push.find(name) : nullptr;
}

std::string_view why_pushes_pause(const inbox_state& state) {
  if (state.tenant_policy.state() == wire::tenant_state::suspended)
    return "the tenant is suspended";
  if (state.is_deactivated())
    return "the account is deactivated";
  return state.is_locked() ? "the account is locked" : "";
}

std::string_view push_tokens::why_unused(const record::push_token& x, push_kind kind) const {
  auto app = app_named(x.app);
  if (app == nullptr || !fits(x.kind, *app))
    return "the app was removed";
  if (app->off)
    return "the app is off";
  auto removes = kind == push_kind::deleted || kind == push_kind::withdrawal;
  return removes ? "" : why_pushes_pause(state_);
}

std::string_view push_tokens::why_no_device() const {
  std::string_view result = "no device of the user has a push token for messages";
  for (auto& device : row_.devices)
    for (auto& x : device.tokens)
      if (!x.voip && !result.empty())
        result = why_unused(x, push_kind::message);
  return result;
}

/// iOS ends an app that shows no call for a VoIP push, so none is sent in quiet hours. Browsers
/// demand a visible notification for each push.
const record::push_token* push_tokens::token_for(device_id device, push_kind kind) const {
  auto of = std::ranges::find(row_.devices, device, &record::push_device::id);
  if (of == row_.devices.end() || !is_valid(*of))
    return nullptr;
  auto is_invisible = kind == push_kind::withdrawal || kind == push_kind::badge;
  const record::push_token* result = nullptr;
  for (auto& x : of->tokens) {
    auto takes = x.voip
                   ? kind == push_kind::ring && !is_quiet(row_.quiet_hours, state_.now.trusted())
                   : !is_invisible || x.kind != record::token_kind::subscription;
    if (takes && why_unused(x, kind).empty() && (result == nullptr || x.voip))
      result = &x;
  }
  return result;
}

} // namespace parley::core
