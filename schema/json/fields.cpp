#include "schema/json/fields.hpp"

#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/json/times.hpp"
#include "schema/limits/http.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <limits>

namespace parley::wire {

namespace {

using namespace std::string_view_literals;

/// Returns the start of `x` in JSON, in whole characters.
std::string quoted_value(const nlohmann::json& x) {
  auto text = x.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  if (text.size() <= limits::quoted_value_bytes)
    return text;
  text.resize(limits::quoted_value_bytes);
  while (!is_utf8(text))
    text.pop_back();
  return text + "...";
}

template <class T>
std::optional<T> number_in_text(std::string_view text) {
  T result{};
  auto [end, wrong] = std::from_chars(text.data(), text.data() + text.size(), result);
  auto whole = wrong == std::errc{} && end == text.data() + text.size();
  return whole ? std::optional{result} : std::nullopt;
}

std::optional<double> any_number(const json_token& x) {
  if (auto number = x.as<uint64_t>())
    return static_cast<double>(*number);
  if (auto number = x.as<int64_t>())
    return static_cast<double>(*number);
  return x.is<double>() ? std::optional{*x.as<double>()} : std::nullopt;
}

/// Returns the number that `x` is or spells, if it is at least 0 and no float has rounded it.
std::optional<double> exact_float(const json_token& x) {
  constexpr double exact_below = uint64_t{1} << std::numeric_limits<double>::digits;
  auto text = x.as<std::string_view>();
  auto number = (text != nullptr ? number_in_text<double>(*text) : any_number(x)).value_or(-1);
  return number >= 0 && number < exact_below ? std::optional{number} : std::nullopt;
}

/// 1024, "1024" and 1024.0 are the same number, as in JSON Schema.
std::optional<uint64_t> whole_number(const json_token& x) {
  if (auto number = x.as<uint64_t>())
    return *number;
  if (x.is<std::string_view>())
    if (auto number = number_in_text<uint64_t>(*x.as<std::string_view>()))
      return number;
  auto number = exact_float(x);
  if (!number || std::trunc(*number) != *number)
    return std::nullopt;
  return static_cast<uint64_t>(*number);
}

template <class T>
T read_number(std::string_view name, const json_token& x) {
  constexpr auto most = std::numeric_limits<T>::max();
  auto number = whole_number(x);
  if (!number || *number > most)
    refuse_value(name, "a whole number from 0 to " + std::to_string(most), x.tree());
  return static_cast<T>(*number);
}

std::optional<written_time> date_in(const json_token& x) {
  return x.is<std::string_view>() ? read_date(*x.as<std::string_view>()) : std::nullopt;
}

[[noreturn]] void refuse_ambiguous(std::string_view name, const json_token& x,
                                   std::string_view readings) {
  throw bad_json{"'" + std::string{name} + "' is " + quoted_value(x.tree()) + ", which may mean "
                 + std::string{readings}};
}

time_us checked_date(std::string_view name, const json_token& x, const written_time& date) {
  if (!date.exists)
    refuse_value(name, "a date that exists, in the order year, month, day", x.tree());
  if (!date.has_zone)
    refuse_ambiguous(name, x, "UTC or your local time: add Z, or an offset such as +01:00");
  if (date.time < 0)
    refuse_value(name, "a time in 1970 or later, or be left out", x.tree());
  return date.time;
}

} // namespace

void refuse_value(std::string_view name, std::string_view right, const nlohmann::json& value) {
  throw bad_json{"'" + std::string{name} + "' must be " + std::string{right} + ", not "
                 + quoted_value(value)};
}

fields::fields(const json_token& from, json_context& context) : from_(from), context_(context) {
  if (!from.is<json_token::object>())
    throw bad_json{"expected a JSON object"};
}

fields::fields(const nlohmann::json& from, json_context& context)
    : fields(context.kept_tapes.emplace_back(tape_of(from)).front(), context) {
  // nop
}

bool fields::has(std::string_view name) const {
  return from_.member(name) != nullptr;
}

const json_token* fields::find(std::string_view name) {
  constexpr size_t usual_members = 8;
  auto value = from_.member(name);
  if (value != nullptr) {
    read_.reserve(usual_members);
    read_.push_back(value);
  }
  return value;
}

void fields::require(std::string_view name) const {
  if (!has(name))
    throw bad_json{"'" + std::string{name} + "' is missing"};
}

void fields::end() const {
  if (!context_.is_request || skips_rest_)
    return;
  std::optional<std::string_view> unknown; // The first by name, whatever order the parser kept.
  for (auto& x : from_)
    if (!x.is<std::nullptr_t>() && std::ranges::find(read_, &x) == read_.end())
      unknown = std::min(unknown.value_or(x.name), x.name);
  if (unknown)
    throw bad_json{"'" + std::string{*unknown} + "' is not a known field"};
}

void fields::skip_rest() {
  skips_rest_ = true;
}

size_t fields::get_word(std::string_view name, word_list words, size_t otherwise) {
  if (!has(name))
    return otherwise;
  auto at = std::ranges::find(words, get<std::string_view>(name));
  if (at != words.end())
    return static_cast<size_t>(at - words.begin());
  std::string all;
  for (auto word : words)
    all.append(all.empty() ? "one of " : ", ").append(word);
  refuse(name, all);
}

bool fields::is_blank(std::string_view name) {
  auto value = find(name);
  return value == nullptr || value->equals(""sv);
}

time_us fields::get_end(std::string_view name) {
  auto time = get<time_us>(name);
  auto date = has(name) ? date_in(*find(name)) : std::nullopt;
  return date && date->is_day ? time + one_day - 1 : time;
}

void fields::refuse(std::string_view name, std::string_view right) {
  auto value = from_.member(name);
  refuse_value(name, right, value != nullptr ? value->tree() : nlohmann::json{});
}

const json_token& fields::need_object(std::string_view name) {
  auto value = find(name);
  if (value == nullptr || !value->is<json_token::object>())
    refuse(name, "an object");
  return *value;
}

fields fields::inner(std::string_view name) {
  return {need_object(name), context_};
}

const nlohmann::json& fields::object(std::string_view name) {
  return context_.kept_trees.emplace_back(need_object(name).tree());
}

std::vector<fields> fields::list(std::string_view name) {
  std::vector<fields> result;
  auto value = find(name);
  if (value == nullptr)
    return result;
  if (!value->is<json_token::list>())
    refuse(name, "a list of objects");
  for (auto& x : *value) {
    if (!x.is<json_token::object>())
      refuse(name, "a list of objects");
    result.emplace_back(x, context_);
  }
  return result;
}

std::string_view fields::only_of(std::initializer_list<std::string_view> names) const {
  std::string_view found;
  for (auto name : names) {
    if (!has(name))
      continue;
    if (!found.empty())
      throw bad_json{"'" + std::string{found} + "' and '" + std::string{name}
                     + "' cannot be used together"};
    found = name;
  }
  if (!found.empty())
    return found;
  std::string all;
  for (auto name : names)
    all.append(all.empty() ? "" : ", ").append(name);
  throw bad_json{"one of these is required: " + all};
}

std::string_view fields::get_bytes(std::string_view name) {
  auto text = get<std::string_view>(name);
  auto bytes = parley::from_hex(text);
  if (!bytes)
    refuse(name, "bytes in hexadecimal digits");
  return context_.kept.emplace_back(*std::move(bytes));
}

void fields::read(std::string_view name, const json_token& x, std::string_view& out) {
  if (!x.is<std::string_view>())
    refuse_value(name, "a text", x.tree());
  out = *x.as<std::string_view>();
}

void fields::read(std::string_view name, const json_token& x, bool& out) {
  auto is_true = x.equals(true) || x.equals("true"sv);
  if (!is_true && !x.equals(false) && !x.equals("false"sv))
    refuse_value(name, "true or false", x.tree());
  out = is_true;
}

void fields::read(std::string_view name, const json_token& x, double& out) {
  auto number = any_number(x);
  if (!number)
    refuse_value(name, "a number", x.tree());
  out = *number;
}

void fields::read(std::string_view name, const json_token& x, uint64_t& out) {
  out = read_number<uint64_t>(name, x);
}

void fields::read(std::string_view name, const json_token& x, uint32_t& out) {
  out = read_number<uint32_t>(name, x);
}

void fields::read(std::string_view name, const json_token& x, time_us& out) {
  if (x.equals("forever"sv)) {
    out = for_ever;
    return;
  }
  if (auto date = date_in(x)) {
    out = checked_date(name, x, *date);
    return;
  }
  auto whole = whole_number(x);
  auto number = whole ? static_cast<double>(*whole) : exact_float(x);
  if (!number || whole > uint64_t{for_ever})
    refuse_value(name, "a time: microseconds since 1970, or as in 2026-11-30T14:05:30Z", x.tree());
  if (auto doubt = context_.is_request ? doubt_about_time(*number) : ""; !doubt.empty())
    refuse_ambiguous(name, x, doubt);
  out = whole ? static_cast<time_us>(*whole) : static_cast<time_us>(*number);
}

/// "@bob" is the chat with bob, which need not exist.
void fields::read(std::string_view name, const json_token& x, conversation_id& out) {
  std::string_view text;
  read(name, x, text);
  if (text.starts_with('@')) {
    auto other = normalize_name(text.substr(1));
    if (!other)
      refuse_value(name, "@ and a name, or 32 hexadecimal digits", x.tree());
    out = direct_conversation(context_.by.self, user_of(*other));
  } else if (!from_hex(text, out)) {
    refuse_value(name, "@ and a name, or 32 hexadecimal digits", x.tree());
  }
}

void fields::read(std::string_view name, const json_token& x, user_id& out) {
  std::string_view text;
  read(name, x, text);
  if (!from_hex(text, out))
    refuse_value(name, "32 hexadecimal digits", x.tree());
}

void fields::read(std::string_view name, const json_token& x, device_id& out) {
  std::string_view text;
  read(name, x, text);
  if (!from_hex(text, out))
    refuse_value(name, "16 hexadecimal digits", x.tree());
}

template <class T>
void fields::read_items(std::string_view name, const json_token& x, std::vector<T>& out) {
  if (!x.is<json_token::list>())
    refuse_value(name, "a list", x.tree());
  for (auto& item : x)
    read(name, item, out.emplace_back());
}

/// In the query of a URL they are one text, with commas.
void fields::read(std::string_view name, const json_token& x, std::vector<std::string_view>& out) {
  if (x.is<std::string_view>())
    for (std::string_view rest = *x.as<std::string_view>(); !rest.empty();) {
      auto end = std::min(rest.find(','), rest.size());
      out.push_back(rest.substr(0, end));
      rest.remove_prefix(std::min(end + 1, rest.size()));
    }
  else
    read_items(name, x, out);
  for (auto& item : out)
    if (item.starts_with('@') && name != "tags" && name != "options") // Others have names.
      item.remove_prefix(1);
}

void fields::read(std::string_view name, const json_token& x, std::vector<uint64_t>& out) {
  read_items(name, x, out);
}

void fields::read(std::string_view name, const json_token& x, std::vector<device_id>& out) {
  if (x.is<std::string_view>())
    return read(name, x, out.emplace_back());
  read_items(name, x, out);
}

void fields::read(std::string_view name, const json_token& x, std::vector<conversation_id>& out) {
  read_items(name, x, out);
}

void fields::read(std::string_view name, const json_token& x, std::vector<user_id>& out) {
  read_items(name, x, out);
}

std::string_view user_in(fields& in, std::string_view field) {
  auto name = in.get<std::string_view>(field);
  if (name.starts_with('@'))
    name.remove_prefix(1);
  return name;
}

} // namespace parley::wire
