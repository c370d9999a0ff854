#include "actors/core/cluster/shared_settings.hpp"

#include <algorithm>

namespace parley::core {

namespace {

bool is_vital(const shared_setting& x) {
  return x.digest != 0 && (x.name.starts_with("--files") || x.name.starts_with("--jwt-"));
}

/// Two key files fit if each has the key that the other writes with.
bool are_alike(const shared_setting& a, const shared_setting& b) {
  auto opens = [](const shared_setting& x, const shared_setting& of) {
    return !of.keys.empty() && std::ranges::count(x.keys, of.keys.front()) != 0;
  };
  return a.digest == b.digest || (opens(a, b) && opens(b, a));
}

void add_option(const std::string& name, std::string& to) {
  to += (to.empty() ? "" : ", ") + name;
}

std::string sentence_about(const std::string& names, std::string_view effect) {
  if (names.empty())
    return {};
  return "this node differs from other nodes in " + names + std::string{effect};
}

} // namespace

differing_settings compare_settings(const std::vector<shared_setting>& own,
                                    std::span<const std::vector<shared_setting>> others) {
  differing_settings names;
  for (auto& x : own) {
    size_t alike = 1;
    size_t unlike = 0;
    size_t without = 0;
    for (auto& other : others)
      if (auto at = std::ranges::find(other, x.name, &shared_setting::name); at != other.end())
        ++(are_alike(*at, x) ? alike : at->digest == 0 ? without : unlike);
    if (is_vital(x) && unlike >= alike)
      add_option(x.name, names.vital);
    else if (unlike + without >= alike)
      add_option(x.name, names.other);
  }
  return {sentence_about(names.vital, ", so it takes no uploads"), sentence_about(names.other, "")};
}

} // namespace parley::core
