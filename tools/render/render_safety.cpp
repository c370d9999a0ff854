#include "tools/render/render.hpp"

// The log of a room, privacy, and waits.

namespace parley::chat {

std::string to_log_line(const wire::message& x) {
  return to_time(x.time) + " " + printable(x.sender_name) + ": " + to_text(x);
}

std::string to_text(const wire::privacy& x) {
  return "write " + std::string{name_of(x.write)} + ", add " + std::string{name_of(x.add)}
         + ", mention " + std::string{name_of(x.mention)} + ", receipts "
         + (x.receipts ? "on" : "off");
}

std::string to_text(const wire::error& x) {
  auto seconds = (uint64_t{x.retry_after_ms} + 999) / 1000;
  if (x.code != ec::too_fast || seconds <= 1)
    return printable(x.text);
  const uint64_t unit = seconds > 7200 ? 3600 : seconds > 60 ? 60 : 1;
  return printable(x.text) + "; the wait is " + to_duration((seconds + unit / 2) / unit * unit);
}

} // namespace parley::chat
