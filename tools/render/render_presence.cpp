#include "tools/render/render.hpp"

namespace parley::chat {

std::optional<wire::visibility> parse_visibility(std::string_view text) {
  for (auto x : {wire::visibility::contacts, wire::visibility::everyone, wire::visibility::nobody})
    if (text == name_of(x))
      return x;
  return std::nullopt;
}

std::string to_text(const wire::presence& x) {
  auto result = printable(x.name) + "  " + std::string{name_of(x.state)};
  if (x.last_seen != 0)
    result += ", last seen " + to_time(x.last_seen);
  return result;
}

} // namespace parley::chat
