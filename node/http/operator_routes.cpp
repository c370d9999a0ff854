#include "node/http/operator_routes.hpp"

#include "actors/core/web/url.hpp"
#include "node/http/cluster_routes.hpp"
#include "node/http/people_routes.hpp"
#include "node/http/webhook_routes.hpp"
#include "schema/app_ids.hpp"
#include "schema/case_id.hpp"
#include "schema/identity.hpp"
#include "schema/json/fields.hpp"
#include "schema/limits/files.hpp"
#include "schema/limits/safety.hpp"

#include <sstream>
#include <utility>
#include <vector>

namespace parley {

namespace {

using operator_request = std::optional<admin::request_body>;

std::string text_in(wire::fields& in, std::string_view name) {
  return std::string{in.get<std::string_view>(name)};
}

std::string read_sha256(std::string_view text) {
  auto hash = from_hex(text);
  if (!hash || hash->size() != limits::file_hash_bytes)
    throw wire::bad_json{"a file must be identified by its SHA-256: 64 hexadecimal digits"};
  return *std::move(hash);
}

operator_request read_account_order(const std::string& user, std::string_view order,
                                    wire::fields& in) {
  if (order == "lock")
    return admin::give_command{user,
                               lock_account{in.get<time_us>("until", lock_account::for_good)}};
  if (order == "unlock")
    return admin::give_command{user, lock_account{}};
  if (order == "kick")
    return admin::give_command{user, disconnect_devices{in.get<device_id>("device")}};
  if (order == "reset-password")
    return admin::give_command{user,
                               reset_password{std::string{in.need<std::string_view>("password")}}};
  return std::nullopt;
}

operator_request read_decision(const case_id& of, std::string_view word, wire::fields& in,
                               time_us now) {
  if (word == "keep")
    return admin::give_command{of.conversation, keep_case{of.seq, in.need<time_us>("until")}};
  if (word != "dismiss" && word != "erase" && word != "lock")
    return std::nullopt;
  decide_case what{
    .seq = of.seq, .version = in.get<uint64_t>("version"), .tell = text_in(in, "tell")};
  if (word == "erase")
    what.decision = record::case_decision::erased;
  if (word == "lock") {
    auto seconds = in.need<uint64_t>("seconds");
    if (std::cmp_greater(seconds, std::chrono::seconds{limits::moderator_lock_max}.count()))
      throw wire::bad_json{"'seconds' must be at most 30 days"};
    what.decision = record::case_decision::locked;
    what.until = now + static_cast<time_us>(seconds) * 1'000'000;
  }
  return admin::give_command{of.conversation, std::move(what)};
}

operator_request read_order_to_erase(wire::fields& in) {
  if (in.has("file"))
    return admin::give_command{admin::every_shard{}, erase_file{read_sha256(text_in(in, "file"))}};
  if (in.has("user"))
    return admin::give_command{std::string{wire::user_in(in, "user")},
                               erase_user{in.get<time_us>("since")}};
  if (!in.has("conversation"))
    throw wire::bad_json{"'conversation', 'file' or 'user' is missing"};
  return admin::give_command{conversation_named(in.need<std::string_view>("conversation")),
                             erase_messages{in.need<std::vector<uint64_t>>("seqs")}};
}

operator_request read_purge(std::string_view name) {
  auto dash = name.find('-');
  auto id = parse_hex<device_id>(name.substr(0, dash)); // Any id of 16 digits.
  if (!id || !*id)
    return std::nullopt;
  return admin::ask_erasure{
    id->value, dash == std::string_view::npos ? "" : read_sha256(name.substr(dash + 1))};
}

operator_request read_get(const std::vector<std::string>& path, wire::fields& in) {
  if (path.size() == 1 && path[0] == "reports")
    return admin::give_command{
      admin::every_shard{},
      list_cases{in.get<bool>("all"), in.get<uint32_t>("limit"), text_in(in, "tenant")}};
  if (path.size() == 1 && path[0] == "erasures")
    return admin::ask_erasure{};
  auto of = path.size() >= 2 && path[0] == "reports" ? parse_case(path[1]) : std::nullopt;
  if (of && path.size() == 2)
    return admin::give_command{of->conversation, show_case{of->seq}};
  if (of && path.size() == 4 && path[2] == "files")
    return admin::give_command{
      of->conversation, read_case_file{of->seq, read_sha256(path[3]), in.get<uint64_t>("offset")}};
  return std::nullopt;
}

operator_request read_post(const std::vector<std::string>& path, wire::fields& in, time_us now) {
  if (path.size() == 1 && path[0] == "erasures")
    return read_order_to_erase(in);
  if (path.size() != 3)
    return std::nullopt;
  if (path[0] == "users" && path[1].starts_with('@'))
    return read_account_order(path[1].substr(1), path[2], in);
  if (path[0] == "erasures" && path[2] == "purge")
    return read_purge(path[1]);
  auto of = path[0] == "reports" ? parse_case(path[1]) : std::nullopt;
  return of ? read_decision(*of, path[2], in, now) : std::nullopt;
}

/// Wraps a request for the node that `at` names, or for all.
admin::request_body at_nodes_in(wire::fields& in, admin::request_body what) {
  if (!in.has("at"))
    return what;
  admin::at_nodes result{{}, admin::encode(admin::request{1, what}), in.get<bool>("merged")};
  if (in.value("at") != "all")
    result.nodes.push_back({in.get<uint64_t>("at")});
  return result;
}

/// Returns the fields of the body and of the query together.
nlohmann::json arguments_of(const operator_call& x) {
  auto result = x.body.empty() ? nlohmann::json::object() : wire::parse_json(x.body);
  if (!result.is_object())
    throw wire::bad_json{"the body must be a JSON object"};
  for (auto& [name, value] : x.query.items()) {
    if (!result[name].is_null() && result[name] != value)
      throw wire::bad_json{"'" + name + "' is in the query and in the body; give it once"};
    result[name] = value;
  }
  return result;
}

/// Returns id:ID as the other forms of a user in a path: @NAME, or the internal id.
std::string user_for_path(const std::string& text, const admin::operator_names& names) {
  auto marked = text.substr(text.starts_with('@') ? 1 : 0);
  if (!marked.starts_with(app_id_mark) && !admin::is_marked_user(marked))
    return text;
  auto name = names.user(marked);
  return name.starts_with(app_id_mark) ? name.substr(app_id_mark.size()) : "@" + name;
}

/// Replaces an app's ids and keys wherever a call may name a user or a conversation.
void resolve_names(std::vector<std::string>& path, nlohmann::json& body,
                   const admin::operator_names& names) {
  if (path.size() > 1 && path[0] == "users")
    path[1] = user_for_path(path[1], names);
  if (path.size() > 1 && path[0] == "conversations")
    path[1] = names.conversation(path[1]);
  auto replace = [&body](const char* field, auto resolve) {
    if (auto at = body.find(field); at != body.end())
      for (auto& one : *at) // A text is a range of itself.
        if (one.is_string())
          one = resolve(one.template get<std::string>());
  };
  for (auto field : {"user", "users", "of"})
    replace(field, [&names](const std::string& text) { return names.user(text); });
  for (auto field : {"conversation", "rooms"})
    replace(field, [&names](const std::string& text) { return names.conversation(text); });
}

} // namespace

std::optional<admin::request_body> read_operator_call(const operator_call& x, time_us now,
                                                      const admin::operator_names& names) {
  auto body = arguments_of(x);
  std::vector<std::string> path;
  std::istringstream parts{x.path};
  for (std::string part; std::getline(parts, part, '/');)
    path.push_back(core::decode_percent(part).value_or(""));
  if (path.empty())
    return std::nullopt;
  auto tenant = path.front() == "webhooks" || path.front() == "audit-records"
                  ? body.value("tenant", nlohmann::json{})
                  : nullptr;
  resolve_names(path, body, names.within(tenant.is_string() ? tenant.get<std::string>() : ""));
  wire::json_asker nobody{};
  wire::json_context context{nobody};
  wire::fields in{body, context};
  auto result = path.front() == "webhooks" ? read_webhook_call(x.method, path, in, now)
                : x.method == "POST"       ? read_post(path, in, now)
                : x.method == "GET"        ? read_get(path, in)
                                           : std::nullopt;
  for (auto read : {read_cluster_call, read_people_call})
    if (!result)
      result = read(x.method, path, in, now);
  if (!result)
    return std::nullopt;
  if (auto given = std::get_if<admin::give_command>(&*result))
    given->reason = text_in(in, "reason");
  result = at_nodes_in(in, *std::move(result));
  in.end();
  return result;
}

std::string name_of_erasure(const admin::give_command& order) {
  auto file = std::get_if<erase_file>(&order.what);
  return in_hex(random_number() | 1) + (file != nullptr ? "-" + to_hex(file->hash) : "");
}

} // namespace parley
