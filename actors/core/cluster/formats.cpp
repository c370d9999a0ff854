#include "actors/core/cluster/formats.hpp"

#include <algorithm>

namespace parley::core {

formats compare_formats(uint16_t own, const std::vector<peer_format>& others) {
  formats result{own, record::format_version};
  auto all_can = record::format_version;
  auto any_has = own;
  for (auto& x : others) {
    if (!x.counts())
      continue;
    // A store may be marked with less, but every build that is let in reads this one.
    auto has = std::max(x.said ? x.said->format : uint16_t{0}, record::format_released);
    result.agreed = std::min(result.agreed, has);
    auto may = x.said ? std::max(x.said->reads, has) : record::format_version;
    result.possible = std::min(result.possible, x.linked ? may : has);
    all_can = std::min(all_can, x.linked && x.said ? x.said->reads : own);
    any_has = std::max(any_has, std::min(has, record::format_version));
  }
  for (auto& x : others) // A node that is new has not heard those who are away, but others have.
    if (x.said) {
      result.agreed = std::max(result.agreed, std::min(x.said->agreed, own));
      result.possible = std::max(result.possible, std::min(x.said->agreed, record::format_version));
    }
  if (std::ranges::none_of(others, [](const peer_format& x) { return x.said.has_value(); }))
    result.possible = record::format_version; // It has only just started.
  if (auto due = std::max(all_can, any_has); due > own)
    result.mark = due;
  return result;
}

status check_format(const cluster_map& map, const cluster_change& x, uint16_t agreed) {
  auto replacement = std::get_if<replace_node>(&x);
  auto old = replacement != nullptr ? map.find(replacement->node) : nullptr;
  if (old != nullptr && old->at == replacement->by.at
      && agreed < record::format_with_changes_from_anywhere)
    return {ec::forbidden, "a new node needs a new address until all nodes are upgraded"};
  if (std::holds_alternative<prefer_zone>(x) && agreed < record::format_with_preferred_zone)
    return {ec::forbidden, "a zone can be preferred once all nodes are up and upgraded"};
  return {};
}

} // namespace parley::core
