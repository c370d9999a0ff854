#include "tools/render/render.hpp"

#include <array>
#include <cstdio>

namespace parley::chat {

std::string to_text(const wire::user_profile& x) {
  auto result = std::string{x.name};
  if (!x.shown.display_name.empty())
    result += "  " + printable(x.shown.display_name);
  if (!x.shown.avatar.empty())
    result += "  " + printable(x.shown.avatar);
  return x.service ? result + "  (service)" : result;
}

std::string to_text(const wire::online_day& x) {
  std::array<char, 32> words{};
  std::snprintf(words.data(), words.size(), "  %2u h %02u min %02u s", x.seconds / 3600,
                x.seconds / 60 % 60, x.seconds % 60);
  return wire::to_day(x.start) + words.data();
}

} // namespace parley::chat
