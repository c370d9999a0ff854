#include "tools/parleyctl/render/render_facts.hpp"

#include "tools/parleyctl/render/render.hpp"
#include "tools/text/fold.hpp"
#include "tools/text/printable.hpp"

#include <algorithm>
#include <cctype>
#include <cstdio>
#include <ctime>
#include <numeric>
#include <sstream>
#include <vector>

namespace parley::ctl {

namespace {

constexpr size_t column = 24;

struct value_words {
  std::string operator()(std::monostate) const {
    return {};
  }

  std::string operator()(const std::string& x) const {
    return x.empty() ? "-" : text::printable(x); // Others may have chosen it.
  }

  std::string operator()(int64_t x) const {
    return std::to_string(x);
  }

  std::string operator()(double x) const {
    char text[32];
    std::snprintf(text, sizeof text, x < 10 ? "%.1f" : "%.0f", x);
    return text;
  }

  std::string operator()(bool x) const {
    return x ? "yes" : "no";
  }

  std::string operator()(fact::bytes x) const {
    return in_bytes(x.count);
  }

  std::string operator()(std::chrono::microseconds x) const {
    auto us = static_cast<double>(x.count());
    if (us >= 60e6)
      return in_time(static_cast<uint64_t>(x.count()) / 1000);
    char text[32];
    auto format = us >= 1e6 ? "%.1f s" : us > 0 && us < 1e3 ? "%.2f ms" : "%.1f ms";
    std::snprintf(text, sizeof text, format, us < 1e6 ? us / 1e3 : us / 1e6);
    return text;
  }

  std::string operator()(fact::moment x) const {
    if (x.at == 0)
      return "never";
    auto seconds = static_cast<std::time_t>(x.at / 1'000'000);
    std::tm parts{};
    localtime_r(&seconds, &parts);
    char text[32];
    std::strftime(text, sizeof text, "%Y-%m-%dT%H:%M:%S", &parts);
    char fraction[8];
    std::snprintf(fraction, sizeof fraction, ".%03d", static_cast<int>(x.at / 1000 % 1000));
    char zone[8] = "Z";
    if (parts.tm_gmtoff != 0)
      std::strftime(zone, sizeof zone, "%z", &parts);
    return text + std::string{fraction} + zone;
  }

  std::string operator()(fact::list x) const {
    return std::to_string(x.count);
  }
};

bool is_plain(const facts& x) {
  return std::all_of(x.begin(), x.end(), [](const fact& y) { return y.facts.empty(); });
}

/// Whether the items of a list are best shown as a table, a line for each.
bool is_table(const facts& x) {
  constexpr size_t columns = 7;
  return !x.empty() && std::all_of(x.begin(), x.end(), [&x](const fact& y) {
    auto few = !y.facts.empty() && y.facts.size() <= columns;
    return few && y.facts.size() == x.front().facts.size() && is_plain(y.facts);
  });
}

/// "ada, bob .."
std::string joined(const facts& x, size_t of) {
  std::string result;
  for (auto& item : x)
    result += (result.empty() ? "" : ", ") + in_words(item.value);
  return result + (x.size() < of ? " .." : "");
}

size_t width_of(const std::string& table) {
  return std::min(table.find('\n'), table.size());
}

void add_lines(const facts& x, size_t depth, size_t width, std::string& out) {
  for (auto& item : x) {
    auto name = std::string(2 * depth, ' ') + item.name;
    name.resize(std::max(name.size() + 1, column), ' ');
    auto list = std::get_if<fact::list>(&item.value);
    auto names = list != nullptr && !item.facts.empty() && is_plain(item.facts);
    out += name + in_words(item.value);
    if (names)
      out += "  " + joined(item.facts, list->count);
    while (out.ends_with(' '))
      out.pop_back();
    out += '\n';
    auto indent = 2 * (depth + 1);
    auto table = list != nullptr && is_table(item.facts) ? facts_table(item.facts) : "";
    if (!table.empty() && width_of(table) + indent <= width) {
      std::istringstream rows{table};
      for (std::string row; std::getline(rows, row);)
        out += std::string(indent, ' ') + row + '\n';
    } else if (!names) {
      add_lines(item.facts, depth + 1, width, out);
    }
  }
}

} // namespace

std::string in_words(const fact::value_type& x) {
  return std::visit(value_words{}, x);
}

std::string facts_lines(const facts& x, size_t width) {
  std::string result;
  add_lines(x, 0, width, result);
  return result;
}

namespace {

constexpr std::string_view gap = "  ";

/// Which columns fit, and the names of the others.
std::vector<size_t> columns_that_fit(const std::vector<std::string>& names,
                                     const std::vector<size_t>& widths, size_t width,
                                     std::string_view kept, std::string& others) {
  std::vector<size_t> result(names.size());
  std::iota(result.begin(), result.end(), size_t{0});
  auto total = std::accumulate(widths.begin(), widths.end(), gap.size() * (widths.size() - 1));
  for (auto i = names.size(); i-- > 1 && total > width;)
    if (names[i] != kept) {
      total -= widths[i] + gap.size();
      result.erase(result.begin() + static_cast<ptrdiff_t>(i));
      others.insert(0, others.empty() ? "" : ", ").insert(0, names[i]);
    }
  return result;
}

} // namespace

std::string facts_table(const facts& items, size_t width, std::string_view kept) {
  if (items.empty())
    return {};
  std::vector<std::vector<std::string>> rows{{items.front().name}};
  for (auto& x : items.front().facts)
    rows.front().push_back(x.name);
  for (auto& item : items) {
    auto& row = rows.emplace_back(std::vector{in_words(item.value)});
    for (auto& x : item.facts)
      row.push_back(std::holds_alternative<std::monostate>(x.value) ? "-" : in_words(x.value));
    row.resize(rows.front().size());
  }
  std::vector<size_t> widths(rows.front().size());
  for (auto& row : rows)
    for (size_t i = 0; i < widths.size(); ++i)
      widths[i] = std::max(widths[i], text::columns_of(row[i]));
  std::string others;
  auto shown = columns_that_fit(rows.front(), widths, width, kept, others);
  std::string result;
  for (auto& row : rows) {
    for (auto i : shown) {
      auto cell = row[i];
      if (&row == &rows.front())
        std::transform(cell.begin(), cell.end(), cell.begin(),
                       [](unsigned char c) { return static_cast<char>(std::toupper(c)); });
      auto& first = i == 0 ? items.front() : items.front().facts[i - 1];
      auto words = std::holds_alternative<std::string>(first.value);
      std::string rest(widths[i] - text::columns_of(cell), ' ');
      result += i == 0 ? "" : gap;
      result += words ? cell + rest : rest + cell;
    }
    while (result.ends_with(' '))
      result.pop_back();
    result += '\n';
  }
  return others.empty() ? result : result + "(wider windows and --json have " + others + ")\n";
}

const fact* find_fact(const facts& in, std::string_view name) {
  auto at = std::find_if(in.begin(), in.end(), [name](const fact& x) { return x.name == name; });
  return at == in.end() ? nullptr : &*at;
}

const facts& facts_below(const facts& in, std::string_view name) {
  static const facts nothing;
  auto found = find_fact(in, name);
  return found == nullptr ? nothing : found->facts;
}

double number_in(const facts& in, std::string_view name) {
  auto found = find_fact(in, name);
  if (found == nullptr)
    return 0;
  if (auto real = std::get_if<double>(&found->value))
    return *real;
  auto whole = std::get_if<int64_t>(&found->value);
  return whole == nullptr ? 0 : static_cast<double>(*whole);
}

} // namespace parley::ctl
