#include "actors/core/inbox/people/profile_pushes.hpp"

#include "actors/core/base/page.hpp"
#include "actors/core/inbox/people/found_rows.hpp"
#include "actors/core/inbox/tenants/seen_accounts.hpp"
#include "schema/app_ids.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/people.hpp"
#include "schema/rows/public_account.hpp"

#include <algorithm>
#include <span>

namespace parley::core {

namespace {

std::vector<query> account_queries(std::span<const user_id> users) {
  std::vector<query> result;
  result.reserve(users.size());
  for (auto user : users)
    result.push_back(query::of_row(keys::account(user)));
  return result;
}

void push_found(inbox_state& state, const origin& to, const rows& found, bool with_closed) {
  auto accounts = decode_found<user_id>(found, record::decode_public_account);
  auto page = page_of(accounts, to);
  for (auto& [id, account] : accounts)
    if (with_closed && account.closed != 0)
      page.closed.push_back(id);
  if (!page.people.empty() || !page.closed.empty())
    state.out->answer(to.session, 0, wire::encode_answer(0, std::move(page)));
}

void retry_later(inbox_state& state) {
  if (state.profiles_retry_at == never)
    state.profiles_retry_at = state.now.steady + limits::profile_retry_every;
}

/// Reads the accounts from their leaders, because a replica that lags has the earlier profile.
void push_changed(inbox_state& state, inbox_io& io, const origin_ptr& to,
                  std::span<const user_id> users) {
  auto push = [&state, to, users = std::vector(users.begin(), users.end())](const rows& found) {
    auto device = state.device_of(to->session);
    if (device == nullptr)
      return;
    for (auto user : users)
      if (found.code != ec::none || is_in(found.absent, user))
        device->profiles.mark_outdated(user);
    if (device->profiles.has_outdated())
      retry_later(state);
    if (found.code == ec::none)
      push_found(state, *to, found, true);
  };
  read_seen(io, *to, account_queries(users), true, push, true);
}

} // namespace

void push_profiles(inbox_state& state, inbox_io& io, const origin_ptr& to,
                   const std::vector<user_id>& senders) {
  auto push = [&state, to](const rows& found) {
    if (found.code == ec::none && state.device_of(to->session) != nullptr)
      push_found(state, *to, found, false);
  };
  read_seen(io, *to, account_queries(senders), false, push, true);
}

void introduce_live_sender(inbox_state& state, inbox_io& io, const frame& live) {
  auto needs_it = [](const online_device& x) { return x.who->confined && x.who->profiles; };
  if (std::ranges::none_of(state.devices, needs_it))
    return;
  auto shown = wire::decode_server(live);
  auto said = shown ? std::get_if<wire::live_message>(&shown->body) : nullptr;
  if (said == nullptr || said->what.sender == state.id || is_derived_name(said->what.sender_name))
    return;
  for (auto& to : state.devices)
    if (needs_it(to) && to.profiles.add(said->what.sender))
      push_profiles(state, io, to.who, {said->what.sender});
}

void push_outdated_profiles(inbox_state& state, inbox_io& io, online_device& to) {
  if (!to.profiles.has_outdated())
    return;
  if (!to.window.has_space_for_page())
    return retry_later(state);
  auto users = to.profiles.take_outdated();
  for (auto some : parts_of(users, limits::profiles_per_push))
    push_changed(state, io, to.who, some);
}

void retry_outdated_profiles(inbox_state& state, inbox_io& io) {
  if (state.now.steady < state.profiles_retry_at)
    return;
  state.profiles_retry_at = never;
  for (auto& to : state.devices)
    push_outdated_profiles(state, io, to);
}

void announce_profile_change(inbox_state& state) {
  if (state.format < record::format_with_profile_changes)
    return;
  for (uint8_t i = 0; i < shard_count; ++i)
    state.out->inboxes.push_back({nobody_in({i}), profile_change{state.id}});
}

} // namespace parley::core
