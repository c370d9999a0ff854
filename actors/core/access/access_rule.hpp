#pragma once

#include "actors/core/base/complaint.hpp"
#include "actors/core/mail/origin.hpp"

#include <cstddef>
#include <cstdint>
#include <initializer_list>

// The columns of access_table.hpp.

namespace parley::core::access {

// -- callers ----------------------------------------------------------------------------------

/// The heading under which the reference lists a request.
enum class sender : uint8_t { anyone, before_login, logged_in, member, service };

/// The kinds of callers that may send a request.
struct caller_set {
  constexpr caller_set(sender heading, std::initializer_list<caller_kind> all) : heading(heading) {
    for (auto x : all)
      add(x);
  }

  constexpr void add(caller_kind x) noexcept {
    kinds |= 1u << static_cast<unsigned>(x);
  }

  constexpr bool contains(caller_kind x) const noexcept {
    return (kinds >> static_cast<unsigned>(x) & 1) != 0;
  }

  sender heading;
  unsigned kinds = 0;
  bool spans_tenants = false; ///< Excludes services that are bound to a tenant.
};

consteval caller_set with_tickets(caller_set x) {
  x.add(caller_kind::file_ticket);
  return x;
}

consteval caller_set with_viewers(caller_set x) {
  x.add(caller_kind::viewer);
  return x;
}

consteval caller_set without_bound_keys(caller_set x) {
  x.spans_tenants = true;
  return x;
}

using enum caller_kind;

inline constexpr caller_set anyone{
  sender::anyone, {anonymous, user, file_ticket, service_token, api_key, acting_backend, viewer}};

/// A connection without pushes may log in again, so these are all kinds, too.
inline constexpr caller_set before_login{
  sender::before_login,
  {anonymous, user, file_ticket, service_token, api_key, acting_backend, viewer}};

inline constexpr caller_set accounts{sender::logged_in,
                                     {user, service_token, api_key, acting_backend}};
inline constexpr caller_set own_devices{sender::logged_in, {user}};

// The conversation checks the membership.
inline constexpr caller_set members{sender::member, {user, service_token, api_key, acting_backend}};
inline constexpr caller_set member_devices{sender::member, {user}};

inline constexpr caller_set backends{sender::service, {service_token, api_key, acting_backend}};
inline constexpr caller_set services{sender::service, {service_token, api_key}};
inline constexpr caller_set api_keys{sender::service, {api_key}};
inline constexpr auto unbound_services = without_bound_keys(services);

// -- API key ----------------------------------------------------------------------------------

/// The scopes that an API key needs. A backend that acts with the scope `act` needs no other.
struct key_rule {
  bool allowed;
  scopes all_of;
  scopes alternative; ///< This one scope suffices, too.

  constexpr bool admits(scopes x) const noexcept {
    return allowed && ((x & all_of) == all_of || (x & alternative) != 0);
  }
};

consteval key_rule either(scopes all_of, scopes alternative) {
  return {true, all_of, alternative};
}

consteval key_rule needs(scopes all_of) {
  return either(all_of, scope::none);
}

inline constexpr auto any_key = needs(scope::none);
inline constexpr key_rule no_key{false, scope::none, scope::none};

// -- rights and fields ------------------------------------------------------------------------

/// Checks the user's rights and the request's privileged fields (field_rules.hpp).
using field_rule = complaint (*)(const origin& who, const wire::client_body& x);

inline constexpr field_rule unchecked = nullptr;

// -- non-members ------------------------------------------------------------------------------

/// The non-members for which a conversation decides the request. For others it does not exist.
enum non_members : uint16_t {
  closed = 0,
  everyone = 1,    ///< The request creates the conversation, or has an invitation link.
  invitees = 2,    ///< Users with an open invitation.
  visitors = 4,    ///< Any user, unless the room is closed.
  any_service = 8, ///< Services, unless the conversation is deleted.
  writers = 16,    ///< Services, also after that: a repeated send gets its first answer.
  moderators = 32, ///< Services, as long as the conversation has a row: cases outlive it.
  readers = 64,    ///< API keys with the scope `read`.
  managers = 128,  ///< API keys with the scope `rooms`, in a room.
  watchers = 256,  ///< Users and viewers who may watch the room.
};

consteval non_members operator|(non_members x, non_members y) {
  return static_cast<non_members>(unsigned{x} | unsigned{y});
}

// -- read log ---------------------------------------------------------------------------------

/// What the log of reads records when a backend sends the request.
enum class read_log : uint8_t {
  unlogged,
  logs_messages, ///< The conversation, if the key may read all conversations.
  logs_sharing,  ///< The same, if the request shares the past with new members.
  logs_case,     ///< The conversation of the case.
  logs_user,     ///< The user whose access the backend gains.
  logs_feed,
};

// -- a row ------------------------------------------------------------------------------------

struct rule {
  size_t index; ///< In wire::client_body.
  caller_set callers;
  key_rule key;
  field_rule fields;
  non_members open_to;
  read_log logged;
};

template <class Request>
consteval rule row(caller_set callers, key_rule key, field_rule fields, non_members open_to,
                   read_log logged) {
  return {wire::client_body::index_of<Request>, callers, key, fields, open_to, logged};
}

} // namespace parley::core::access
