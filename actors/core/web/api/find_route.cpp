#include "actors/core/web/api/route_handlers.hpp"
#include "actors/core/web/api/routes.hpp"
#include "actors/core/web/url.hpp"
#include "schema/app_ids.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/limits/files.hpp"
#include "schema/limits/http.hpp"

#include <algorithm>
#include <optional>
#include <utility>

namespace parley::core {

namespace {

/// The names of assets change with each release, so the table of routes does not list them.
constexpr route chat_asset{.method = "GET",
                           .path = "/assets/",
                           .name = "getChatAsset",
                           .does = "Gets a module of the web chat or of its element",
                           .handle = show_chat,
                           .who = caller::anyone};

/// Returns what the parameter must be if `part` cannot stand for it, and an empty text otherwise.
std::string_view misfit(std::string_view parameter, std::string_view part) {
  auto unless = [](bool fits, std::string_view right) { return fits ? "" : right; };
  auto is_user =
    part.starts_with(app_id_mark) || (part.starts_with('@') && normalize_name(part.substr(1)));
  auto is_id = part.starts_with(room_key_mark) || parse_hex<conversation_id>(part).has_value();
  if (parameter == "name" || parameter == "member")
    return unless(is_user, "@ and a name of a-z 0-9 . _ -, as in @bob");
  if (parameter == "conversation")
    return unless(is_user || is_id,
                  "@ and a name, as in @bob, or 32 hexadecimal digits, or id: and "
                  "a user's app id, or key: and a room's key");
  if (parameter == "room")
    return unless(is_id, "32 hexadecimal digits, or key: and the app's key");
  if (parameter == "device" || parameter == "link" || parameter == "scheduled")
    return unless(parse_hex<device_id>(part).has_value(), "16 hexadecimal digits");
  if (parameter == "sha256")
    return unless(from_hex(part).value_or("").size() == limits::file_hash_bytes,
                  "64 hexadecimal digits");
  if (parameter == "seq" || parameter == "feed")
    return unless(part.find_first_not_of("0123456789") == std::string_view::npos,
                  parameter == "seq" ? "the number of a message" : "the id of a webhook");
  return {};
}

std::string_view take_part(std::string_view& path) {
  path.remove_prefix(1);
  auto end = std::min(path.find('/'), path.size());
  auto part = path.substr(0, end);
  path.remove_prefix(end);
  return part;
}

/// Most routes differ from a path within their first letters.
bool has_same_fixed_parts(std::string_view pattern, std::string_view path) {
  auto wanted = pattern.begin();
  auto given = path.begin();
  while (wanted != pattern.end() && given != path.end())
    if (*wanted == '{' && *given != '/') {
      wanted = std::find(wanted, pattern.end(), '/');
      given = std::find(given, path.end(), '/');
    } else if (*wanted++ != *given++) {
      return false;
    }
  return wanted == pattern.end() && given == path.end();
}

/// Returns the parameters of `path`, or the mistake in one. Returns nothing if the fixed parts
/// differ.
std::optional<destination> match(const route& way, std::string_view path) {
  if (!has_same_fixed_parts(way.path, path))
    return std::nullopt;
  destination result{&way, {}};
  for (auto pattern = way.path; !pattern.empty();) {
    auto wanted = take_part(pattern);
    auto part = take_part(path);
    if (!wanted.starts_with('{'))
      continue;
    std::string parameter{wanted.substr(1, wanted.size() - 2)};
    auto value = decode_percent(part);
    auto right = value ? misfit(parameter, *value) : "percent-encoded";
    auto is_renamed = !way.last.empty() && pattern.find('{') == std::string_view::npos;
    if (right.empty())
      result.parameters[is_renamed ? std::string{way.last} : parameter] = *std::move(value);
    else if (result.mistake.empty())
      result.mistake = std::string{wanted} + " in " + std::string{way.path} + " must be "
                       + std::string{right} + ", not "
                       + std::string{part.substr(0, limits::quoted_value_bytes)};
  }
  return result;
}

} // namespace

std::vector<route_field> fields_in(std::string_view list) {
  std::vector<route_field> result;
  while (!list.empty()) {
    auto end = std::min(list.find(' '), list.size());
    auto name = list.substr(0, end);
    auto optional = name.ends_with('?');
    name.remove_suffix(optional ? 1 : 0);
    result.push_back({std::string{name}, optional});
    list.remove_prefix(std::min(end + 1, list.size()));
  }
  return result;
}

bool is_chat_asset(std::string_view path) noexcept {
  return path == "/parley-chat-1.js" || path.starts_with("/assets/");
}

destination find_route(std::string_view method, std::string_view path) {
  destination result;
  if (is_chat_asset(path)) {
    result.way = method == "GET" || method == "HEAD" ? &chat_asset : nullptr;
    result.methods = chat_asset.method;
    return result;
  }
  for (auto& x : all_routes()) {
    auto found = match(x, path);
    if (!found)
      continue;
    auto same_method = x.method == method || (x.method == "GET" && method == "HEAD");
    if (!found->mistake.empty())
      result.mistake = same_method || result.mistake.empty() ? found->mistake : result.mistake;
    else if (same_method)
      return *std::move(found);
    else
      result.methods.append(result.methods.empty() ? "" : ", ").append(x.method);
  }
  return result;
}

} // namespace parley::core
