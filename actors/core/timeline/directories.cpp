#include "actors/core/timeline/directories.hpp"

#include "schema/identity.hpp"
#include "schema/limits/apps.hpp"
#include "schema/words/search_terms.hpp"

#include <algorithm>

namespace parley::core {

std::string_view listed_text(const record::account& x) {
  return x.deactivated ? std::string_view{} : x.profile.display_name;
}

std::string_view listed_text(const record::conversation& x) {
  auto is_listed = x.access != wire::room_access::closed && !x.dissolved && x.title != deleted_name;
  return is_listed ? x.title : std::string_view{};
}

std::vector<std::string> directory_rows::listed_words(std::string_view text, bool with_endings) {
  auto result = plain_words(text);
  result.resize(std::min(result.size(), limits::directory_words));
  if (!with_endings)
    return result;
  auto most = result.size() + limits::directory_endings;
  for (auto& ending : unspaced_endings(text))
    if (result.size() < most && std::ranges::count(result, ending) == 0)
      result.push_back(std::move(ending));
  return result;
}

void directory_rows::replace(std::vector<key> wanted, effect& change) {
  for (auto& x : keys_)
    if (std::ranges::count(wanted, x) == 0)
      change.erase(x);
  for (auto& x : wanted)
    if (may_lack_ || std::ranges::count(keys_, x) == 0)
      change.put(x, record::encode(record::counter{1}));
  keys_ = std::move(wanted);
  may_lack_ = false;
}

} // namespace parley::core
