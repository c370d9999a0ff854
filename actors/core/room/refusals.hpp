#pragma once

#include "actors/core/access/forbidden.hpp"
#include "schema/rights.hpp"

// The refusals that several of a room's handlers give.

namespace parley::core::refusals {

inline complaint lacks(permission x) {
  return forbidden(lack_of(permissions, x), "ask for a role that has it");
}

inline complaint not_outranked(std::string_view name) {
  return forbidden(std::string{name} + ": your rank is not higher than this member's",
                   "ask a member of a higher rank");
}

inline complaint needs_room() {
  return forbidden("this is a direct chat", "the request works only in a room");
}

inline complaint needs_read_scope() {
  return forbidden("this needs an API key with the scope 'read'", "use a key that has it");
}

inline complaint only_backends_manage() {
  return forbidden("only an API key with the scope 'rooms' makes a room managed",
                   "send the request from your backend");
}

inline complaint only_backends_describe() {
  return forbidden("only an API key with the scope 'rooms' gives data, tags, a type, a directory, "
                   "'sealable' or 'unless_blocked'",
                   "send the request from your backend");
}

inline complaint only_managed_are_sealable() {
  return forbidden("'sealable' is for managed rooms", "leave it out, or make the room managed");
}

inline complaint has_no_owner() {
  return forbidden("a managed room has no owner", "the app's backend assigns its roles");
}

} // namespace parley::core::refusals
