#include "tools/render/render.hpp"

#include "schema/id_text.hpp"

#include <algorithm>

namespace parley::chat {

std::string to_text(device_id id) {
  return in_hex(id);
}

std::optional<device_id> parse_device(std::string_view text) {
  return parse_hex<device_id>(text);
}

std::optional<wire::device_kind> parse_device_kind(std::string_view text) {
  auto& names = wire::device_kind_names;
  auto at = std::find(names.begin(), names.end(), text);
  if (at == names.end())
    return std::nullopt;
  return static_cast<wire::device_kind>(at - names.begin());
}

std::string to_text(const wire::device& x) {
  auto result = to_text(x.id) + "  " + std::string{name_of(x.kind)};
  if (!x.label.empty())
    result += "  " + printable(x.label);
  if (!x.address.empty())
    result += "  from " + printable(x.address);
  result += x.online ? "  online" : "  last used " + to_time(x.last_used);
  if (x.current)
    result += ", this one";
  if (x.expires != 0 && !x.online)
    result += ", until " + to_time(x.expires);
  return result;
}

} // namespace parley::chat
