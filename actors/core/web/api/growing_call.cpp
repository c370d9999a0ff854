#include "actors/core/web/api/growing_call.hpp"

#include "actors/core/web/http_call.hpp"
#include "schema/identity.hpp"
#include "schema/limits/messages.hpp"

#include <algorithm>
#include <memory>
#include <optional>

namespace parley::core {

namespace {

struct growing_body {
  std::string text{};     ///< All that has arrived. A new leader needs it again.
  size_t checked = 0;     ///< How much of it is known to be whole characters.
  size_t held = 0;        ///< How much of it the room has.
  bool has_ended = false; ///< A message with this Idempotency-Key is stored already.
};

using growing_ptr = std::shared_ptr<growing_body>;

/// Returns the text without a last character that may be unfinished, or nothing if it is no UTF-8.
std::optional<std::string_view> whole_characters(std::string_view text) {
  constexpr size_t longest_rest = 3;
  for (size_t rest = 0; rest <= std::min(longest_rest, text.size()); ++rest)
    if (auto whole = text.substr(0, text.size() - rest); is_utf8(whole))
      return whole;
  return std::nullopt;
}

nlohmann::json step_of_grow(http_call& x, std::string_view step) {
  return {{"to", x.arguments()["to"]}, {"counter", std::to_string(x.by().counter)}, {"step", step}};
}

nlohmann::json step_with_text(http_call& x, std::string_view step, std::string_view text) {
  auto result = x.arguments();
  result.update(step_of_grow(x, step));
  result["text"] = text;
  return result;
}

/// The room stores what it has as interrupted.
void interrupt_growing(http_call& x, ec code, const std::string& why) {
  x.try_to("grow", step_of_grow(x, "interrupt"),
           [&x, code, why](const wire::server_body&) { x.refuse(code, why); });
}

void await_chunk(http_call& x, const growing_ptr& body);

/// A piece that is refused for a moment goes again with the next chunk.
void send_piece(http_call& x, const growing_ptr& body, size_t end) {
  if (body->has_ended || body->held >= end)
    return await_chunk(x, body);
  auto piece = step_with_text(x, "piece", body->text.substr(body->held, end - body->held));
  piece["offset"] = body->held;
  x.try_to("grow", piece, [&x, body, end](const wire::server_body& said) {
    auto refused = std::get_if<wire::error>(&said);
    if (refused == nullptr) {
      body->held = std::get<wire::grown>(said).held;
      return send_piece(x, body, end);
    }
    if (refused->stopped)
      return x.refuse(*refused);
    body->has_ended = refused->code == ec::conflict; // The end tells whether this is a repeat.
    if (body->has_ended || refused->retryable)
      await_chunk(x, body);
    else
      x.refuse(*refused);
  });
}

void await_chunk(http_call& x, const growing_ptr& body) {
  x.next_part([&x, body](const body_part& part) {
    body->text += part.bytes;
    auto rest = std::string_view{body->text}.substr(body->checked);
    auto whole = whole_characters(rest);
    body->checked += whole.value_or("").size();
    if (body->text.size() > limits::text_bytes)
      interrupt_growing(x, ec::too_large,
                        "at most " + std::to_string(limits::text_bytes) + " bytes in a text");
    else if (!whole || (part.last && *whole != rest))
      interrupt_growing(x, ec::bad_text, "the body must be UTF-8");
    else if (!part.last)
      send_piece(x, body, body->checked);
    else
      x.try_to("grow", step_with_text(x, "end", body->text),
               [&x](const wire::server_body& said) { x.reply(said); });
  });
}

} // namespace

void grow_message(http_call& x) {
  await_chunk(x, std::make_shared<growing_body>());
}

} // namespace parley::core
