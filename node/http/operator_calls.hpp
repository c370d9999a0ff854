#pragma once

#include "actors/admin_endpoint.hpp"
#include "actors/core/web/http_answer.hpp"
#include "node/http/operator_routes.hpp"

#include <functional>
#include <string>
#include <variant>

namespace parley {

/// What operators and moderators do over HTTP: as parleyctl does it, and with the same keys.
/// For webhooks an API key with that scope will do too.
class operator_calls {
public:
  using call = operator_call;

  using handler = std::function<core::http_answer(const call&)>;

  /// `dev_routes` answers below /v1/dev/. Only a node for development has it.
  explicit operator_calls(admin_endpoint_ptr endpoint, handler dev_routes = {});

  /// From any thread; waits for the answer. Throws wire::bad_json.
  core::http_answer answer(const call& x) const;

private:
  struct caller {
    admin::caller who;
    std::string key{}; ///< The bytes of an operator's key.
  };

  std::variant<caller, core::http_answer> identify(const call& x) const;
  std::variant<caller, core::http_answer> identify_service(const call& x) const;
  core::http_answer trade_code(const call& x) const;
  core::http_answer answer_about_session(const call& x, const caller& by) const;

  admin_endpoint_ptr endpoint_;
  handler dev_routes_;
};

} // namespace parley
