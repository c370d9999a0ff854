#include "actors/core/inbox/inbox_state.hpp"
#include "schema/tenants.hpp"

#include <algorithm>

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
  if (!from.tenant.empty() && account && !is_seen_in(*account, from.tenant))
    return {ec::forbidden, "these credentials do not belong to the tenant that the request names"};
  if (is_locked())
    return ec::locked;
  return tenant_policy.why_closed();
}

right_set inbox_state::denied() const {
  if (!account || account->role != record::role::person)
    return 0;
  auto name = account->rights.empty() ? default_profile : account->rights;
  auto profile = hooks ? find_named(hooks->rights.profiles, name) : nullptr;
  if (profile == nullptr && !account->rights.empty())
    return all_rights;
  unsigned result = account->tenant.empty() ? 0 : set_of(user_right::close_account);
  if (profile != nullptr)
    result = (result & ~unsigned{profile->allow}) | profile->deny;
  return static_cast<right_set>(result | (is_confined() ? denied_to_confined : 0));
}

origin inbox_state::origin_after(const origin& from) const {
  auto is_service = account->role == record::role::service;
  return {.session = from.session,
          .user = id,
          .role = account->role,
          .name = account->name,
          .confined = is_confined(),
          .tenant = is_service && account->tenant.empty() ? from.tenant : account->tenant,
          .bound = is_service && !account->tenant.empty(),
          .denied = denied(),
          .token = from.token,
          .signer = signing->name_of_signer()};
}

effect inbox_state::account_row() {
  effect result;
  if (!account->tenant.empty())
    result.put(keys::tenant_entry(tenant_owner(account->tenant), keys::entry_kind::user, id),
               record::encode(record::counter{1}));
  listed.follow(id, *account, format, result);
  result.put(keys::account(id), record::encode(*account));
  return result;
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
