#include "actors/core/session/request_route.hpp"

#include "actors/core/session/requests.hpp"
#include "schema/identity.hpp"
#include "schema/tenants.hpp"
#include "schema/webhook.hpp"

#include <concepts>

namespace parley::core {

template <class T, class... Ts>
concept is_among = (std::same_as<T, Ts> || ...);

/// Requests whose row says `by::contents`.
struct request_route::by_contents {
  request_route& route;
  const origin& from;

  decider operator()(const wire::send& x) const {
    if (x.user.empty())
      return x.conversation;
    return route.chat_with(from, x.user);
  }

  template <is_among<wire::grow, wire::commit_keys, wire::set_disappearing, wire::schedule> T>
  decider operator()(const T& x) const {
    return x.user.empty() ? x.conversation : route.chat_with(from, x.user);
  }

  decider operator()(const wire::list_scheduled& x) const {
    return x.conversation ? decider{x.conversation} : decider{from.user};
  }

  decider operator()(const wire::change_contact& x) const {
    if (x.what == wire::contact_change::remark) // Nobody else's business.
      return from.user;
    return route.chat_with(from, x.name);
  }

  decider operator()(const wire::create_room& x) const {
    return room_conversation(from.user, from.device, x.nonce);
  }

  decider operator()(const wire::report& x) const {
    return x.conversation ? x.conversation
                          : reports_of(user_of(*normalize_name(x.user)), from.tenant);
  }

  decider operator()(const wire::broadcast&) const {
    // No device makes a room without an id of its own.
    return room_conversation(from.user, {},
                             from.tenant.empty() ? 0 : tenant_owner(from.tenant).high);
  }

  template <class T>
    requires is_among<T, wire::put_tenant, wire::get_tenant, wire::delete_tenant, wire::get_usage,
                      wire::put_quotas, wire::erase_tenant, wire::get_tenant_deletion,
                      wire::schedule_tenant_deletion, wire::cancel_tenant_deletion>
  decider operator()(const T& x) const {
    return tenant_owner(x.tenant);
  }

  decider operator()(const wire::list_tenants& x) const {
    return nobody_in(shard_of(x.after));
  }

  /// Any keeper can read all shards. The caller's own is known to answer.
  decider operator()(const wire::list_audit_records&) const {
    return nobody_in(shard_of(from.user));
  }

  /// Shard 0 decides the cluster's settings.
  template <class T>
    requires is_among<T, wire::room_type, wire::delete_room_type, wire::rights_profile,
                      wire::delete_profile, wire::ask_rights, wire::put_settings,
                      wire::ask_settings, wire::put_app_words, wire::ask_app_words>
  decider operator()(const T&) const {
    return nobody_in({0});
  }

  template <std::derived_from<wire::ask_words> T>
  decider operator()(const T& x) const {
    return x.type.empty() ? tenant_owner(from.tenant) : type_owner(x.type);
  }

  decider operator()(const wire::read_notices& x) const {
    return nobody_in({x.shard});
  }

  decider operator()(const wire::list_accounts& x) const {
    return nobody_in(shard_of(x.after));
  }

  decider operator()(const wire::list_rooms& x) const {
    return nobody_in(shard_of(x.after));
  }

  decider operator()(const wire::list_chats& x) const {
    return nobody_in(shard_of(x.after));
  }

  /// The session replaces the room of a batch that has a key.
  decider operator()(const wire::import_batch& x) const {
    if (x.users.empty())
      return x.room;
    return direct_conversation(user_of(*normalize_name(x.users[0])),
                               user_of(*normalize_name(x.users[1])));
  }

  decider operator()(const wire::pull& x) const {
    return nobody_in({x.shard});
  }

  decider operator()(const wire::settle& x) const {
    auto cursor = *feed_cursor::from(x.cursor);
    if (cursor.is_of_person())
      return nobody_in(shard_of(cursor.source));
    return same_bits<conversation_id>(cursor.source);
  }

  decider operator()(const wire::confirm_notices& x) const {
    return x.notices.empty() ? from.user : nobody_in(shard_of(x.notices.front().user));
  }

  template <class T>
  decider operator()(const T&) const {
    static_assert(request_table[index_of<T>].decided != by::contents, "say above who decides it");
    return from.user;
  }
};

request_route::decider request_route::of(const origin& from, const wire::client_body& x) {
  switch (row_of(x).decided) {
    case by::room:
      return *wire::conversation_of(x);
    case by::contents:
      return x.visit(by_contents{*this, from});
    case by::named_inbox:
      if (auto name = named_user(x); !name.empty())
        return user_of(*normalize_name(name));
      return from.user;
    case by::inbox:
    case by::session:
      break;
  }
  return from.user;
}

/// Two hashes, and most messages go where the one before went.
conversation_id request_route::chat_with(const origin& from, std::string_view name) {
  if (name != last_peer_) {
    last_chat_ = direct_conversation(from.user, user_of(*normalize_name(name)));
    last_peer_ = name;
  }
  return last_chat_;
}

std::string_view named_user(const wire::client_body& x) {
  if (row_of(x).decided != by::named_inbox)
    return {};
  return x.visit([](const auto& y) -> std::string_view {
    if constexpr (requires { y.name; })
      return y.name;
    return {};
  });
}

} // namespace parley::core
