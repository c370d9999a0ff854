#include "actors/core/web/url.hpp"

#include "schema/json/fields.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

namespace parley::core {

namespace {

/// Returns the names of a list whose commas and colons were not all encoded. An encoded comma is
/// then a part of an app's id. The value is known to decode.
nlohmann::json names_between_commas(std::string_view value) {
  auto result = nlohmann::json::array();
  while (!value.empty()) {
    auto end = std::min(value.find(','), value.size());
    result.push_back(decode_percent(value.substr(0, end)).value_or(""));
    value.remove_prefix(std::min(end + 1, value.size()));
  }
  return result;
}

/// A tag may have a comma, so a list of tags may also be written in JSON.
nlohmann::json array_of_texts(std::string_view x) {
  auto result =
    x.starts_with(R"([")") ? nlohmann::json::parse(x, nullptr, false) : nlohmann::json{};
  return result.is_array() && std::ranges::all_of(result, [](auto& y) { return y.is_string(); })
           ? result
           : nlohmann::json{};
}

} // namespace

std::optional<std::string> decode_percent(std::string_view text) {
  std::string result;
  for (size_t i = 0; i < text.size(); ++i) {
    if (text[i] != '%') {
      result.push_back(text[i]);
      continue;
    }
    uint8_t byte = 0;
    auto digits = text.substr(i + 1, 2);
    auto [end, wrong] = std::from_chars(digits.begin(), digits.end(), byte, 16);
    if (digits.size() != 2 || wrong != std::errc{} || end != digits.end())
      return std::nullopt;
    result.push_back(static_cast<char>(byte));
    i += digits.size();
  }
  return result;
}

nlohmann::json read_query(std::string_view query) {
  auto result = nlohmann::json::object();
  while (!query.empty()) {
    auto end = std::min(query.find('&'), query.size());
    std::string part{query.substr(0, end)};
    query.remove_prefix(std::min(end + 1, query.size()));
    if (part.empty())
      continue;
    auto equals = std::min(part.find('='), part.size());
    // Forms write + for a blank. But a reaction begins and ends with no blank, and +1 is common.
    auto is_reaction = part.starts_with("reaction=");
    auto first = is_reaction ? part.find_first_not_of('+', equals + 1) : 0;
    auto last = is_reaction ? part.find_last_not_of('+') : part.size();
    for (auto i = first; i < last; ++i)
      part[i] = part[i] == '+' ? ' ' : part[i];
    auto name = decode_percent(std::string_view{part}.substr(0, equals));
    auto written = std::string_view{part}.substr(std::min(equals + 1, part.size()));
    auto value = decode_percent(written);
    if (!name || !value)
      wire::refuse_value("query", "percent-encoded, with %25 for %", part);
    if (result.contains(*name))
      throw wire::bad_json{"'" + *name
                           + "' appears twice in the query; send a list as one comma-separated "
                             "value"};
    if (auto list = *name == "tags" ? array_of_texts(*value) : nlohmann::json{}; list.is_array())
      result[*name] = std::move(list);
    else if (*name == "names" && written.find_first_of(",:") != std::string_view::npos)
      result[*name] = names_between_commas(written);
    else
      result[*name] = *std::move(value);
  }
  return result;
}

} // namespace parley::core
