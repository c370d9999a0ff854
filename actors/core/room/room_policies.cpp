#include "actors/core/room/room_policies.hpp"

#include "schema/codec.hpp"
#include "schema/tenants.hpp"

#include <map>
#include <set>

namespace parley::core {

namespace {

bool names_type_or_role(const wire::client_body& x) {
  if (auto made = std::get_if<wire::create_room>(&x))
    return !made->type.empty();
  if (auto change = std::get_if<wire::change_room>(&x))
    return change->what == wire::room_change::type;
  if (auto change = std::get_if<wire::change_members>(&x))
    return change->what == wire::member_change::app_role;
  if (auto batch = std::get_if<wire::import_batch>(&x))
    return batch->head && !batch->head->type.empty();
  auto roster = std::get_if<wire::set_roster>(&x);
  return roster != nullptr && !roster->type.value_or("").empty();
}

} // namespace

/// A backend uses a type as soon as it has set it, and this node may not have heard of that yet.
bool room_policies::know_settings(const waiting_request& x) {
  auto lacks_own = room_.conversation && !room_.conversation->type.empty() && !room_.type();
  if (has_read_settings_ || !(lacks_own || names_type_or_role(x.what.body)))
    return true;
  if (!reads_.hold_up())
    reads_.load_elsewhere({query::of_row(keys::settings({0}))}, [this](const rows& found) {
      if (found.code == ec::none)
        take_settings_row(found.results[0], room_.settings, *room_.out);
      has_read_settings_ = true;
    });
  return false;
}

bool room_policies::know() {
  return know(room_.tenant_policy, room_.tenant, tenant_owner)
         && know(room_.type_policy,
                 room_.conversation ? room_.conversation->type : std::string_view{}, type_owner)
         && know(room_.app_policy, has_app_words(room_.settings) ? app_policy_name : "",
                 [](std::string_view) { return app_words_owner(); });
}

bool room_policies::renew(policy_view& view, std::string_view name, owner_function owner_of) {
  auto read = [this](auto queries, const auto& then) {
    auto pass_on = [then](const rows& x) { then(x.code == ec::none ? &x.results : nullptr); };
    reads_.load_elsewhere(std::move(queries), pass_on, false);
  };
  return !reads_.hold_up() && view.renew(name, owner_of(name), board_, room_.now.steady, read);
}

/// The node's own requests go on, and so do those of unbound keys until the deletion begins.
complaint room_policies::why_closed(const origin& who) const {
  for (auto view : {&room_.app_policy, &room_.type_policy, &room_.tenant_policy})
    if (view->has_failed())
      return view->failure();
  if (!who.session || room_.tenant_policy.is_of_none())
    return ec::none;
  auto is_suspended = room_.tenant_policy.state() == wire::tenant_state::suspended;
  return is_suspended && who.is_trusted() && !who.bound ? ec::none
                                                        : room_.tenant_policy.why_closed();
}

room_policies::permissions_of_users room_policies::of_those_online() const {
  permissions_of_users result;
  if (room_.conversation && !room_.is_direct())
    for (auto user : online_)
      if (auto member = room_.members.current(user))
        result.emplace_back(user, room_.can(*member));
  return result;
}

void room_policies::tell_changes(const permissions_of_users& before) {
  std::map<permission_set, std::set<user_id>> changed;
  for (auto& [user, could] : before)
    if (auto member = room_.members.current(user); member && room_.can(*member) != could)
      changed[room_.can(*member)].insert(user);
  for (auto& [can, users] : changed) {
    auto news = wire::encode_answer(0, wire::can_change{room_.id, names_in(permissions, can)});
    online_.tell_some(room_.id, {std::move(news)}, log_.building().shows,
                      [&told = users](user_id x) { return told.contains(x); });
  }
}

} // namespace parley::core
