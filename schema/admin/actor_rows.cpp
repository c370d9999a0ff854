#include "schema/admin/actor_rows.hpp"

#include "schema/limits/operators.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

namespace parley::admin {

namespace {

struct renamed_kind {
  std::string_view source;
  std::string_view released; ///< DO NOT CHANGE: scripts use it.
};

constexpr std::array<renamed_kind, 3> renamed_kinds{
  {{"outbox_relay", "courier"}, {"outgoing_router", "gate"}, {"file_replicator", "keeper"}}};

std::optional<uint64_t> whole_number(std::string_view text) {
  uint64_t result = 0;
  auto [at, error] = std::from_chars(text.data(), text.data() + text.size(), result);
  auto is_whole = at == text.data() + text.size();
  return is_whole && error == std::errc{} ? std::optional{result} : std::nullopt;
}

double number_in_row(const fact& row, std::string_view column) {
  auto at = std::ranges::find(row.facts, column, &fact::name);
  auto number = []<class T>(const T& x) -> double {
    if constexpr (std::is_arithmetic_v<T>)
      return static_cast<double>(x);
    else if constexpr (std::is_same_v<T, fact::bytes>)
      return static_cast<double>(x.count);
    else if constexpr (std::is_same_v<T, std::chrono::microseconds>)
      return static_cast<double>(x.count());
    return 0;
  };
  return at == row.facts.end() ? 0 : std::visit(number, at->value);
}

} // namespace

std::string_view source_name_of(std::string_view kind) noexcept {
  auto at = std::ranges::find(renamed_kinds, kind, &renamed_kind::released);
  return at == renamed_kinds.end() ? kind : at->source;
}

std::string_view released_name_of(std::string_view kind) noexcept {
  auto at = std::ranges::find(renamed_kinds, kind, &renamed_kind::source);
  return at == renamed_kinds.end() ? kind : at->released;
}

std::optional<actor_reference> actor_reference::parse(std::string_view text) {
  auto at = text.find('@');
  if (at == std::string_view::npos)
    return std::nullopt;
  auto slash = std::min(text.find('/'), at);
  auto kind = text.substr(0, slash);
  auto number = slash < at ? whole_number(text.substr(slash + 1, at - slash - 1)) : std::nullopt;
  auto node = whole_number(text.substr(at + 1)).value_or(0);
  if (kind.empty() || (slash < at && !number) || node == 0 || node > UINT16_MAX)
    return std::nullopt;
  return actor_reference{std::string{source_name_of(kind)}, number, {node}};
}

std::string actor_reference::text() const {
  return kind + (number ? "/" + std::to_string(*number) : "") + "@" + std::to_string(node.value);
}

size_t group_of_kind(std::string_view kind) noexcept {
  return kind == "room" ? 0 : kind == "inbox" ? 1 : kind == "session" ? 2 : 3;
}

std::string_view text_in_row(const fact& row, std::string_view column) noexcept {
  auto at = std::ranges::find(row.facts, column, &fact::name);
  auto text = at == row.facts.end() ? nullptr : std::get_if<std::string>(&at->value);
  return text == nullptr ? std::string_view{} : *text;
}

void keep_first_rows(facts& rows, const list_workers& asked) {
  auto sort = std::min(static_cast<size_t>(asked.sort), worker_order_names.size() - 1);
  std::ranges::stable_sort(rows, std::greater{}, [sort](const fact& x) {
    return number_in_row(x, worker_order_names[sort]);
  });
  std::array<facts, actor_groups> groups;
  auto left = std::min<size_t>({rows.size(), asked.limit, limits::workers_shown});
  for (auto& x : std::exchange(rows, {}))
    groups[asked.by_group ? group_of_kind(text_in_row(x, "kind")) : 0].push_back(std::move(x));
  std::array<size_t, actor_groups> kept{};
  for (size_t i = 0; left != 0; i = (i + 1) % actor_groups)
    if (kept[i] < groups[i].size()) {
      ++kept[i];
      --left;
    }
  for (size_t i = 0; i < actor_groups; ++i)
    std::move(groups[i].begin(), groups[i].begin() + static_cast<ptrdiff_t>(kept[i]),
              std::back_inserter(rows));
}

} // namespace parley::admin
