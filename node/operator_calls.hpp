#pragma once

#include "actors/admin_endpoint.hpp"
#include "actors/core/web/http_answer.hpp"
#include "node/operator_routes.hpp"

#include <caf/actor_system.hpp>

namespace parley {

/// What operators and moderators do over HTTP: as parleyctl does it, and with the same keys.
class operator_calls {
public:
  using call = operator_call;

  operator_calls(caf::actor_system& system, admin_endpoint_ptr endpoint);

  /// From any thread; waits for the answer.
  core::http_answer answer(const call& x) const;

private:
  frame ask(const admin::request_body& what, const call& x, admin::key_kind key) const;

  caf::actor_system& system_;
  admin_endpoint_ptr endpoint_;
};

} // namespace parley
