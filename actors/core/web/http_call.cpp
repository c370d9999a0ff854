#include "actors/core/web/http_call.hpp"

#include "actors/core/web/compression.hpp"
#include "actors/core/web/credentials.hpp"
#include "actors/core/web/http_status.hpp"
#include "actors/core/web/json_input.hpp"
#include "actors/core/web/url.hpp"
#include "schema/app_ids.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/json/fields.hpp"
#include "schema/json/json.hpp"
#include "schema/limits/apps.hpp"
#include "schema/limits/http.hpp"
#include "schema/limits/policy.hpp"

#include <algorithm>
#include <cstring>
#include <utility>

namespace parley::core {

namespace {

/// The number that stands for an Idempotency-Key. Members of a conversation see it, so it tells
/// nothing of the key.
uint64_t name_of_key(std::string_view secret, std::string_view key) {
  uint64_t result = 0;
  std::memcpy(&result, derive_secret(secret, key).data(), sizeof result);
  return result | 1; // Never 0.
}

} // namespace

http_call::http_call(const http_request& x, destination to, inner_client& node,
                     const web_rules& rules, std::string session)
    : asked_(x), to_(std::move(to)), node_(node), rules_(rules), session_(std::move(session)) {
  // nop
}

void http_call::begin() {
  if (auto wrong = unsupported_body(); !wrong.empty())
    return refuse(415, wire::make_error(ec::malformed, wrong), nullptr);
  try {
    read_arguments();
  } catch (const wire::bad_json& wrong) {
    return refuse(ec::malformed, wrong.what());
  }
  auto secret = rules_.request_key();
  if (!secret && (way().who == caller::user || way().takes_idempotency_key()))
    return refuse(ec::retry, "this node has not joined its cluster yet");
  name_request(secret.value_or(""));
  if (way().who == caller::user)
    log_in([this] { handle(); });
  else
    handle();
}

/// Returns why the body would be misread, or an empty text.
std::string http_call::unsupported_body() const {
  auto is_file = way().body == "*";
  if (!is_file && asked_.body.empty())
    return {};
  auto encoding = asked_.field("content-encoding").value_or("");
  if (!encoding.empty() && !equal_words(encoding, "identity"))
    return "the body must be sent uncompressed, not with Content-Encoding: "
           + std::string{encoding};
  auto type = media_type(asked_.field("content-type").value_or(""));
  auto is_plain = type.empty() || type == "text/plain" || type == "application/octet-stream";
  if (way().body_is_text && !is_plain)
    return "Content-Type must be text/plain, not '" + type + "'";
  if (is_file && type == "multipart/form-data")
    return "the body must be the bytes of the file, not a form (multipart/form-data): use curl -T "
           "FILE, or fetch() with the file as its body";
  if (!is_file && type != "application/json")
    return "Content-Type must be application/json, not '" + type + "'";
  return {};
}

void http_call::read_arguments() {
  std::string_view target = asked_.target;
  if (auto mark = target.find('?'); mark != std::string_view::npos)
    arguments_ = read_query(target.substr(mark + 1));
  if (arguments_.contains("names")) { // Each of them may be an app's id.
    wire::json_context context{by_};
    arguments_["names"] =
      wire::fields{arguments_, context}.get<std::vector<std::string_view>>("names");
  }
  auto ordinary = parse_ordinary_json(asked_.body.empty() ? std::string_view{"{}"} : asked_.body);
  auto body = ordinary != nullptr ? ordinary->tree() : wire::parse_json(asked_.body);
  if (!body.is_object())
    wire::refuse_value("body", "a JSON object", body);
  for (auto& [name, value] : body.items())
    if (!value.is_null())
      arguments_[name] = std::move(value);
  arguments_.update(to_.parameters);
  if (!way().also.empty())
    arguments_.update(nlohmann::json::parse(way().also));
}

uint64_t http_call::take_number(const std::string& name) {
  wire::json_context context{by_};
  wire::fields in{arguments_, context};
  auto result = in.is_blank(name) ? 0 : in.get<uint64_t>(name);
  arguments_.erase(name);
  return result;
}

std::string http_call::take_text(const std::string& name) {
  wire::json_context context{by_};
  std::string result{wire::fields{arguments_, context}.get<std::string_view>(name)};
  arguments_.erase(name);
  return result;
}

void http_call::name_request(std::string_view secret) {
  auto key = asked_.field("idempotency-key").value_or("");
  if (key.size() > 1 && key.starts_with('"') && key.ends_with('"'))
    key = key.substr(1, key.size() - 2);
  auto drawn = key.empty() ? to_hex(make_token()).substr(0, 32) : std::string{key};
  auto tenant = asked_.field("parley-tenant").value_or(""); // Each tenant has keys of its own.
  by_.counter = name_of_key(secret, tenant.empty() ? drawn : std::string{tenant} + "\n" + drawn);
  if (way().takes_idempotency_key())
    add_field("Idempotency-Key", std::move(drawn));
}

void http_call::log_in(std::function<void()> then) {
  auto who = credentials_of(asked_);
  if (!who)
    return refuse(
      ec::login_first,
      "authentication is required: send Authorization: Bearer NAME~TOKEN; POST /v1/sessions returns a token for a password or a JWT");
  user_ = *normalize_name(who->name);
  wire::quiet_login login{{who->name, {}, who->token, {}}};
  auto named = asked_.field("parley-tenant");
  auto tenant = decode_percent(named.value_or(""));
  if (!tenant || (named && tenant->empty()))
    return refuse(ec::malformed, "Parley-Tenant must be the name of a tenant, percent-encoded");
  login.tenant = *tenant;
  try_to(login, [this, then = std::move(then)](const wire::server_body& x) {
    auto let_in = std::get_if<wire::session>(&x);
    if (let_in == nullptr)
      return reply(x);
    by_.self = let_in->user;
    device_ = let_in->device;
    links_ = {user_, *let_in};
    names_.find_in(arguments_);
    names_.add(asked_.field("parley-as").value_or(""));
    resolve_names([this, then] { resolve_outsider([this, then] { act_as_asked(then); }); });
  });
}

/// Replaces an app's ids and keys in the arguments. The session answers these requests itself.
void http_call::resolve_names(const std::function<void()>& then) {
  auto most = limits::app_names_per_request + (way().puts_room() ? limits::roster_members : 0);
  if (names_.size() > most)
    return refuse(ec::too_large,
                  "a request can have at most " + std::to_string(most) + " ids and keys");
  auto text = names_.next_unknown();
  if (!text) {
    if (names_.size() != 0)
      names_.replace_in(arguments_);
    return then();
  }
  try_to(wire::resolve{*text}, [this, text = *text, then](const wire::server_body& x) {
    auto refused = std::get_if<wire::error>(&x);
    if (refused != nullptr && refused->code == ec::unknown_conversation && way().may_exist)
      return refuse(ec::forbidden, "only backends create rooms by key; use an API key");
    if (refused != nullptr)
      return refuse(*refused);
    names_.learn(text, std::get<wire::resolved>(x));
    resolve_names(then);
  });
}

void http_call::act_as_asked(const std::function<void()>& then) {
  auto other = asked_.field("parley-as");
  if (!other)
    return then();
  auto name = names_.meaning_of(*other);
  try_to(wire::act_for{name}, [this, then](const wire::server_body& x) {
    auto acts = std::get_if<wire::session>(&x);
    if (acts == nullptr)
      return reply(x);
    by_.self = acts->user;
    links_ = {};
    then();
  });
}

nlohmann::json http_call::path_parameters() const {
  auto result = to_.parameters;
  names_.replace_in(result);
  return result;
}

std::string http_call::marked_parameter(const std::string& name, std::string_view mark) const {
  auto text = to_.parameters.value(name, "");
  return text.starts_with(mark) ? text.substr(mark.size()) : "";
}

void http_call::handle() {
  try {
    way().handle(*this);
  } catch (const wire::bad_json& wrong) {
    refuse(ec::malformed, wrong.what());
  } catch (const nlohmann::json::exception&) {
    refuse(ec::malformed, "a field has the wrong type");
  }
}

// -- asking -----------------------------------------------------------------------------------

void http_call::try_to(wire::client_body body, heard then) {
  node_.ask(std::move(body), std::move(then));
}

void http_call::try_to(std::string_view member, const nlohmann::json& fields, heard then) {
  try {
    node_.ask(member, fields, by_, std::move(then));
  } catch (const wire::bad_json& wrong) {
    refuse(ec::malformed, wrong.what());
  }
}

void http_call::ask(std::string_view member, const nlohmann::json& fields, heard then) {
  try_to(member, fields, [this, then = std::move(then)](const wire::server_body& x) {
    auto refused = std::get_if<wire::error>(&x);
    if (refused != nullptr && refused->code != ec::unchanged)
      refuse(*refused);
    else
      then(x);
  });
}

void http_call::give_up(ec why) {
  if (answered_ && body_left_ != 0)
    break_off();
  else if (!answered_ && !answer_)
    refuse(why);
}

conversation_id http_call::conversation() const {
  std::string_view text = arguments_.at("conversation").get_ref<const std::string&>();
  if (text.starts_with('@'))
    return direct_conversation(by_.self, user_of(*normalize_name(text.substr(1))));
  return parse_hex<conversation_id>(text).value_or(conversation_id{});
}

// -- answering --------------------------------------------------------------------------------

void http_call::compress_if_page(const wire::server_body& shown) {
  compresses_ = rules_.compresses && may_be_compressed(shown) && asked_.accepts_gzip();
}

void http_call::reply(const wire::server_body& x) {
  if (auto refused = std::get_if<wire::error>(&x)) {
    if (refused->code != ec::unchanged)
      return refuse(*refused);
    return way().method == "PATCH" ? reply(200, nlohmann::json::object()) : reply(204);
  }
  auto status = way().status;
  auto sent = std::get_if<wire::sent>(&x);
  auto changed = std::get_if<wire::change>(&x);
  if ((sent != nullptr && sent->repeated) || (changed != nullptr && changed->repeated))
    add_field("Idempotent-Replayed", "true");
  if (changed != nullptr && (changed->pending || changed->asked))
    status = 202;
  if (std::holds_alternative<wire::done>(x) && status == 200)
    status = 204;
  reply_as(status, x);
}

/// A repeat gets the first answer, so it does not say `repeated`.
void http_call::reply_as(unsigned status, const wire::server_body& x) {
  compress_if_page(x);
  auto out = writer("repeated");
  out.object([&] { wire::write_members(out, x); });
  reply_json(status, std::move(out));
}

void http_call::reply(unsigned status, const nlohmann::json& value) {
  auto out = writer();
  if (!value.is_null())
    out.tree(value);
  reply_json(status, std::move(out));
}

void http_call::reply_json(unsigned status, wire::json_writer&& body) {
  http_answer answer{status, std::move(fields_)};
  if (auto text = std::move(body).take(); status != 204 && !text.empty()) {
    answer.fields.emplace_back("Content-Type", "application/json");
    answer.body = std::move(text) + "\n";
  }
  if (auto packed = compresses_ ? gzip_body(answer.body) : std::nullopt) {
    answer.fields.emplace_back("Content-Encoding", "gzip");
    answer.body = *std::move(packed);
  }
  reply(std::move(answer));
}

void http_call::reply(http_answer x) {
  x.fields.emplace_back("Parley-Request", session_ + "/" + std::to_string(node_.number()));
  answer_ = std::move(x);
}

void http_call::reply(http_answer head, std::function<void()> more) {
  if (asked_.method != "HEAD") {
    body_left_ = head.length.value_or(0);
    more_ = std::move(more);
  }
  reply(std::move(head));
}

std::optional<http_answer> http_call::take_answer() {
  answered_ |= answer_.has_value();
  return std::exchange(answer_, std::nullopt);
}

void http_call::add_body(std::string_view part) {
  body_ += part;
}

/// One part is asked for after the other, as long as the client reads them.
void http_call::write_body(std::vector<char>& out) {
  if (!answered_ || body_left_ == 0)
    return;
  if (!body_.empty()) {
    out.insert(out.end(), body_.begin(), body_.end());
    body_left_ -= std::min<uint64_t>(body_left_, body_.size());
    body_.clear();
    asks_more_ = false;
  }
  if (body_left_ != 0 && !asks_more_ && out.size() < limits::web_unread_bytes) {
    asks_more_ = true;
    more_();
  }
}

void http_call::go_on_later() {
  if (auto then = std::exchange(later_, nullptr))
    then();
}

void http_call::refuse(ec code, std::string_view text) {
  refuse(wire::make_error(code, text));
}

void http_call::refuse(const wire::error& why, const nlohmann::json& more) {
  refuse(http_status_of(why.code), why, more);
}

/// Who is not in a conversation does not learn whether there is one. A `not_member` with a text of
/// its own is about another user.
void http_call::refuse(unsigned status, const wire::error& why, const nlohmann::json& more) {
  auto code = why.code == ec::not_member ? ec::unknown_conversation : why.code;
  refusal_ = code;
  std::string_view text = why.text == text_of(why.code) ? text_of(code) : why.text;
  if (code == ec::retry && text == text_of(code) && way().takes_idempotency_key())
    text = "outcome unknown: retry with the same Idempotency-Key";
  nlohmann::ordered_json body{{"type", "urn:parley:error:" + std::string{name_of(code)}},
                              {"title", names_.as_written(text)},
                              {"status", status},
                              {"code", name_of(code)},
                              {"retryable", why.retryable},
                              {"request", session_ + "/" + std::to_string(node_.number())}};
  if (why.stopped)
    body["stopped"] = true;
  if (more.is_object())
    body.update(more);
  http_answer answer{status, std::move(fields_)};
  answer.fields.emplace_back("Content-Type", "application/problem+json");
  if (status == 401)
    answer.fields.emplace_back("WWW-Authenticate", R"(Bearer realm="parley")");
  if (why.retryable)
    answer.fields.emplace_back("Retry-After", std::to_string((why.retry_after_ms + 999) / 1000));
  answer.body = body.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
  reply(std::move(answer));
}

} // namespace parley::core
