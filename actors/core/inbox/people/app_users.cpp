#include "actors/core/inbox/people/app_users.hpp"

#include "actors/core/inbox/logins/short_tokens.hpp"
#include "actors/core/timeline/shown_rows.hpp"
#include "schema/app_ids.hpp"
#include "schema/identity.hpp"
#include "schema/json/app_data.hpp"
#include "schema/limits/apps.hpp"
#include "schema/limits/logins.hpp"

namespace parley::core {

complaint create_for_service(inbox_state& state, inbox_io& io, std::string_view name,
                             std::string_view app_id) {
  if (state.account)
    return ec::none;
  auto normalized = *normalize_name(name);
  if (app_id.empty() && is_derived_name(normalized))
    return {ec::unknown_user, "only the app's id creates the account of a derived name"};
  state.account = record::account{normalized, record::role::person, {}, {}, state.now.wall};
  state.account->subject = app_id;
  io.tell_webhooks(event_type::user_registered, {{"by", "service"}});
  return ec::none;
}

bool app_users::has_person(const waiting_request& x, std::string_view name,
                           std::string_view app_id) {
  auto wrong = x.from->is_service() ? create_for_service(state_, io_, name, app_id) : ec::forbidden;
  if (wrong == ec::none && !state_.is_open())
    wrong = {ec::name_taken, "this account is closed for good"};
  else if (wrong == ec::none && state_.account->role != record::role::person)
    wrong = {ec::forbidden, "this is the account of a service"};
  if (wrong != ec::none)
    io_.refuse(x, wrong);
  return wrong == ec::none;
}

void app_users::decide(const waiting_request& x, const wire::put_user& body) {
  auto existed = state_.account.has_value();
  auto data = wire::patch_data(existed ? state_.account->data : "", body.data, limits::data_bytes);
  if (!data && x.from->is_service())
    return io_.refuse(x, over(limits::data_bytes, "bytes in 'data'"));
  if (!has_person(x, body.name, body.id))
    return;
  auto& account = *state_.account;
  auto was_confined = state_.is_confined();
  account.data = *std::move(data);
  if (body.changes.display_name)
    account.profile.display_name = body.shown.display_name;
  if (body.changes.avatar)
    account.profile.avatar = body.shown.avatar;
  if (body.changes.confined)
    account.confined = body.confined;
  if (body.changes.directory)
    account.directory = body.directory;
  account.privacy.listed = account.directory == public_directory;
  if (body.changes.locked)
    lock(body.locked);
  auto has_other_rights = was_confined != state_.is_confined();
  io_.commit_for(x, state_.account_row(), [this, x, existed, has_other_rights, then = account] {
    if (state_.is_locked() || has_other_rights)
      disconnect_(state_.devices_online(), state_.is_locked() ? ec::locked : ec::kicked);
    io_.answer(x, wire::app_user{then.name,
                                 app_id_of(then),
                                 {then.profile.display_name, then.profile.avatar},
                                 then.locked_by_app,
                                 existed,
                                 then.confined,
                                 then.directory,
                                 then.data});
  });
}

/// Only the first token after a new key writes.
void app_users::decide(const waiting_request& x, const wire::issue_token& body) {
  if (!has_person(x, body.name, body.id))
    return;
  if (state_.is_locked())
    return io_.refuse(x, ec::locked);
  auto& account = *state_.account;
  effect change;
  if (account.token_key.empty()) {
    account.token_key = make_token();
    change = state_.account_row();
  }
  auto now = state_.now.trusted();
  std::chrono::microseconds holds = std::chrono::seconds{body.seconds};
  if (body.seconds == 0)
    holds = limits::short_token_for;
  auto claim =
    short_token_claim::of(body.device.empty() ? temporary_device(day_of(now), random_number())
                                              : device_of(state_.id, body.device),
                          now + holds.count());
  io_.commit_for(x, std::move(change),
                 [this, x, claim, name = account.name, token = sign_short_token(account, claim)] {
                   io_.answer(x, wire::short_token{name, token, claim.expires});
                 });
}

void app_users::lock(bool yes) {
  if (std::exchange(state_.account->locked_by_app, yes) == yes)
    return;
  if (yes) {
    end_short_tokens(*state_.account);
    io_.tell_webhooks(event_type::user_locked, {{"until", "forever"}});
  } else if (!state_.is_locked()) {
    io_.tell_webhooks(event_type::user_unlocked, {});
  }
}

} // namespace parley::core
