#include "actors/core/inbox/inbox_state.hpp"
#include "actors/core/inbox/list/list_layout.hpp"
#include "actors/core/timeline/usage_rows.hpp"
#include "schema/tenants.hpp"

#include <algorithm>
#include <functional>
#include <utility>

namespace parley::core {

online_device* inbox_state::device_of(session_id session) {
  for (auto& x : devices)
    if (x.who->session == session)
      return &x;
  return nullptr;
}

bool inbox_state::is_online(device_id id) const {
  return std::any_of(devices.begin(), devices.end(),
                     [id](const online_device& x) { return x.id == id; });
}

std::vector<device_id> inbox_state::devices_online() const {
  std::vector<device_id> result;
  result.reserve(devices.size());
  for (auto& x : devices)
    result.push_back(x.id);
  return result;
}

record::device* inbox_state::known_device(device_id id) {
  if (!account)
    return nullptr;
  auto at = std::find_if(account->devices.begin(), account->devices.end(),
                         [id](const record::device& x) { return x.id == id; });
  return at == account->devices.end() ? nullptr : &*at;
}

bool inbox_state::is_locked() const {
  return account && (account->locked_by_app || account->locked_until > now.trusted());
}

complaint inbox_state::why_shut_out(const origin& from) const {
  return why_locked_out(status_of_account(), from.tenant);
}

facts inbox_state::with_tenant(facts x) const {
  if (!tenant().empty())
    x.emplace_back("tenant", tenant());
  return x;
}

right_set inbox_state::denied() const {
  if (!account || account->role != record::role::person)
    return 0;
  auto name = account->rights.empty() ? default_profile : account->rights;
  auto profile = settings ? find_named(settings->rights.profiles, name) : nullptr;
  if (profile == nullptr && !account->rights.empty())
    return all_rights;
  unsigned result = (account->is_self_registered() ? 0 : set_of(user_right::close_account))
                    | (is_confined() ? withheld_from_confined : 0);
  if (profile != nullptr)
    result = (result & ~unsigned{profile->allow}) | profile->deny;
  return static_cast<right_set>(result | (is_confined() ? denied_to_confined : 0));
}

account_status inbox_state::status_of_account() const {
  if (!account)
    return {.tenant_closed = tenant_policy.why_closed()};
  return {.user = id,
          .name = account->name,
          .role = account->role,
          .tenant = account->tenant,
          .open = is_open(),
          .locked = is_locked(),
          .deactivated = account->deactivated,
          .confined = is_confined(),
          .denied = denied(),
          .tenant_closed = tenant_policy.why_closed(),
          .moderator = account->moderator};
}

admission inbox_state::admit(const credential& proof, const origin& connection) const {
  auto result = make_caller(proof, status_of_account(), connection.tenant);
  result.caller.session = connection.session;
  result.caller.signer = signing->name_of_signer();
  return result;
}

effect inbox_state::account_row() {
  effect result;
  if (!account->tenant.empty())
    result.put(keys::tenant_entry(tenant_owner(account->tenant), keys::entry_kind::user, id),
               record::encode(record::counter{1}));
  listed.follow(id, *account, format, result);
  cataloged.update(id, catalog::entries{*account}, format, result);
  meter_account(result);
  note_profile();
  result.put(keys::account(id), record::encode(*account));
  return result;
}

void inbox_state::note_profile() {
  auto& shown = account->profile;
  std::hash<std::string> hash;
  auto flags = (shown.avatar_trusted ? 2U : 0U) | (is_open() ? 4U : 0U) | 1U;
  auto latest = (hash(shown.display_name) * 31 + hash(shown.avatar)) << 3 | flags;
  if (auto earlier = std::exchange(profile_hash, latest); earlier != 0 && earlier != latest)
    has_new_profile = true;
}

void inbox_state::meter_account(effect& to) {
  if (account->tenant.empty() || format < record::format_with_lifecycle)
    return;
  auto counts = is_open() && !account->deactivated && account->role == record::role::person;
  if (std::exchange(account->metered, counts) != counts)
    put_usage(to, tenant_tag(account->tenant), {.users = counts ? 1 : -1});
}

void inbox_state::put_usage(effect& to, uint64_t tenant, const record::usage& change) {
  auto part = keys::usage_part::accounts;
  auto at = usage_rows::open(
    {tenant, part, usage_rows::period_of(now.trusted()), id, static_cast<uint64_t>(next_ticket())},
    to);
  to.put(at, record::encode(change));
}

void inbox_state::put_mailbox(effect& to, conversation_id conversation, bool durable) {
  auto at = list.find(conversation);
  auto is_erased = account && !is_open() && account->name.empty(); // A request may end that late.
  if (at == list.end() || is_erased)
    return;
  put_active(to, conversation, durable);
  at->second.rest_ticket = 0;
  at->second.box_dirty = false;
  to.put(keys::mailbox(id, conversation), record::encode(at->second.box));
}

void inbox_state::put_active(effect& to, conversation_id conversation, bool durable) {
  auto at = list.indexed ? list.find(conversation) : list.end();
  if (at == list.end() || at->second.marked)
    return;
  at->second.marked = durable;
  to.put(keys::list_entry(id, list_layout::active, 0, conversation),
         record::encode(record::counter{1}));
}

const record::rest* inbox_state::indexed_rest(const record::mailbox& x) const noexcept {
  return list.indexed && x.rest && x.rest->number >= account->list_index.first_rest ? x.rest.get()
                                                                                    : nullptr;
}

uint64_t inbox_state::listed_tenant(const origin& who) const {
  return lists_tenants() ? list_layout::tenant_of(who.tenant) : 0;
}

wire::visibility inbox_state::visibility() const noexcept {
  return account ? account->visibility : wire::visibility::nobody;
}

void inbox_state::show_everywhere(const show& x) const {
  for (auto& to : devices)
    if (x.live)
      out->push_live(to.who->session, x.bytes);
    else if (to.cursors_loaded && (!x.droppable || to.window.has_space_for_page()))
      out->answer(to.who->session, 0, x.bytes);
}

} // namespace parley::core
