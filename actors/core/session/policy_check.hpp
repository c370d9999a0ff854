#pragma once

#include "actors/core/base/complaint.hpp"
#include "actors/core/mail/origin.hpp"
#include "schema/wire.hpp"

#include <string_view>

// The sessions' checks of requests about tenants, room types, profiles of rights and word lists.

namespace parley::core {

complaint check_tenant_name(std::string_view x);

/// `what` says what it names: a room type, a role or a profile.
complaint check_rights_name(std::string_view x, std::string_view what);

/// The same for a name that may be missing.
inline complaint check_rights_name_if_any(std::string_view x, std::string_view what) {
  return x.empty() ? ec::none : check_rights_name(x, what);
}

complaint check_policy(const wire::room_type& x);
complaint check_policy(const wire::rights_profile& x);
complaint check_policy(const wire::set_roster& x);
complaint check_policy(const wire::ask_words& x);
complaint check_policy(const wire::put_words& x);
complaint check_policy(const wire::put_settings& x);
complaint check_policy(const wire::ask_app_words& x);
complaint check_policy(const wire::put_app_words& x);
complaint check_policy(const wire::find_cases& x);
complaint check_policy(const wire::judge_case& x);

} // namespace parley::core
