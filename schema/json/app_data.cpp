#include "schema/json/app_data.hpp"

#include "schema/limits/apps.hpp"

#include <nlohmann/json.hpp>

namespace parley::wire {

bool is_app_data(std::string_view text) {
  using event = nlohmann::json::parse_event_t;
  auto is_too_deep = false;
  auto watch = [&is_too_deep](int depth, event what, const nlohmann::json&) {
    auto opens = what == event::object_start || what == event::array_start;
    is_too_deep = is_too_deep || (opens && static_cast<size_t>(depth) >= limits::data_nesting);
    return !is_too_deep;
  };
  // The parser would skip a byte-order mark and end at a NUL. Those of clients do not.
  return text.starts_with('{') && text.find('\0') == std::string_view::npos
         && nlohmann::json::parse(text, watch, false).is_object() && !is_too_deep;
}

std::optional<std::string> patch_data(std::string_view data, std::string_view patch, size_t most) {
  if (patch.empty())
    return std::string{data};
  auto result = nlohmann::json::parse(data, nullptr, false);
  result.merge_patch(nlohmann::json::parse(patch, nullptr, false));
  auto text = result.empty() ? std::string{} : result.dump();
  return text.size() <= most ? std::optional{std::move(text)} : std::nullopt;
}

} // namespace parley::wire
