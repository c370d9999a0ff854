#include "actors/core/webhooks/question_text.hpp"

#include "schema/client/mentions.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/json/json.hpp"
#include "schema/json/text.hpp"
#include "schema/limits/messages.hpp"
#include "schema/limits/webhooks.hpp"

namespace parley::core {

std::vector<std::string_view> names_in(const question& asked, const origin& from,
                                       const wire::client_body& x) {
  auto whole = wire::with_mentioned(asked.what);
  auto result = whole.extra ? whole.extra->mentions : std::vector<std::string_view>{};
  if (auto message = std::get_if<wire::send>(&x))
    result.insert(result.begin(), message->user);
  else if (auto later = std::get_if<wire::schedule>(&x))
    result.insert(result.begin(), later->user);
  else if (auto request = std::get_if<wire::change_contact>(&x))
    result.insert(result.begin(), request->name);
  result.insert(result.begin(), from.name);
  return result;
}

std::string text_of(const question& asked, const origin& from, conversation_id in,
                    const wire::client_body& x, const nlohmann::json& extras, time_us now) {
  nlohmann::json data{
    {"about", asked.about}, {"sender", from.name}, {"sender_id", in_hex(from.user)}};
  data.update(extras);
  if (!from.tenant.empty())
    data["tenant"] = from.tenant;
  data.update(wire::to_json(wire::with_mentioned(asked.what)));
  if (asked.what.as_sealed() != nullptr)
    data["sealed"] = true;
  if (in)
    data["conversation"] = in_hex(in);
  auto add_client_id = [&](uint64_t counter) {
    data["client_id"] = {{"device", in_hex(from.sender())}, {"counter", std::to_string(counter)}};
  };
  auto add_message = [&](const auto& message) {
    add_client_id(message.counter);
    if (auto to = normalize_name(message.user))
      data["to"] = *to;
  };
  if (auto message = std::get_if<wire::send>(&x)) {
    add_message(*message);
  } else if (auto later = std::get_if<wire::schedule>(&x)) {
    add_message(*later);
  } else if (auto change = std::get_if<wire::revise>(&x)) {
    add_client_id(change->counter);
    data["target"] = change->what.target;
  } else if (auto request = std::get_if<wire::change_contact>(&x)) {
    data["to"] = normalize_name(request->name).value_or("");
  }
  nlohmann::json all{
    {"type", "before.send"}, {"timestamp", wire::to_timestamp(now)}, {"data", std::move(data)}};
  return all.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

hook_answer read_verdict(const http_result& x) {
  if (x.status != 200)
    return {verdict::none, x.in_words()};
  auto is_flat = [](int depth, auto, const auto&) { return depth <= 1; };
  auto said = nlohmann::json::parse(x.body, is_flat, false);
  if (!said.is_object() || !said["allow"].is_boolean())
    return {verdict::none, R"(the answer is not {"allow": true} or {"allow": false})"};
  auto& replacement = said["replace"];
  if (said["allow"].get<bool>() && replacement.is_null())
    return {verdict::allowed};
  if (said["allow"].get<bool>()) {
    auto text = replacement.is_string() ? replacement.get<std::string>() : "";
    if (!replacement.is_string() || text.size() > limits::text_bytes)
      return {verdict::none, "'replace' must be a string of at most "
                               + std::to_string(limits::text_bytes) + " bytes"};
    return {text.empty() ? verdict::refused : verdict::replaced, std::move(text)};
  }
  auto text = said["text"].is_string() ? said["text"].get<std::string>() : "";
  return {verdict::refused, std::string{cut_to(text, limits::refusal_bytes)}};
}

} // namespace parley::core
