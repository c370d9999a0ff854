#include "actors/core/inbox/people/app_users.hpp"

#include "schema/app_ids.hpp"
#include "schema/identity.hpp"

namespace parley::core {

std::string_view app_id_of(const record::account& x) {
  return is_derived_name(x.name) ? x.subject : std::string_view{};
}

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

void app_users::decide(const waiting_request& x, const wire::put_user& body) {
  if (!x.from->is_service())
    return io_.refuse(x, ec::forbidden);
  auto existed = state_.account.has_value();
  if (auto wrong = create_for_service(state_, io_, body.name, body.id); wrong != ec::none)
    return io_.refuse(x, wrong);
  auto& account = *state_.account;
  if (!state_.is_open())
    return io_.refuse(x, {ec::name_taken, "this account is closed for good"});
  if (account.role != record::role::person)
    return io_.refuse(x, {ec::forbidden, "this is the account of a service"});
  if (body.changes.display_name)
    account.profile.display_name = body.shown.display_name;
  if (body.changes.avatar)
    account.profile.avatar = body.shown.avatar;
  if (body.changes.locked)
    lock(body.locked);
  io_.commit_for(x, state_.account_row(), [this, x, existed, then = account] {
    if (state_.is_locked())
      disconnect_(state_.devices_online(), ec::locked);
    io_.answer(x, wire::app_user{then.name,
                                 app_id_of(then),
                                 {then.profile.display_name, then.profile.avatar},
                                 then.locked_by_app,
                                 existed});
  });
}

void app_users::lock(bool yes) {
  if (std::exchange(state_.account->locked_by_app, yes) == yes)
    return;
  if (yes)
    io_.tell_webhooks(event_type::user_locked, {{"until", "forever"}});
  else if (!state_.is_locked())
    io_.tell_webhooks(event_type::user_unlocked, {});
}

} // namespace parley::core
