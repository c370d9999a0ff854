#pragma once

#include <functional>
#include <set>
#include <string>
#include <string_view>

namespace parley::core {

/// Words that sound official. Nobody registers a name with one of them, or is shown as nothing but
/// them: that is how accounts are stolen. Constant once the node runs.
class reserved_names {
public:
  /// A name of the operator's: as a whole, or as a part of other names.
  void add(std::string normalized_name);

  /// Whether the name, or one of its parts between `.`, `_` and `-`, is reserved.
  bool has(std::string_view normalized_name) const;

  /// Whether all words of a display name are reserved, as in "Parley Support".
  bool sounds_official(std::string_view display_name) const;

private:
  std::set<std::string, std::less<>> words_{
    "admin", "administrator", "mod",     "moderator", "official", "operator", "parley",
    "root",  "security",      "service", "staff",     "support",  "system",   "team"};
};

/// Whether a text in UTF-8 shows something, and has no mark that turns the direction of writing.
bool is_readable(std::string_view text);

} // namespace parley::core
