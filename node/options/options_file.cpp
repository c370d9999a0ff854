#include "node/options/options_file.hpp"

#include "schema/text/text_file.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <iterator>
#include <optional>
#include <sstream>
#include <string_view>
#include <utility>

namespace parley {

namespace {

/// Around the number of a string between quotes, in what CLI11 is given instead of it.
constexpr char mark = '\x01';

/// Of word processors. None begins a value by chance.
constexpr std::array<std::string_view, 6> typographic_quotes{"\u201c", "\u201d", "\u201e",
                                                             "\u2018", "\u2019", "\u00ab"};

/// Takes the strings between quotes out of a text of options.
class quoted_strings {
public:
  explicit quoted_strings(std::string name) : name_(std::move(name)) {
    // nop
  }

  std::string take_out(std::string_view text) {
    std::string result;
    for (line_ = 1; !text.empty(); ++line_) {
      auto end = std::min(text.find('\n'), text.size());
      result += take_out_of_line(text.substr(0, end)) + "\n";
      text.remove_prefix(std::min(end + 1, text.size()));
    }
    return result;
  }

  /// False if something stands beside the string.
  bool put_back(std::string& x) const {
    if (x.find(mark) == x.npos)
      return true;
    size_t number = 0;
    auto end = std::from_chars(x.data() + 1, x.data() + x.size(), number).ptr;
    if (x.front() != mark || end != &x.back() || number >= strings_.size())
      return false;
    x = strings_[number];
    return true;
  }

private:
  [[noreturn]] void refuse(std::string_view why) const {
    throw CLI::ConfigError{wrong_line(name_, line_, why).text};
  }

  std::string take_out_of_line(std::string_view rest) {
    if (rest.find_first_not_of("\r \t", rest.find('\r')) != rest.npos) // A comment would hide it.
      refuse("a line ends with CR alone; save the file with LF or CRLF");
    std::string result;
    if (rest.substr(std::min(rest.find_first_not_of(" \t"), rest.size())).starts_with(';'))
      return result; // CLI11's other kind of comment.
    for (auto between = true; !rest.empty();) {
      auto c = rest.front();
      if (c == '#')
        break;
      if (between)
        check_quote(rest);
      if (between && (c == '"' || c == '\'')) {
        result += mark + std::to_string(strings_.size()) + mark;
        strings_.push_back(c == '"' ? take_string(rest) : take_literal(rest));
        check_end(rest);
      } else {
        result += c;
        rest.remove_prefix(1);
      }
      between = std::string_view{" \t=[,"}.find(c) != std::string_view::npos;
    }
    return result;
  }

  void check_quote(std::string_view rest) const {
    for (auto quote : typographic_quotes)
      if (rest.starts_with(quote))
        refuse(std::string{quote} + " is not a valid quotation mark; use \"");
  }

  void check_end(std::string_view rest) const {
    if (!rest.empty() && std::string_view{" \t=],#"}.find(rest.front()) == std::string_view::npos)
      refuse("unexpected text after a closing quote; write a quote within quotes as \\\"");
  }

  std::string take_literal(std::string_view& rest) const {
    auto end = rest.find('\'', 1);
    if (end == rest.npos)
      refuse("a quote (') is not closed");
    std::string result{rest.substr(1, end - 1)};
    rest.remove_prefix(end + 1);
    return result;
  }

  std::string take_string(std::string_view& rest) const {
    std::string result;
    for (rest.remove_prefix(1); !rest.starts_with('"');) {
      if (rest.empty())
        refuse("a quote (\") is not closed");
      // A backslash before anything else is one, as it always was: "HOUSE\\realm".
      if (rest.starts_with("\\\"") || rest.starts_with("\\\\"))
        rest.remove_prefix(1);
      result += rest.front();
      rest.remove_prefix(1);
    }
    rest.remove_prefix(1);
    return result;
  }

  std::string name_;
  size_t line_ = 0;
  std::vector<std::string> strings_;
};

/// The option that begins with `line`. A list takes the following lines up to its end, and loses a
/// comma behind its last item. Nothing if the list has no end.
std::optional<std::string> whole_option(std::string line, std::istream& lines, size_t& number) {
  auto value = line.find_first_not_of(" \t=", line.find('='));
  if (value == line.npos || line[value] != '[')
    return line;
  for (std::string more; line.find(']', value) == line.npos; ++number) {
    if (!std::getline(lines, more) || more.find(" = ") != more.npos)
      return std::nullopt;
    line += " " + CLI::detail::trim_copy(more);
  }
  if (!CLI::detail::trim(line).ends_with(']')) // An address of IPv6, as in [::1]:7710.
    return line.insert(value, 1, '"') + '"';
  return line.substr(0, line.find_last_not_of(" \t,", line.size() - 2) + 1) + "]";
}

/// As release 0.1.0 read an option, with CLI11 2.1: up to a #, also between quotes.
std::string earlier_reading(const std::string& text, const std::string& name) {
  using CLI::detail::trim_copy;
  std::istringstream lines{text};
  for (std::string line; std::getline(lines, line);) {
    line = line.substr(0, line.find('#'));
    auto equals = line.find('=');
    if (equals == line.npos || trim_copy(line.substr(0, equals)) != name)
      continue;
    auto value = trim_copy(line.substr(equals + 1));
    if (value.size() < 2 || value.find_first_of("\"'") != 0)
      return value;
    if (value.back() == value.front())
      return value.substr(1, value.size() - 2);
    return value.find_first_of(" ,") == value.npos ? value : value.substr(1);
  }
  return "";
}

} // namespace

std::vector<CLI::ConfigItem> options_file::from_config(std::istream& in) const {
  auto name = chosen_.as<std::string>();
  std::string bytes{std::istreambuf_iterator<char>{in}, {}};
  std::string text;
  if (auto read = decode_text(bytes, name, text); !read.ok())
    throw CLI::ConfigError{read.text};
  text_ = text;
  quoted_strings strings{name};
  std::istringstream lines{strings.take_out(text)};
  now_.clear();
  size_t number = 0;
  for (std::string line; std::getline(lines, line);) {
    auto first = ++number;
    auto refuse = [&name, first](const std::string& why) {
      throw CLI::ConfigError{wrong_line(name, first, why).text};
    };
    if (CLI::detail::trim(line).starts_with('[')) {
      if (line != "[parleyd]" && CLI::detail::to_lower(line) != "[default]")
        refuse("there is no section " + line
               + "; options must be at the top level or under [parleyd]");
      continue;
    }
    auto option = whole_option(line, lines, number);
    if (!option)
      refuse("a list ([) is not closed");
    std::istringstream one{*option};
    for (auto& item : ConfigBase::from_config(one)) {
      auto put_back = [&strings](std::string& x) { return strings.put_back(x); };
      if (!put_back(item.name) || !std::ranges::all_of(item.inputs, put_back))
        refuse("unexpected text next to a quoted string; separate list items with commas");
      if (auto wrong = add(std::move(item), first); !wrong.empty())
        refuse(wrong);
    }
  }
  return now_;
}

std::string options_file::add(CLI::ConfigItem item, size_t line) const {
  auto name = item.fullname();
  auto first_line = lines_.emplace(name, line).first->second;
  auto known = std::ranges::find(now_, name, &CLI::ConfigItem::fullname);
  auto option = app_.get_option_no_throw("--" + name);
  if (known == now_.end())
    now_.push_back(std::move(item));
  else if (option == nullptr || option->get_expected_max() > 1)
    known->inputs.insert(known->inputs.end(), item.inputs.begin(), item.inputs.end());
  else if (known->inputs != item.inputs)
    return name + " is " + CLI::detail::join(item.inputs) + " here and "
           + CLI::detail::join(known->inputs) + " in line " + std::to_string(first_line)
           + "; remove one of them";
  return "";
}

std::string options_file::place_of(const std::string& name) const {
  auto at = lines_.find(name);
  return at == lines_.end() ? "" : chosen_.as<std::string>() + ":" + std::to_string(at->second);
}

std::string options_file::with_place(const std::string& wrong) const {
  constexpr std::string_view unknown = "INI was not able to parse ";
  if (wrong.starts_with(unknown)) {
    auto name = wrong.substr(unknown.size());
    return place_of(name) + ": there is no option " + name;
  }
  auto begin = wrong.find("--");
  auto end = wrong.find_first_not_of("abcdefghijklmnopqrstuvwxyz-", begin);
  auto place = begin == wrong.npos ? "" : place_of(wrong.substr(begin + 2, end - begin - 2));
  return place.empty() ? wrong : place + ": " + wrong;
}

options_file::readings options_file::value_of(const std::string& name) const {
  auto at = std::ranges::find(now_, name, &CLI::ConfigItem::name);
  return {earlier_reading(text_, name),
          at == now_.end() || at->inputs.empty() ? "" : at->inputs[0]};
}

} // namespace parley
