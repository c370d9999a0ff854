#pragma once

#include "schema/fact.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

// One answer of those of all shards. Each shard gives one fact.

namespace parley {

/// Under the name that they all have.
inline fact sum_of(const facts& numbers) {
  int64_t sum = 0;
  for (auto& x : numbers)
    if (auto number = std::get_if<int64_t>(&x.value))
      sum += *number;
  return {numbers.empty() ? "" : numbers.front().name, sum};
}

/// The oldest `limit` cases, and how many there are.
inline fact oldest_cases(facts lists, size_t limit) {
  fact::list all;
  facts cases;
  for (auto& x : lists) {
    if (auto list = std::get_if<fact::list>(&x.value))
      all.count += list->count;
    std::ranges::move(x.facts, std::back_inserter(cases));
  }
  std::ranges::stable_sort(cases, {}, [](const fact& x) {
    auto opened = x.facts.empty() ? nullptr : std::get_if<fact::moment>(&x.facts.front().value);
    return opened == nullptr ? 0 : opened->at;
  });
  cases.resize(std::min(cases.size(), limit));
  return {"cases", all, std::move(cases)};
}

} // namespace parley
