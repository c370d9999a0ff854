#include "actors/core/web/http_call.hpp"
#include "schema/app_ids.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"

namespace parley::core {

namespace {

using after_lookup = std::function<void(bool)>;

/// Tells `then` whether the user is a member of the room or banned from it.
void look_up(http_call& x, conversation_id room, user_id user, const after_lookup& then,
             wire::member_list which = wire::member_list::members) {
  user_id previous{user.high - (user.low == 0 ? 1 : 0), user.low - 1};
  x.try_to(wire::list_members{room, previous, 1, which}, [=, &x](const wire::server_body& said) {
    auto page = std::get_if<wire::members_page>(&said);
    auto is_listed = page != nullptr && !page->members.empty() && page->members[0].user == user;
    if (is_listed || page == nullptr || which == wire::member_list::banned)
      then(is_listed);
    else
      look_up(x, room, user, then, wire::member_list::banned);
  });
}

} // namespace

/// In a tenant, id:ID is a user of that tenant. As {member} in a path it is the outsider with
/// that id, if the room knows only the outsider.
void http_call::resolve_outsider(const std::function<void()>& then) {
  auto written = to_.parameters.value("members", "");
  if (!written.starts_with(app_id_mark) || !asked_.field("parley-tenant"))
    return then();
  auto room = parse_hex<conversation_id>(names_.meaning_of(to_.parameters.value("room", "")));
  if (!room)
    return then();
  auto without_tenant = std::string{no_tenant_mark} + written;
  try_to(wire::resolve{without_tenant}, [=, this](const wire::server_body& said) {
    auto resolved = std::get_if<wire::resolved>(&said);
    if (resolved == nullptr) // A bound key cannot name outsiders.
      return then();
    auto choose = [=, this, outsider = std::string{resolved->name}](bool has_own_user) {
      if (!has_own_user) {
        names_.learn(written, {.name = outsider});
        arguments_["members"] = outsider;
      }
      then();
    };
    look_up(*this, *room, user_of(resolved->name), [=, this](bool has_outsider) {
      has_outsider ? look_up(*this, *room, user_of(names_.meaning_of(written)), choose) : then();
    });
  });
}

} // namespace parley::core
