#include "actors/core/inbox/tenants/tenant_member.hpp"

#include "actors/core/inbox/erasing/erasing.hpp"
#include "actors/core/inbox/tenants/seen_accounts.hpp"
#include "schema/tenants.hpp"

namespace parley::core {

namespace {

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
  news.order = {record::tenant_order::verb::announce, std::string{tenant}};
  news.ordered = {tenant_owner(tenant)};
  effect change;
  auto tell = put_outbox(state, {std::move(news)}, change);
  io.commit(std::move(change), std::move(tell));
}

/// Without an account, the policy is that of the tenant in which a request might make one.
bool tenant_member::ready(const inbox_event& x, const std::function<void()>& then) {
  auto asked = std::get_if<requests>(&x);
  if (asked == nullptr && !std::holds_alternative<pulse>(x)
      && !std::holds_alternative<tenant_news>(x) && !may_notify(x))
    return true;
  auto may_make =
    !state_.account && asked != nullptr && state_.id != nobody_in(shard_of(state_.id));
  std::string_view tenant = may_make ? asked->from->tenant : state_.tenant();
  if (state_.tenant_policy.is_fresh(tenant, state_.policies, state_.now.steady))
    return true;
  auto read = [this, then](auto queries, auto take) {
    io_.load_elsewhere(std::move(queries), [take, then](const rows& found) {
      take(found.code == ec::none ? &found.results : nullptr);
      then();
    });
  };
  return state_.tenant_policy.renew(tenant, tenant_owner(tenant), state_.policies,
                                    state_.now.steady, read);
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
