#pragma once

#include "schema/limits/http.hpp"

#include <nlohmann/json.hpp>

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace parley::core {

class http_call;

/// Pages of any origin may load it. The number rises when programs must change.
inline constexpr std::string_view library_path = "/parley-1.js";
inline constexpr std::string_view sealed_library_path = "/parley-sealed.js";

/// Returns whether the path is that of the element <parley-chat>, or of a module that it shares
/// with the web chat. Pages of any origin may load them.
bool is_chat_asset(std::string_view path) noexcept;

/// Who may use a route. The handler checks a ticket, and logs in if there is none.
enum class caller : uint8_t { anyone, user, user_or_ticket };

/// What one method does with one path.
struct route {
  using handler = void (*)(http_call& x);

  std::string_view method;
  std::string_view path;        ///< {x} stands for a parameter: see PathRequest in json.capnp.
  std::string_view name;        ///< Generated clients call it so. DO NOT CHANGE.
  std::string_view does;        ///< For people.
  std::string_view member = {}; ///< The request that it makes, as schema/json/ calls it.
  std::string_view then = {};   ///< A further one, which has the fields that `member` lacks.
  std::string_view last = {};   ///< The field of the path's last parameter, if its name differs.
  std::string_view takes = {};  ///< The type with those fields below that the request lacks.
  std::string_view query = {};  ///< Parameters, with a ? behind those that may be missing.
  std::string_view body = {};   ///< Fields, in the same way; *: bytes, which come in parts.
  bool body_is_text = false;    ///< Those bytes are a text, and each part is taken as it arrives.
  std::string_view gives = {};  ///< A type or a media type, if it is not the request's answer.
  handler handle;
  unsigned status = 200;
  bool may_exist = false; ///< If so, the status is 200.
  caller who = caller::user;
  std::string_view also = {};                     ///< Further fields of the request, in JSON.
  std::string_view example = {};                  ///< A body, which a test sends to a node.
  size_t max_body_bytes = limits::web_body_bytes; ///< For a body in JSON.

  bool gives_file() const noexcept {
    return who == caller::user_or_ticket || gives == "*/*";
  }

  bool puts_room() const noexcept {
    return member == "create_room" && may_exist;
  }

  /// Returns whether a repeat of the request gets the first answer.
  bool takes_idempotency_key() const noexcept {
    return member == "send" || member == "revise" || (member == "create_room" && !may_exist)
           || member == "broadcast" || member == "grow" || member == "schedule"
           || member == "delete_conversation" || member == "erase_conversation";
  }
};

/// THE table: http_call uses it, and GET /v1/openapi.json and /docs/api show it. In the order in
/// which the examples work.
std::span<const route> all_routes();

struct route_field {
  std::string name;
  bool optional = false;
};

/// Those of a `query` or a `body`.
std::vector<route_field> fields_in(std::string_view list);

/// What a path leads to.
struct destination {
  const route* way = nullptr; ///< Null if there is none ...
  std::string methods;        ///< ... and then what can be done with the path, if anything.
  nlohmann::json parameters = nlohmann::json::object(); ///< By the fields that they stand for.
  std::string mistake{}; ///< Which parameter keeps the path from being that of a route, if any.
};

destination find_route(std::string_view method, std::string_view path);

} // namespace parley::core
