#include "actors/core/cluster/key_choice.hpp"

#include "schema/id_text.hpp"

#include <algorithm>

namespace parley::core {

namespace {

bool has_key(const std::vector<uint64_t>& keys, uint64_t x) {
  return std::ranges::count(keys, x) != 0;
}

bool writes_with(const shared_setting& x, uint64_t key) {
  return !x.keys.empty() && x.keys.front() == key;
}

} // namespace

std::string keys_of_others::why_not_write_with(uint64_t key) const {
  for (auto& [node, x] : heard)
    if (!has_key(x.keys, key))
      return "node " + std::to_string(node.value) + " lacks it";
  return heard.size() + 1 > nodes / 2 ? "" : "too few nodes answer";
}

std::string keys_of_others::why_not_drop(uint64_t key) const {
  for (auto& [node, x] : heard)
    if (writes_with(x, key))
      return "node " + std::to_string(node.value) + " writes with it";
  return {};
}

bool keys_of_others::all_write_with(uint64_t key) const {
  return why_not_write_with(key).empty()
         && std::ranges::all_of(heard, [key](auto& x) { return writes_with(x.second, key); });
}

key_choice choose_keys(const std::vector<uint64_t>& listed, const std::vector<uint64_t>& used,
                       const keys_of_others& others, const std::string& need) {
  if (std::ranges::find_first_of(listed, used) == listed.end())
    return {used, "it has none of the keys in use; put the old key on a line below the new one"};
  key_choice result{{listed.front()}, {}};
  if (listed.front() != used.front())
    if (auto why = others.why_not_write_with(listed.front()); !why.empty())
      result = {{used.front()},
                "key " + in_hex(listed.front()) + " does not write yet, because " + why};
  for (auto key : listed)
    if (!has_key(result.keys, key))
      result.keys.push_back(key);
  for (auto key : used) {
    auto why = key == used.front() ? "it has written until now" : others.why_not_drop(key);
    if (why.empty())
      why = need;
    if (why.empty() || has_key(result.keys, key))
      continue;
    result.keys.push_back(key);
    result.obstacle =
      "key " + in_hex(key) + " stays in use, because " + why + "; put it back before a restart";
  }
  return result;
}

} // namespace parley::core
