#include "actors/core/jobs/disk_policy.hpp"

#include "actors/core/access/ends_access.hpp"
#include "actors/core/timeline/retention.hpp"
#include "schema/identity.hpp"

#include <algorithm>

namespace parley::core {

/// A closed account leaves its rooms and contacts with requests that have no session.
bool may_use_reserve(const waiting_request& x, const wire::retention& keep) {
  auto& body = x.what.body;
  if (ends_access(body))
    return true;
  if (auto change = std::get_if<wire::revise>(&body))
    return change->what.kind == wire::revision_kind::recall;
  if (auto change = std::get_if<wire::change_room>(&body))
    return change->what == wire::room_change::keep && change->keep != keep
           && stricter(change->keep, keep) == change->keep;
  if (wire::is_any<wire::leave, wire::change_contact>(body))
    return !x.from->session;
  return wire::is_any<wire::close_account, wire::erase_account, wire::delete_conversation,
                      wire::erase_conversation, wire::delete_tenant, wire::erase_tenant,
                      wire::delete_case>(body);
}

bool may_use_reserve(const command& x) {
  return ends_access(*x.what)
         || is_any<close_for_good, erase_user, erase_unlisted, erase_file, repeat_erasure,
                   repeat_tenant_erasure, repeat_wipe>(*x.what);
}

bool may_use_reserve(const job_news& x) {
  return x.what.what != record::job_order::verb::announce;
}

bool may_use_reserve(const membership_change& x) {
  return x.what.left != 0 || x.what.title == deleted_name;
}

bool may_use_reserve(const contact_news& x) {
  return x.what.state == wire::contact_state::none;
}

bool may_use_reserve(const invitation_news& x) {
  return x.what.until == 0;
}

bool may_use_reserve(const token_news& x) {
  return x.what.what != record::token_claim::verb::claim;
}

bool may_use_reserve(const naming_change& x) {
  return std::ranges::none_of(x.files, &record::named_file::named);
}

} // namespace parley::core
