#include "tools/parleyctl/render/render_actors.hpp"

#include "schema/admin/actor_rows.hpp"
#include "tools/parleyctl/render/render_facts.hpp"
#include "tools/text/fold.hpp"

#include <algorithm>
#include <cmath>
#include <span>
#include <utility>
#include <vector>

namespace parley::ctl {

namespace {

/// A fact without a value is a dash in a table.
fact memory_column(uint64_t bytes) {
  return bytes == 0 ? fact{"memory"} : fact{"memory", fact::bytes{bytes}};
}

fact time_column(std::string_view name, double microseconds) {
  return {name, std::chrono::microseconds{std::llround(microseconds)}};
}

/// It omits the middle, because many names differ only at their ends.
std::string shortened_name(const std::string& name, size_t width) {
  auto whole = text::columns_of(name);
  if (whole <= width)
    return name;
  auto half = (width - 2) / 2;
  auto end = name.substr(text::first_columns(name, whole - half).size());
  return std::string{text::first_columns(name, half)} + ".." + end;
}

struct kind_load {
  std::string name;
  fact::value_type count;
  facts sums;

  double operator[](std::string_view x) const {
    return number_in(sums, x);
  }

  bool is_idle() const {
    return std::ranges::all_of(sums, [this](const fact& x) { return (*this)[x.name] == 0; });
  }

  fact row() const {
    auto& sum = *this;
    auto samples = sum["wait-samples"];
    return {"kind",
            name,
            {{"actors", count},
             {"rate", sum["rate"]},
             time_column("worked", sum["worked"]),
             samples == 0 ? fact{"waited"} : time_column("waited", sum["wait-total"] / samples),
             {"waiting", std::llround(sum["waiting"])},
             memory_column(static_cast<uint64_t>(sum["memory"]))}};
  }
};

/// Names the causes with the most stuck actors first.
std::string stuck_line(const facts& answer) {
  constexpr size_t most_causes = 4;
  auto& found = facts_below(answer, "stuck");
  auto causes = found;
  std::ranges::stable_sort(causes, std::greater{},
                           [&found](const fact& x) { return number_in(found, x.name); });
  std::string result;
  for (auto& x : std::span{causes}.first(std::min(causes.size(), most_causes))) {
    std::ranges::replace(x.name, '-', ' ');
    result +=
      (result.empty() ? "stuck actors wait for: " : ", ") + x.name + " (" + in_words(x.value) + ")";
  }
  if (causes.size() > most_causes)
    result += ", and " + std::to_string(causes.size() - most_causes) + " more";
  return result.empty() ? result : result + "\n";
}

} // namespace

std::string summary_lines(const facts& answer, const admin::list_workers& asked, size_t width,
                          size_t most_rows) {
  std::vector<kind_load> kinds;
  for (auto& x : facts_below(answer, "kinds"))
    if (auto name = admin::source_name_of(x.name);
        asked.kind.empty() || name == admin::source_name_of(asked.kind))
      kinds.push_back(
        {std::string{name}, x.value, facts_below(facts_below(answer, "summary"), name)});
  std::ranges::stable_sort(kinds, std::greater{}, [](auto& x) { return x["worked"]; });
  facts rows;
  std::string others;
  for (auto& x : kinds)
    if (!x.is_idle() && rows.size() < most_rows)
      rows.push_back(x.row());
    else
      others += (others.empty() ? "" : ", ") + x.name + " " + in_words(x.count);
  auto label = rows.empty() ? "kinds: " : rows.size() < most_rows ? "idle: " : "others: ";
  return facts_table(rows, width) + (others.empty() ? "" : label + others + "\n")
         + stuck_line(answer);
}

fact shown_actor(const fact& row) {
  auto column = [&row](std::string_view name) {
    auto found = find_fact(row.facts, name);
    return found != nullptr ? *found : fact{name};
  };
  auto kind = admin::source_name_of(admin::text_in_row(row, "kind"));
  auto reference = admin::text_in_row(row, "reference");
  auto name = admin::text_in_row(row, "name");
  auto is_of_people = admin::group_of_kind(kind) != admin::group_of_kind("");
  if (name.empty() && (is_of_people || reference.empty()))
    name = admin::text_in_row(row, "of");
  auto memory = column("memory");
  auto bytes = std::get_if<fact::bytes>(&memory.value);
  return {"actor",
          reference.empty() ? std::string{kind} + " " + in_words(row.value)
                            : std::string{reference},
          {{"name", name},
           column("rate"),
           column("worked"),
           column("waited"),
           column("waiting"),
           memory_column(bytes != nullptr ? bytes->count : 0),
           column("open"),
           column("handled"),
           column("age"),
           column("idle")}};
}

std::string actors_table(const facts& rows, const admin::list_workers& asked, size_t width) {
  constexpr size_t other_columns = 58; // Those up to WAITING.
  constexpr size_t shortest_name = 12;
  auto name_width = std::max(width, other_columns + shortest_name) - other_columns;
  facts shown;
  for (auto& row : rows) {
    auto& name = shown.emplace_back(shown_actor(row)).facts.front().value;
    name = shortened_name(in_words(name), name_width);
  }
  return facts_table(shown, width, sorted_by(asked));
}

std::string actors_lines(const facts& answer, const admin::list_workers& asked, size_t width) {
  auto& rows = facts_below(answer, "actors");
  auto result = summary_lines(answer, asked, width);
  result += result.empty() ? "" : "\n";
  result += rows.empty() ? "no actor matches\n" : actors_table(rows, asked, width);
  if (auto silent = static_cast<size_t>(number_in(answer, "silent")); silent != 0)
    result += std::to_string(silent) + " of the shards and I/O threads did not answer: "
              + "their rooms, inboxes and sessions are missing\n";
  std::string nodes;
  for (auto& x : facts_below(answer, "silent-nodes"))
    nodes += (nodes.empty() ? "" : ", ") + in_words(x.value);
  return nodes.empty() ? result : result + "silent nodes: " + nodes + "\n";
}

std::string_view sorted_by(const admin::list_workers& x) {
  return admin::worker_order_names[static_cast<size_t>(x.sort)];
}

} // namespace parley::ctl
