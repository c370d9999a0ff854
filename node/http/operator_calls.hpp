#pragma once

#include "actors/admin_endpoint.hpp"
#include "actors/core/web/http_answer.hpp"
#include "node/http/operator_routes.hpp"

#include <caf/actor_system.hpp>

#include <string>
#include <variant>

namespace parley {

/// What operators and moderators do over HTTP: as parleyctl does it, and with the same keys.
/// For webhooks an API key with that scope will do too.
class operator_calls {
public:
  using call = operator_call;

  operator_calls(caf::actor_system& system, admin_endpoint_ptr endpoint);

  /// From any thread; waits for the answer.
  core::http_answer answer(const call& x) const;

private:
  struct caller {
    admin::key_kind key = admin::key_kind::full;
    std::string api_key{}; ///< SERVICE/KEY, if it is one.
  };

  std::variant<caller, core::http_answer> identify(const call& x) const;
  std::variant<caller, core::http_answer> identify_service(const call& x) const;
  frame ask(const admin::request_body& what, const call& x, const caller& by) const;

  caf::actor_system& system_;
  admin_endpoint_ptr endpoint_;
};

} // namespace parley
