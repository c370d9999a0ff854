#include "actors/core/access/ends_access.hpp"

namespace parley::core {

bool ends_access(const wire::client_body& x) {
  using namespace wire;
  if (auto user = std::get_if<put_user>(&x))
    return user->adopt || (user->changes.locked && user->locked);
  if (auto tenant = std::get_if<put_tenant>(&x))
    return tenant->suspended == true;
  if (auto change = std::get_if<change_members>(&x))
    return change->what == member_change::ban || change->what == member_change::mute;
  if (auto links = std::get_if<change_links>(&x))
    return links->what == link_change::revoke;
  if (auto settings = std::get_if<put_settings>(&x))
    return settings->registration == registration::closed;
  return wire::is_any<logout, revoke, change_password, expel, kick, clear_live, judge_case,
                      deactivate_user, schedule_tenant_deletion>(x);
}

/// A new secret ends the old one, and a copy of the settings may end the tokens of a key.
bool ends_access(const command_body& x) {
  return is_any<lock_account, suspend_account, reset_password, add_key, remove_key,
                change_service_token, revoke_access, suspend_tenant, copy_webhooks>(x);
}

} // namespace parley::core
