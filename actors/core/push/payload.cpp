#include "actors/core/push/payload.hpp"

#include "schema/id_text.hpp"
#include "schema/limits/push.hpp"
#include "schema/limits/retries.hpp"

#include <algorithm>
#include <array>

namespace parley::core::payload {

namespace {

using nlohmann::json;

/// By push_kind. DO NOT CHANGE: apps read them.
constexpr std::array push_kind_names{"withdrawal", "message", "mention", "ring",
                                     "deleted",    "badge",   "test"};
static_assert(push_kind_names.size() == static_cast<size_t>(push_kind::test) + 1);

/// Ends between two characters.
std::string_view cut_to(std::string_view x, size_t bytes) {
  if (x.size() <= bytes)
    return x;
  while (bytes != 0 && (static_cast<unsigned char>(x[bytes]) & 0xc0) == 0x80)
    --bytes;
  return x.substr(0, bytes);
}

const char* interruption_level_of(const push_job& x) {
  if (!x.sounds)
    return "passive";
  return x.kind == push_kind::mention || x.kind == push_kind::ring ? "time-sensitive" : "active";
}

/// Apple keeps only the last notification for an offline phone. One that shows nothing must not
/// take the place of one that does.
bool must_not_be_stored(const push_job& x) {
  return !is_shown(x) && (x.others_remain || (x.kind == push_kind::badge && x.badge != 0));
}

} // namespace

bool is_shown(const push_job& x) noexcept {
  return x.kind != push_kind::withdrawal && x.kind != push_kind::badge;
}

std::string conversation_of(const push_job& x) {
  return x.conversation ? in_hex(x.conversation) : "";
}

json facts_of(const push_job& x, time_us now) {
  json result;
  result["user"] = x.user_name;
  result["conversation"] = conversation_of(x);
  result["seq"] = x.seq;
  result["kind"] = push_kind_names.at(static_cast<size_t>(x.kind));
  result["badge"] = x.badge;
  result["sent"] = now;
  return result;
}

json facts_of(const push_job& x, time_us now, words said) {
  auto result = facts_of(x, now);
  result["title"] = said.title;
  result["text"] = said.text;
  result["silent"] = !x.sounds;
  return result;
}

std::string text_of(const json& x) {
  return x.dump(-1, ' ', false, json::error_handler_t::replace);
}

std::string fitted(const push_job& x, const std::function<json(words)>& make) {
  for (auto bytes = limits::push_text_bytes;; bytes /= 2) {
    auto result = text_of(make({cut_to(x.title, bytes), cut_to(x.text, bytes)}));
    if (result.size() <= limits::push_payload_bytes)
      return result;
    if (bytes == 0)
      return {};
  }
}

int64_t time_to_live(const push_job& x, time_us now) noexcept {
  return std::min(in_seconds(x.expires - now), std::chrono::seconds{limits::push_life}.count());
}

for_apple apple_parts(const push_job& x, time_us now, words said) {
  for_apple result;
  result.payload["body"] = facts_of(x, now);
  auto& aps = result.payload["aps"];
  auto& headers = result.headers;
  auto alerts = is_shown(x);
  headers["apns-push-type"] = "alert";
  headers["apns-priority"] = alerts ? "10" : "5";
  headers["apns-expiration"] = std::to_string(must_not_be_stored(x) ? 0 : in_seconds(x.expires));
  if (x.conversation && x.kind != push_kind::badge)
    headers["apns-collapse-id"] = conversation_of(x);
  if (x.kind == push_kind::withdrawal)
    aps["content-available"] = 1;
  aps["badge"] = x.badge;
  if (!alerts)
    return result;
  aps["alert"]["title"] = said.title;
  aps["alert"]["body"] = said.text;
  aps["mutable-content"] = 1;
  aps["interruption-level"] = interruption_level_of(x);
  if (x.conversation)
    aps["thread-id"] = conversation_of(x);
  if (x.sounds)
    aps["sound"] = x.sound.empty() ? "default" : x.sound;
  return result;
}

const json& member(const json& x, const char* name) {
  static const json none;
  auto at = x.find(name);
  return at == x.end() ? none : *at;
}

std::string error_name(const json& x, std::string_view token) {
  constexpr size_t longest = 40;
  if (!x.is_string())
    return {};
  auto& name = x.get_ref<const std::string&>();
  auto is_name = name.size() <= longest && std::ranges::all_of(name, [](char c) {
                   return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
                 });
  return is_name && token.find(name) == std::string_view::npos ? name : "";
}

std::string explain(std::string_view name, uint16_t status, std::span<const advice> known) {
  auto number = "status " + std::to_string(status);
  if (name.empty())
    return number;
  auto at = std::ranges::find(known, name, &advice::first);
  return std::string{name}
         + (at == known.end() ? " (" + number + ")" : ": " + std::string{at->second});
}

push_verdict verdict_by_status(const push_answer& x, std::string reason) {
  using std::chrono::seconds;
  if (x.status / 100 == 2)
    return {};
  if (x.status != 429 && x.status < 500)
    return {push_outcome::refused, std::move(reason)};
  return {.outcome = push_outcome::later,
          .reason = std::move(reason),
          .retry_after = std::clamp<seconds>(x.retry_after, {}, limits::push_retry_after_max),
          .throttles = true};
}

push_protocol::prepared refusal(std::string reason) {
  return {.instead = {push_outcome::refused, std::move(reason)}};
}

} // namespace parley::core::payload
