#include "actors/core/access/field_rules.hpp"

#include "actors/core/access/forbidden.hpp"
#include "actors/core/access/name_probing.hpp"
#include "actors/core/mail/people_of_page.hpp"
#include "schema/app_ids.hpp"
#include "schema/tenants.hpp"

#include <algorithm>

namespace parley::core::access {

complaint check_right(const origin& who, user_right needed) {
  if (!who.lacks(needed))
    return ec::none;
  return forbidden(who.lack_of(needed), "the app can allow it in the user's rights profile");
}

complaint check_not_online(const origin& who, const wire::client_body&) {
  if (who.kind == caller_kind::anonymous || who.quiet)
    return ec::none;
  return forbidden("this connection is already logged in and receives pushes",
                   "open another connection, or log in with quietLogin");
}

complaint check_contact(const origin& who, const wire::client_body& x) {
  auto what = std::get<wire::change_contact>(x).what;
  if (what == wire::contact_change::request)
    return check_right(who, user_right::begin_chats);
  return what == wire::contact_change::block ? check_right(who, user_right::block) : ec::none;
}

complaint check_link(const origin& who, const wire::client_body& x) {
  auto makes = std::get<wire::change_links>(x).what == wire::link_change::make;
  return makes ? check_right(who, user_right::invite) : ec::none;
}

complaint check_people(const origin& who, const wire::client_body& x) {
  if (who.kind != caller_kind::viewer
      || wire::has_extra(std::get<wire::ask_people>(x).with, people_of_page))
    return ec::none;
  return forbidden("a viewer token cannot look up users", "ask for the history with 'people'");
}

complaint check_presence(const origin& who, const wire::client_body& x) {
  if (!who.confined || std::ranges::none_of(std::get<wire::ask_presence>(x).names, can_be_guessed))
    return ec::none;
  return forbidden("a confined user cannot ask for the presence of names that are not derived",
                   "ask only for users who have an id of the app");
}

complaint check_privacy(const origin& who, const wire::client_body& x) {
  return std::get<wire::set_privacy>(x).listed ? check_right(who, user_right::change_profile)
                                               : ec::none;
}

complaint check_new_room(const origin& who, const wire::client_body& x) {
  auto& room = std::get<wire::create_room>(x);
  if (!room.key.empty() && !who.is_backend_with(scope::rooms))
    return forbidden("only an API key with the scope 'rooms' gives a room a key",
                     "create the room from your backend, or leave the key out");
  return first_of({check_right(who, user_right::create_rooms),
                   room.members.empty() ? ec::none : check_right(who, user_right::invite)});
}

complaint check_user_fields(const origin& who, const wire::client_body& x) {
  if (std::get<wire::put_user>(x).locked_until == 0 || who.kind == caller_kind::service_token
      || who.is_backend_with(scope::import))
    return ec::none;
  return forbidden("'locked_until' needs an API key with the scope 'import'",
                   "otherwise set 'locked'");
}

complaint check_unbound(const origin& who) {
  if (!who.bound)
    return ec::none;
  return forbidden("this needs an API key that is not bound to a tenant",
                   "create one without --tenant");
}

complaint check_audit_tenant(const origin& who, const wire::client_body& x) {
  auto tenant = std::get<wire::list_audit_records>(x).tenant;
  if (tenant.empty() || who.tenant.empty() || tenant == who.tenant)
    return ec::none;
  return forbidden("this request belongs to another tenant than the one in 'tenant'",
                   "leave 'tenant' out, or use an API key that is not bound to a tenant");
}

complaint check_import(const origin& who, const wire::client_body& x) {
  auto& batch = std::get<wire::import_batch>(x);
  if (!batch.outsiders.empty())
    return check_unbound(who);
  if (who.bound && batch.room) // The answer would tell whether another tenant has the id.
    return forbidden("a key that is bound to a tenant imports rooms by their keys, not by ids",
                     "give the room a key");
  return ec::none;
}

complaint check_resolve(const origin& who, const wire::client_body& x) {
  auto text = std::get<wire::resolve>(x).text;
  if (!who.is_service() && !text.starts_with(room_key_mark))
    return forbidden("only backends may write id:", "use an API key, or Parley's own name");
  return text.starts_with(no_tenant_mark) ? check_unbound(who) : ec::none;
}

complaint check_word_list(const origin& who, const wire::client_body& x) {
  auto put = std::get_if<wire::put_words>(&x);
  auto room_type = put != nullptr ? put->type : std::get<wire::ask_words>(x).type;
  if (room_type.empty() && who.tenant.empty())
    return {
      ec::malformed,
      "a word list belongs to a tenant or to a room type: send Parley-Tenant, or add ?type=NAME; "
      "the lists of the whole app are at /v1/settings/words"};
  return room_type.empty() ? ec::none : check_unbound(who);
}

} // namespace parley::core::access
