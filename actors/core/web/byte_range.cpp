#include "actors/core/web/byte_range.hpp"

#include <algorithm>
#include <charconv>

namespace parley::core {

std::optional<byte_range> read_range(std::string_view text, uint64_t size) {
  constexpr std::string_view unit = "bytes=";
  if (!text.starts_with(unit) || text.find(',') != std::string_view::npos)
    return std::nullopt;
  text.remove_prefix(unit.size());
  auto dash = text.find('-');
  if (dash == std::string_view::npos)
    return std::nullopt;
  auto read = [](std::string_view digits, uint64_t& out) {
    auto [end, wrong] = std::from_chars(digits.begin(), digits.end(), out);
    return !digits.empty() && wrong == std::errc{} && end == digits.end();
  };
  auto first = text.substr(0, dash);
  auto last = text.substr(dash + 1);
  uint64_t from = 0;
  uint64_t to = 0;
  if (first.empty()) // The last so many.
    return read(last, to) ? std::optional{byte_range{size - std::min(size, to), size}}
                          : std::nullopt;
  if (!read(first, from) || (!last.empty() && (!read(last, to) || to < from)))
    return std::nullopt;
  if (from >= size)
    return byte_range{};
  return byte_range{from, last.empty() ? size : std::min(size - 1, to) + 1};
}

} // namespace parley::core
