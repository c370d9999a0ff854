#include "tools/render/render.hpp"

#include "schema/id_text.hpp"

#include <chrono>
#include <cstdio>
#include <ctime>

namespace parley::chat {

time_us now() {
  auto time = std::chrono::system_clock::now().time_since_epoch();
  return std::chrono::duration_cast<std::chrono::microseconds>(time).count();
}

std::string to_text(conversation_id id) {
  return in_hex(id);
}

std::optional<conversation_id> parse_id(std::string_view text) {
  return parse_hex<conversation_id>(text);
}

std::string to_time(time_us time) {
  auto then = static_cast<std::time_t>(time / 1'000'000);
  auto now = std::time(nullptr);
  std::tm then_parts{};
  std::tm now_parts{};
  localtime_r(&then, &then_parts);
  localtime_r(&now, &now_parts);
  auto today = then_parts.tm_year == now_parts.tm_year && then_parts.tm_yday == now_parts.tm_yday;
  char words[32];
  std::strftime(words, sizeof words, today ? "%H:%M:%S" : "%Y-%m-%d %H:%M", &then_parts);
  return words;
}

} // namespace parley::chat
