#include "schema/admin/erasure_progress.hpp"

#include <algorithm>
#include <array>

namespace parley::admin {

namespace {

constexpr std::array<std::string_view, 4> erasure_stages{"hiding", "hidden", "evidence", "erased"};

} // namespace

facts erasure_progress::to_facts() const {
  facts result{{"state", erasure_stages[static_cast<size_t>(state)]}};
  if (state == stage::hiding)
    result.emplace_back("orders", orders);
  if (!nodes.empty() || !away.empty()) {
    result.push_back({"nodes", fact::list{nodes.size()}, nodes});
    result.push_back({"away", fact::list{away.size()}, away});
  }
  return result;
}

std::optional<erasure_progress> erasure_progress::from(const facts& answer) {
  erasure_progress result;
  auto named = erasure_stages.end();
  for (auto& x : answer)
    if (auto word = std::get_if<std::string>(&x.value); word != nullptr && x.name == "state")
      named = std::ranges::find(erasure_stages, *word);
    else if (auto count = std::get_if<int64_t>(&x.value); count != nullptr && x.name == "orders")
      result.orders = *count;
    else if (x.name == "nodes")
      result.nodes = x.facts;
    else if (x.name == "away")
      result.away = x.facts;
  if (named == erasure_stages.end())
    return std::nullopt;
  result.state = static_cast<stage>(named - erasure_stages.begin());
  return result;
}

} // namespace parley::admin
