#include "tools/parley/safety_words.hpp"

#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/json/words.hpp"
#include "schema/limits/safety.hpp"
#include "tools/parley/command.hpp"
#include "tools/parley/time_text.hpp"

#include <utility>

namespace parley::chat {

std::string link_text(conversation_id room, std::string_view code) {
  return in_hex(room) + "/" + to_hex(code);
}

std::optional<room_link> parse_link(std::string_view text) {
  constexpr std::string_view mark = "#enter/";
  if (auto at = text.find(mark); at != std::string_view::npos)
    text.remove_prefix(at + mark.size());
  auto slash = text.find('/');
  if (slash == std::string_view::npos)
    return std::nullopt;
  auto room = parse_hex<conversation_id>(text.substr(0, slash));
  auto code = from_hex(text.substr(slash + 1));
  if (!room || !code || code->size() != limits::link_code_bytes)
    return std::nullopt;
  return room_link{*room, *std::move(code)};
}

std::optional<wire::change_links> link_request(const std::vector<std::string>& words,
                                               conversation_id room, std::string_view code) {
  if (words.empty() || (words[0] == "list" && words.size() == 1))
    return wire::change_links{room};
  if (words[0] == "revoke" && words.size() == 2)
    if (auto id = parse_hex<device_id>(words[1])) // Both are 16 hexadecimal digits.
      return wire::change_links{.room = room, .what = wire::link_change::revoke, .id = id->value};
  if (words[0] != "make" || words.size() > 3)
    return std::nullopt;
  auto seconds = words.size() > 1 ? parse_duration(words[1]).value_or(0) : 0;
  auto uses = words.size() > 2 ? number_in(words[2]).value_or(0) : 0;
  if ((words.size() > 1 && seconds == 0) || (words.size() > 2 && uses == 0) || uses > UINT32_MAX)
    return std::nullopt;
  return wire::change_links{room, wire::link_change::make, code, seconds,
                            static_cast<uint32_t>(uses)};
}

std::optional<wire::client_body> privacy_request(const std::vector<std::string>& words) {
  using change = wire::privacy_change;
  if (words.empty())
    return wire::ask_privacy{};
  if (words.size() != 2)
    return std::nullopt;
  if (words[0] == "receipts" && (words[1] == "on" || words[1] == "off"))
    return wire::set_privacy{.what = change::receipts, .receipts = words[1] == "on"};
  auto who = wire::audience::everybody;
  for (auto [word, what] :
       {std::pair{"write", change::write}, {"add", change::add}, {"mention", change::mention}})
    if (words[0] == word && wire::read_word(words[1], who))
      return wire::set_privacy{what, who};
  return std::nullopt;
}

} // namespace parley::chat
