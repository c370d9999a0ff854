#include "actors/core/inbox/tenants/tenant_member.hpp"

#include "actors/core/inbox/tenants/seen_accounts.hpp"
#include "actors/core/writer/tenant_usage.hpp"
#include "schema/tenants.hpp"

namespace parley::core {

namespace {

bool may_take_seat(const request& x) {
  auto login = wire::login_in(x.body);
  return wire::is_any<wire::put_user, wire::issue_token, wire::import_account,
                      wire::reactivate_user>(x.body)
         || (login != nullptr && !login->jwt.empty());
}

bool may_notify(const inbox_event& x) {
  auto given = std::get_if<command>(&x);
  return given != nullptr ? std::holds_alternative<test_push>(*given->what)
                          : std::holds_alternative<missed_messages>(x);
}

} // namespace

void enter_tenant(inbox_state& state, inbox_io& io, std::string_view tenant) {
  state.account->tenant = tenant;
  if (tenant.empty() || state.tenant_policy.state())
    return;
  record::outbox news;
  news.order = {record::job_order::verb::announce, std::string{tenant}};
  news.ordered = {tenant_owner(tenant)};
  effect change;
  auto tell = put_outbox(state, {std::move(news)}, change);
  io.commit(std::move(change), std::move(tell));
}

complaint why_no_new_user(const inbox_state& state) {
  if (state.tenant_policy.is_deleted() && !state.account)
    return tenant_was_deleted();
  auto most = state.tenant_policy.quotas().users;
  if (most == 0)
    return ec::none;
  if (!state.tenant_users)
    return usage_unknown;
  return *state.tenant_users < most ? complaint{ec::none}
                                    : complaint{ec::quota_exceeded, over_quota("max_users", most)};
}

/// Without an account, the policy is that of the tenant in which a request might make one.
bool tenant_member::ready(const inbox_event& x, const std::function<void()>& then) {
  auto asked = std::get_if<requests>(&x);
  if (asked == nullptr && !std::holds_alternative<pulse>(x) && !std::holds_alternative<job_news>(x)
      && !may_notify(x))
    return true;
  auto may_make = !state_.account && asked != nullptr;
  std::string_view tenant = may_make ? asked->from->tenant : state_.tenant();
  auto lacks_seat = may_make || (asked != nullptr && state_.is_deactivated());
  if (state_.tenant_policy.is_fresh(tenant, state_.policies, state_.now.steady))
    return !lacks_seat || knows_users(*asked, then);
  return state_.tenant_policy.renew(tenant, tenant_owner(tenant), state_.policies,
                                    state_.now.steady, reader(then))
         && (!lacks_seat || knows_users(*asked, then));
}

bool tenant_member::knows_app_words(const inbox_event& x, const std::function<void()>& then) {
  auto sets_name = [](const request& y) { return wire::is_any<wire::set_profile>(y.body); };
  if (auto asked = std::get_if<requests>(&x);
      asked == nullptr || std::ranges::none_of(asked->items, sets_name))
    return true;
  auto& view = state_.app_policy;
  if (!view)
    view = std::make_unique<policy_view>();
  return view->is_fresh(app_policy_name, state_.policies, state_.now.steady)
         || view->renew(app_policy_name, app_words_owner(), state_.policies, state_.now.steady,
                        reader(then));
}

policy_view::reader tenant_member::reader(const std::function<void()>& then) {
  return [this, then](auto queries, const auto& take) {
    io_.load_elsewhere(std::move(queries), [take, then](const rows& found) {
      take(found.code == ec::none ? &found.results : nullptr);
      then();
    });
  };
}

bool tenant_member::knows_users(const requests& x, const std::function<void()>& then) {
  if (state_.tenant_policy.quotas().users == 0 || has_counted_
      || std::ranges::none_of(x.items, may_take_seat))
    return true;
  read_account_usage(io_, tenant_tag(state_.account ? state_.tenant() : x.from->tenant),
                     [this, then](const auto& sums) {
                       state_.tenant_users =
                         sums ? std::optional{users_in(sums->total)} : std::nullopt;
                       has_counted_ = true;
                       then();
                       has_counted_ = false;
                     });
  return false;
}

void tenant_member::meter_first_activity() {
  auto is_active = std::exchange(state_.has_logged_in, false) || !state_.devices.empty();
  if (!is_active || !state_.is_open() || state_.account->role != record::role::person
      || state_.format < record::format_with_lifecycle || state_.writes_fail)
    return;
  state_.account->active_until = beginning_of(month::of(state_.now.trusted()).end);
  auto change = state_.account_row();
  state_.put_usage(change, tenant_tag(state_.tenant()), {.active_users = 1});
  io_.commit(std::move(change), [] {});
}

bool tenant_member::is_foreign(const origin& from) const noexcept {
  return from.user != state_.id && from.user && state_.account
         && !is_seen_in(*state_.account, from.tenant);
}

void tenant_member::turn_away(const waiting_request& x,
                              std::function<void(const waiting_request&)> decide) {
  auto entry = guest_entry_between(*x.from, state_.id, *state_.account);
  if (!entry
      || !wire::is_any<wire::ask_profile, wire::get_avatar, wire::query_rooms, wire::ask_delivery>(
        x.what.body))
    return pass_on(x);
  auto look = [this, x, decide = std::move(decide)](const rows& found) {
    if (found.code == ec::none && !found.results[0].empty())
      decide(x);
    else
      pass_on(x);
  };
  io_.load_elsewhere({query::of_row(*entry)}, look, true);
}

void tenant_member::pass_on(const waiting_request& x) {
  state_.out->inboxes.push_back({{state_.id.high, ~state_.id.low}, requests{x.from, {x.what}}});
}

bool tenant_member::turns_away(const check_user& x) {
  if (!state_.account)
    return false;
  auto is_own = x.host == state_.id && x.tenant != state_.tenant() && state_.list.contains(x.asker);
  if (x.as_outsider ? state_.tenant().empty() : is_own || is_seen_in(*state_.account, x.tenant)) {
    if (x.as_outsider && state_.is_open()) {
      effect entry;
      entry.put(keys::tenant_entry(tenant_owner(x.tenant), keys::entry_kind::guest, state_.id),
                record::encode(record::counter{1}));
      io_.commit(std::move(entry), [] {});
    }
    return false;
  }
  io_.commit({},
             [this, to = x.asker] { state_.out->rooms.push_back({to, user_checked{state_.id}}); });
  return true;
}

} // namespace parley::core
