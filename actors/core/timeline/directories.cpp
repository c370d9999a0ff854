#include "actors/core/timeline/directories.hpp"

#include "actors/core/timeline/search_terms.hpp"
#include "schema/identity.hpp"
#include "schema/limits/apps.hpp"

#include <algorithm>

namespace parley::core {

std::string_view listed_text(const record::account& x) {
  return x.profile.display_name;
}

std::string_view listed_text(const record::conversation& x) {
  auto is_listed = x.access != wire::room_access::closed && !x.dissolved && x.title != deleted_name;
  return is_listed ? x.title : std::string_view{};
}

std::vector<std::string> directory_rows::first_words(std::string_view text) {
  auto result = plain_words(text);
  result.resize(std::min(result.size(), limits::directory_words));
  return result;
}

void directory_rows::replace(std::vector<key> wanted, effect& change) {
  for (auto& x : keys_)
    if (std::ranges::count(wanted, x) == 0)
      change.erase(x);
  for (auto& x : wanted)
    if (std::ranges::count(keys_, x) == 0)
      change.put(x, record::encode(record::counter{1}));
  keys_ = std::move(wanted);
}

} // namespace parley::core
