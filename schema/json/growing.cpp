#include "schema/json/growing.hpp"

#include "schema/id_text.hpp"

#include <algorithm>
#include <array>
#include <string>

namespace parley::wire {

namespace {

constexpr std::array<std::string_view, 3> grow_steps{"piece", "end", "interrupt"};

} // namespace

client_body read_grow(fields& in) {
  grow result;
  if (auto to = in.need<std::string_view>("to"); to.starts_with('@'))
    result.user = to.substr(1);
  else
    result.conversation = in.need<conversation_id>("to");
  result.counter = in.need<uint64_t>("counter");
  auto step = std::ranges::find(grow_steps, in.get<std::string_view>("step", grow_steps[0]));
  if (step == grow_steps.end())
    in.refuse("step", "piece, end or interrupt");
  result.step = static_cast<grow_step>(step - grow_steps.begin());
  result.offset = in.get<uint32_t>("offset");
  if (result.step != grow_step::interrupt)
    result.content = read_content(in);
  return result;
}

named_json growing_json(const grow& x) {
  nlohmann::json result{{"to", x.user.empty() ? in_hex(x.conversation) : "@" + std::string{x.user}},
                        {"counter", std::to_string(x.counter)},
                        {"step", grow_steps.at(static_cast<size_t>(x.step))},
                        {"offset", x.offset}};
  if (x.step != grow_step::interrupt)
    add_content(result, x.content);
  return {"grow", std::move(result)};
}

client_body read_growing_request(fields& in) {
  return read_growing{in.need<conversation_id>("conversation"), in.need<user_id>("sender_id"),
                      in.need<uint64_t>("counter")};
}

named_json growing_json(const read_growing& x) {
  return {"growing",
          {{"conversation", in_hex(x.conversation)},
           {"sender_id", in_hex(x.sender)},
           {"counter", std::to_string(x.counter)}}};
}

piece read_piece(fields& in) {
  return {in.need<conversation_id>("conversation"),
          in.need<user_id>("sender_id"),
          in.get<std::string_view>("sender"),
          in.need<uint64_t>("counter"),
          in.get<uint32_t>("offset"),
          in.get<std::string_view>("text"),
          in.get<seq_t>("reply_to"),
          in.get<bool>("over")};
}

nlohmann::json to_json(const piece& x) {
  nlohmann::json result{{"conversation", in_hex(x.conversation)},
                        {"sender", x.sender_name},
                        {"sender_id", in_hex(x.sender)},
                        {"counter", std::to_string(x.counter)},
                        {"offset", x.offset},
                        {"text", x.text}};
  if (x.reply_to != 0)
    result["reply_to"] = x.reply_to;
  if (x.over)
    result["over"] = true;
  return result;
}

} // namespace parley::wire
