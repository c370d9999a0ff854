#pragma once

#include "actors/spawn.hpp"

#include <caf/scoped_actor.hpp>

#include <string>
#include <utility>

namespace parley {

/// Puts a request to this node, and blocks until its AdminReply comes. `key` has the bytes of the
/// key that the caller showed.
inline frame ask_node(const admin_endpoint_ptr& endpoint, const admin::request_body& what,
                      admin::caller by, std::string key = {}) {
  auto& system = endpoint->dir->journal->home_system();
  caf::scoped_actor self{system};
  spawn_admin_query(
    system,
    {.bytes = admin::encode(admin::request{1, what}), .by = std::move(by), .key = std::move(key)},
    caf::actor_cast<asking_actor>(self), endpoint);
  frame result;
  self->receive([&result](const frame& bytes) { result = bytes; });
  return result;
}

/// Gives a command as the node's own operator. Returns no facts if it is refused.
inline facts command_node(const admin_endpoint_ptr& endpoint, const admin::give_command& what) {
  auto bytes = ask_node(endpoint, what, {"parleyd", admin::key_kind::full});
  auto body = admin::decode_reply(bytes).value_or(admin::reply{}).body;
  return std::holds_alternative<facts>(body) ? std::get<facts>(std::move(body)) : facts{};
}

} // namespace parley
