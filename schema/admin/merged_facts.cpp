#include "schema/admin/merged_facts.hpp"

#include "schema/admin/actor_rows.hpp"

#include <algorithm>
#include <utility>

namespace parley::admin {

namespace {

fact* named(facts& all, std::string_view name) {
  auto at = std::ranges::find(all, name, &fact::name);
  return at == all.end() ? nullptr : &*at;
}

template <class Number>
void combine(fact& sum, const fact& more) {
  auto left = std::get_if<Number>(&sum.value);
  auto right = std::get_if<Number>(&more.value);
  if (left == nullptr || right == nullptr)
    return;
  auto is_lowest = sum.name == "parley_ready" || sum.name.starts_with("parley_store_free_");
  auto is_highest = sum.name.ends_with("_oldest_seconds");
  *left = is_lowest    ? std::min(*left, *right)
          : is_highest ? std::max(*left, *right)
                       : *left + *right;
}

void add_up(facts& sums, facts more) {
  for (auto& x : more)
    if (auto sum = named(sums, x.name)) {
      combine<int64_t>(*sum, x);
      combine<double>(*sum, x);
      add_up(sum->facts, std::move(x.facts));
    } else {
      sums.push_back(std::move(x));
    }
}

} // namespace

facts merge_figures(std::vector<facts> of_nodes) {
  facts sums;
  for (auto& x : of_nodes)
    add_up(sums, std::move(x));
  return sums;
}

facts merge_workers(std::vector<facts> of_nodes, const list_workers& asked) {
  facts sums;
  facts shown;
  fact::list all;
  for (auto& x : of_nodes) {
    auto node = named(x, "node");
    auto actors = named(x, "actors");
    if (node == nullptr || actors == nullptr)
      continue;
    if (auto list = std::get_if<fact::list>(&actors->value))
      all.count += list->count;
    for (auto& actor : actors->facts) {
      actor.facts.insert(actor.facts.begin(), *node);
      shown.push_back(std::move(actor));
    }
    std::erase_if(x, [](const fact& y) { return y.name == "node" || y.name == "actors"; });
    add_up(sums, std::move(x));
  }
  keep_first_rows(shown, asked);
  sums.emplace_back("actors", all, std::move(shown));
  return sums;
}

} // namespace parley::admin
