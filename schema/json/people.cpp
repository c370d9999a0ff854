#include "schema/json/json.hpp"

#include "schema/id_text.hpp"
#include "schema/json/words.hpp"

#include <array>
#include <ctime>

namespace parley::wire {

namespace {

constexpr time_us second = 1'000'000;

} // namespace

nlohmann::json end_of_mute(time_us x) {
  return x == for_ever ? nlohmann::json("forever") : nlohmann::json(x);
}

nlohmann::json to_json(const contact& x) {
  return {{"user_id", in_hex(x.user)}, {"name", x.name},         {"state", name_of(x.state)},
          {"since", x.since},          {"greeting", x.greeting}, {"remark", x.remark},
          {"blocked", x.blocked}};
}

nlohmann::json to_json(const device& x) {
  return {{"device", in_hex(x.id)}, {"kind", name_of(x.kind)},  {"label", x.label},
          {"created", x.created},   {"last_used", x.last_used}, {"expires", x.expires},
          {"online", x.online},     {"current", x.current},     {"address", x.address}};
}

nlohmann::json to_json(const presence& x) {
  return {{"user_id", in_hex(x.user)},
          {"name", x.name},
          {"state", name_of(x.state)},
          {"last_seen", x.last_seen}};
}

nlohmann::json to_json(const user_profile& x) {
  return {{"user_id", in_hex(x.user)},
          {"name", x.name},
          {"display_name", x.shown.display_name},
          {"avatar", x.shown.avatar},
          {"service", x.service}};
}

std::string to_day(time_us start) {
  auto then = static_cast<std::time_t>(start / second);
  std::tm parts{};
  gmtime_r(&then, &parts);
  std::array<char, 16> words{};
  std::strftime(words.data(), words.size(), "%Y-%m-%d", &parts);
  return words.data();
}

nlohmann::json to_json(const online_session& x) {
  return {{"device", in_hex(x.device)},
          {"start", x.start},
          {"end", x.end},
          {"seconds", (x.end - x.start) / second},
          {"online", x.online}};
}

nlohmann::json to_json(const online_day& x) {
  return {{"day", to_day(x.start)}, {"seconds", x.seconds}};
}

nlohmann::json to_json(const member& x) {
  nlohmann::json result{
    {"user_id", in_hex(x.user)}, {"name", x.name}, {"role", name_of(x.role)},
    {"delivered", x.delivered},  {"read", x.read}, {"muted_until", end_of_mute(x.muted_until)}};
  if (x.since != 0)
    result["since"] = x.since;
  if (x.until != 0)
    result["until"] = x.until;
  if (!x.reason.empty())
    result["reason"] = x.reason;
  return result;
}

nlohmann::json to_json(const notice& x) {
  return {{"time", x.at.time},
          {"user", x.name},
          {"user_id", in_hex(x.at.user)},
          {"conversation", in_hex(x.at.conversation)},
          {"kind", name_of(x.kind)},
          {"title", x.title},
          {"sender", x.sender},
          {"seq", x.at.seq},
          {"unread", x.unread},
          {"mentions", x.mentions},
          {"mentioned", x.mentioned}};
}

} // namespace parley::wire
