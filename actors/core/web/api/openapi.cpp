#include "actors/core/web/api/api_docs.hpp"

#include "actors/core/access/access_table.hpp"
#include "actors/core/session/requests.hpp"
#include "actors/core/web/http_call.hpp"
#include "schema/json/api_schemas.hpp"

#include <algorithm>
#include <cctype>
#include <map>
#include <string>

// Joins the table of routes with the generated schemas of the types.

namespace parley::core {

namespace {

using ordered = nlohmann::ordered_json;

/// All that depends on no route.
constexpr auto frame_of_document = R"json({
  "openapi": "3.1.0",
  "info": {
    "title": "Parley",
    "version": "1",
    "description": "A node serves this API on its client port. Times are microseconds since 1970. Later versions add routes, fields and values of enums, and remove none.",
    "license": {"name": "Apache License 2.0", "identifier": "Apache-2.0"}
  },
  "servers": [{"url": "/", "description": "The node that serves this document."}],
  "security": [{"token": []}, {"nameAndToken": []}],
  "paths": {},
  "x-websocket": {
    "path": "/v1/stream",
    "description": "Each text message is one frame or an array of frames.",
    "client": {"$ref": "#/components/schemas/ClientFrame"},
    "server": {"$ref": "#/components/schemas/ServerFrame"}
  },
  "webhooks": {
    "events": {"post": {
      "operationId": "receiveEvents",
      "summary": "Delivers a batch of events to a webhook",
      "requestBody": {"required": true,
        "content": {"application/json": {"schema": {"$ref": "#/components/schemas/WebhookBatch"}}}},
      "responses": {
        "2XX": {
          "description": "The webhook has accepted the events, and the node does not send them again."},
        "4XX": {"description": "The webhook has not accepted the events."}}}},
    "beforeSend": {"post": {
      "operationId": "answerQuestion",
      "summary": "Asks the before-send hook whether something may be written",
      "requestBody": {"required": true,
        "content": {"application/json": {"schema": {"$ref": "#/components/schemas/HookQuestion"}}}},
      "responses": {
        "200": {"description": "The hook has decided, and the body has its verdict.",
          "content": {"application/json": {"schema": {"$ref": "#/components/schemas/HookVerdict"}}}},
        "4XX": {
          "description": "The node treats this and any other answer as a failure of the hook."}}}}
  },
  "components": {
    "securitySchemes": {
      "token": {"type": "http", "scheme": "bearer",
        "description": "The bearer token is NAME~TOKEN for a user, or an API key."},
      "nameAndToken": {"type": "http", "scheme": "basic",
        "description": "The user name is the name of the account, and the password is the token."}
    },
    "parameters": {
      "IdempotencyKey": {"name": "Idempotency-Key", "in": "header", "schema": {"type": "string"},
        "description": "A key that identifies the request. A repeat with the same key changes nothing, and gets the first answer."},
      "IfNoneMatch": {"name": "If-None-Match", "in": "header", "schema": {"type": "string"},
        "description": "With *, the request only creates. If the room exists, nothing changes, and the status is 412."},
      "ParleyAs": {"name": "Parley-As", "in": "header", "schema": {"type": "string"},
        "description": "The user for whom the request is made, as a name or as id: and the app's id. It needs an API key with the scope act. A key with the scope rooms may use it for the routes of that scope."},
      "ParleyTenant": {"name": "Parley-Tenant", "in": "header", "schema": {"type": "string"},
        "description": "The tenant in which an unbound API key makes the request, percent-encoded."},
      "Range": {"name": "Range", "in": "header", "schema": {"type": "string"},
        "description": "The range of bytes to download, as in bytes=0-1023. A request has at most one range."},
      "WebhookId": {"name": "webhook-id", "in": "header", "required": true,
        "schema": {"type": "string"}, "description": "The id of the request."},
      "WebhookTimestamp": {"name": "webhook-timestamp", "in": "header", "required": true,
        "schema": {"type": "integer"},
        "description": "The time of the request, in seconds since 1970."},
      "WebhookSignature": {"name": "webhook-signature", "in": "header", "required": true,
        "schema": {"type": "string"},
        "description": "The signature of the request, as in Standard Webhooks 1.0."}
    },
    "headers": {
      "IdempotencyKey": {"schema": {"type": "string"},
        "description": "The idempotency key of the request. If the request had none, the node has chosen one."},
      "IdempotentReplayed": {"schema": {"type": "boolean"},
        "description": "The request was a repeat, and this is the first answer."},
      "ParleyRequest": {"schema": {"type": "string"},
        "description": "The id under which the node's log has the request."},
      "RetryAfter": {"schema": {"type": "integer"},
        "description": "The number of seconds after which the same request may succeed."}
    },
    "responses": {
      "problem": {
        "description": "The request was refused.",
        "headers": {"Parley-Request": {"$ref": "#/components/headers/ParleyRequest"},
          "Retry-After": {"$ref": "#/components/headers/RetryAfter"}},
        "content": {"application/problem+json": {"schema": {"$ref": "#/components/schemas/Problem"}}}}
    }
  }
})json";

/// The values of parameters with which the examples of the routes work.
constexpr auto parameter_examples = R"({
  "name": "@bob", "member": "@bob", "conversation": "@bob", "seq": 1, "change": "request",
  "link": "3f9a1c07d2b4e865", "names": ["bob"], "reaction": "+1", "others": true})";

/// By `right`.
constexpr std::array senders{"anyone", "before the login", "logged in", "in the conversation",
                             "services"};

ordered component(const std::string& kind, std::string_view name) {
  return {{"$ref", "#/components/" + kind + "/" + std::string{name}}};
}

ordered content_of(std::string_view media_type, ordered schema) {
  return {{media_type, {{"schema", std::move(schema)}}}};
}

ordered bytes_content(std::string_view media_type) {
  return content_of(media_type, {{"type", "string"}, {"format", "binary"}});
}

/// Returns the part of the path behind /v1/, by which generators group the operations.
std::string_view tag_of(const route& x) {
  if (x.member.empty() && x.who == caller::anyone)
    return "node";
  auto rest = x.path.substr(std::string_view{"/v1/"}.size());
  return rest.substr(0, rest.find('/'));
}

class document {
public:
  document() {
    for (auto [name, text] : wire::api_schemas())
      schemas_[std::string{name}] = ordered::parse(text);
    add_rights();
    for (auto& x : all_routes()) {
      std::string method{x.method};
      std::ranges::transform(method, method.begin(), [](char c) { return std::tolower(c); });
      all_["paths"][std::string{x.path}][method] = operation(x);
    }
    for (auto& hook : all_["webhooks"])
      hook["post"].update(
        {{"security", ordered::array()},
         {"parameters",
          {component("parameters", "WebhookId"), component("parameters", "WebhookTimestamp"),
           component("parameters", "WebhookSignature")}}});
    for (auto& x : all_routes())
      schemas_.erase(std::string{x.takes}); // Their fields stand in the operations now.
    schemas_.erase("PathRequest");
    all_["components"]["schemas"] = schemas_;
  }

  std::string text() const {
    return all_.dump(2) + "\n";
  }

private:
  /// Returns the member of ClientFrame or ServerFrame.
  ordered& member_of(const char* frame, std::string_view member) {
    return schemas_.at(frame).at("properties").at(std::string{member});
  }

  /// Returns the schema that `reference` refers to.
  const ordered& schema_of(const ordered& reference) const {
    auto path = reference.at("$ref").get<std::string>();
    return schemas_.at(path.substr(path.rfind('/') + 1));
  }

  void add_rights() {
    for (auto& [member, schema] : schemas_.at("ClientFrame").at("properties").items())
      if (auto row = request_named(member)) {
        schema["x-parley-sender"] =
          senders.at(static_cast<size_t>(access::table[row->index].callers.heading));
        if (auto scopes = scopes_of(member); !scopes.empty())
          schema["x-parley-scopes"] = scopes;
        if (!row->feature.empty())
          schema["x-parley-feature"] = row->feature;
      }
  }

  /// Returns the schema of a field of the route's query or body.
  ordered field_of(const route& x, const std::string& name) {
    if (!x.takes.empty())
      if (auto& own = schemas_.at(std::string{x.takes}).at("properties"); own.contains(name))
        return own.at(name);
    auto& request = schema_of(member_of("ClientFrame", x.member));
    auto& owner = request.at("properties").contains(name) || x.then.empty()
                    ? request
                    : schema_of(member_of("ClientFrame", x.then));
    return owner.at("properties").at(name);
  }

  static ordered parameter(const route_field& x, std::string_view place, ordered schema) {
    static const auto examples = ordered::parse(parameter_examples);
    ordered result{{"name", x.name}, {"in", place}, {"required", !x.optional}};
    if (schema.contains("description"))
      result["description"] = schema["description"];
    schema.erase("description");
    if (schema.value("type", "") == "array")
      result["explode"] = false;
    result["schema"] = std::move(schema);
    if (examples.contains(x.name))
      result["example"] = examples[x.name];
    return result;
  }

  ordered parameters(const route& x) {
    auto result = ordered::array();
    auto& in_paths = schemas_.at("PathRequest").at("properties");
    for (auto at = x.path.find('{'); at != std::string_view::npos; at = x.path.find('{', at + 1)) {
      std::string name{x.path.substr(at + 1, x.path.find('}', at) - at - 1)};
      result.push_back(parameter({name}, "path", in_paths.at(name)));
    }
    for (auto& field : fields_in(x.query))
      result.push_back(parameter(field, "query", field_of(x, field.name)));
    if (x.takes_idempotency_key())
      result.push_back(component("parameters", "IdempotencyKey"));
    if (x.puts_room())
      result.push_back(component("parameters", "IfNoneMatch"));
    if (x.who != caller::anyone) {
      result.push_back(component("parameters", "ParleyAs"));
      result.push_back(component("parameters", "ParleyTenant"));
    }
    if (x.gives_file())
      result.push_back(component("parameters", "Range"));
    return result;
  }

  /// Each body in JSON is a type of its own, which has the name of its operation.
  ordered request_body(const route& x) {
    if (x.body == "*")
      return {{"required", true}, {"content", bytes_content("application/octet-stream")}};
    ordered schema{{"type", "object"}, {"description", std::string{x.does} + "."}};
    for (auto& [name, optional] : fields_in(x.body)) {
      schema["properties"][name] = field_of(x, name);
      if (!optional)
        schema["required"].push_back(name);
    }
    auto name = static_cast<char>(std::toupper(x.name[0])) + std::string{x.name.substr(1)} + "Body";
    auto is_required = schema.contains("required") || x.method == "PATCH" || !x.example.empty();
    schemas_[name] = std::move(schema);
    auto content = content_of("application/json", component("schemas", name));
    if (!x.example.empty())
      content["application/json"]["example"] = ordered::parse(x.example);
    return {{"required", is_required}, {"content", std::move(content)}};
  }

  /// Returns references to the types that may answer the route.
  ordered answers(const route& x) {
    auto result = ordered::array();
    if (!x.gives.empty())
      result.push_back(component("schemas", x.gives));
    else if (!x.member.empty())
      for (auto& member : member_of("ClientFrame", x.member).at("x-parley-answers"))
        result.push_back({{"$ref", member_of("ServerFrame", member.get<std::string>())["$ref"]}});
    return result;
  }

  ordered responses(const route& x) {
    ordered result;
    auto add = [&](unsigned status, std::string_view text, const ordered& content = {}) {
      auto& made = result[std::to_string(status)] = {{"description", text}};
      made["headers"]["Parley-Request"] = component("headers", "ParleyRequest");
      if (x.takes_idempotency_key())
        made["headers"].update(
          {{"Idempotency-Key", component("headers", "IdempotencyKey")},
           {"Idempotent-Replayed", component("headers", "IdempotentReplayed")}});
      if (!content.is_null())
        made["content"] = content;
    };
    auto types = answers(x);
    if (x.gives_file()) {
      auto file = bytes_content("application/octet-stream");
      file.update(bytes_content("*/*"));
      add(200, "The body is the file. Only pictures, videos and sounds keep their media type.",
          file);
      add(206, "The body is the requested range of the file.", file);
      add(304, "The client already has the current version.");
      add(416, "The range lies outside the file.");
    } else if (x.gives.starts_with("image/")) {
      auto picture = bytes_content("application/octet-stream"); // Generators know no other bytes.
      picture.update(bytes_content(x.gives));
      add(200, "The body is the picture.", picture);
      add(304, "The client already has the current version.");
    } else if (x.gives.find('/') != std::string_view::npos) {
      auto is_json = x.gives.ends_with("json");
      add(200, "The body is the document.",
          content_of(x.gives, {{"type", is_json ? "object" : "string"}}));
      add(304, "The client already has the current version.");
    } else if (types.empty()) {
      add(200, "The node passes the check.");
      add(503, "The node fails the check.");
    } else if (x.status == 204) {
      add(204, "The request was carried out.");
    } else {
      auto schema = types.size() == 1 ? types[0] : ordered{{"oneOf", types}};
      if (x.may_exist)
        add(200, "The user or room existed before.", content_of("application/json", schema));
      add(x.status, "The request was carried out.",
          content_of("application/json", std::move(schema)));
    }
    if (auto change = component("schemas", "Change"); std::ranges::count(types, change) != 0)
      add(202, "The change is durable, but is pending or needs an admin's approval.",
          content_of("application/json", change));
    for (auto range : {"4XX", "5XX"})
      result[range] = component("responses", "problem");
    return result;
  }

  ordered operation(const route& x) {
    ordered result{{"operationId", x.name}, {"summary", x.does}, {"tags", {tag_of(x)}}};
    if (x.who == caller::anyone)
      result["security"] = ordered::array();
    else if (x.who == caller::user_or_ticket)
      (result["security"] = all_["security"]).push_back(ordered::object());
    if (auto scopes = scopes_of(x.member); !scopes.empty())
      result["x-parley-scopes"] = scopes;
    if (auto all = parameters(x); !all.empty())
      result["parameters"] = std::move(all);
    if (!x.body.empty())
      result["requestBody"] = request_body(x);
    result["responses"] = responses(x);
    return result;
  }

  ordered all_ = ordered::parse(frame_of_document);
  std::map<std::string, ordered> schemas_;
};

} // namespace

void show_openapi(http_call& x) {
  static const auto text = document{}.text();
  x.reply({200, {{"Content-Type", "application/json"}, {"Cache-Control", "no-cache"}}, text});
}

} // namespace parley::core
