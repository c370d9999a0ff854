#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

namespace parley {

/// What may be asked for with an API key: some of the bits below.
using scopes = uint16_t;

namespace scope {

inline constexpr scopes send = 1;       ///< To write, change one's own messages, put files.
inline constexpr scopes rooms = 2;      ///< To make and change rooms and their members.
inline constexpr scopes users = 4;      ///< To list and close accounts, and see who is away.
inline constexpr scopes act = 8;        ///< All that a user may, in the user's name only.
inline constexpr scopes webhooks = 16;  ///< To set webhooks, at the operator's port.
inline constexpr scopes read = 32;      ///< To read and search all conversations. Reads are logged.
inline constexpr scopes import = 64;    ///< To bring conversations from another system.
inline constexpr scopes moderate = 128; ///< To read and decide reports, and to set word lists.
inline constexpr scopes configure = 256; ///< To set tenants, room types and profiles of rights.
inline constexpr scopes audit = 512;     ///< To read the audit trail.

inline constexpr scopes none = 0;
inline constexpr scopes all = UINT16_MAX; ///< Who came without a key.

/// By bit, as operators call them.
inline constexpr std::array<std::string_view, 10> names{
  "send", "rooms", "users", "act", "webhooks", "read", "import", "moderate", "configure", "audit"};

/// Returns the names of the scopes, with a blank between two.
inline std::string in_words(scopes x) {
  std::string result;
  for (size_t bit = 0; bit < names.size(); ++bit)
    if ((x >> bit & 1) != 0)
      result.append(result.empty() ? "" : " ").append(names[bit]);
  return result;
}

} // namespace scope

} // namespace parley
