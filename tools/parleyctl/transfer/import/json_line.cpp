#include "tools/parleyctl/transfer/import/json_line.hpp"

#include "schema/app_ids.hpp"
#include "schema/identity.hpp"
#include "schema/json/app_data.hpp"
#include "schema/limits/apps.hpp"
#include "schema/limits/policy.hpp"
#include "tools/parleyctl/transfer/import/loose_time.hpp"
#include "tools/parleyctl/transfer/line_words.hpp"

#include <array>

namespace parley::ctl::transfer {

namespace {

nlohmann::json object_of(std::string_view text) {
  if (!text.starts_with('{'))
    throw wire::bad_json{"each line is one JSON object, which begins with {"};
  if (text.find('\0') != std::string_view::npos) // The parser would end there.
    throw wire::bad_json{"the line has a zero byte; UTF-16 needs a byte-order mark"};
  return wire::parse_json(text);
}

line_type type_in(wire::fields& in) {
  static constexpr std::array<std::string_view, 11> words{
    "user",      "room",  "direct",    "message",        "member", "ban",
    "scheduled", "block", "room_type", "rights_profile", "words"};
  in.require("type");
  return static_cast<line_type>(in.get_word("type", words));
}

std::string quoted_name(const char* name) {
  return std::string{"'"} + name + "'";
}

std::string_view id_or_normal_name(wire::fields& in, const char* name, std::string_view text) {
  if (text.starts_with(app_id_mark) && text != app_id_mark) {
    check_limit("an app's id", text.size() - app_id_mark.size(), limits::app_id_bytes, "bytes");
    return text;
  }
  auto normal = normalize_name(text.substr(text.starts_with('@') ? 1 : 0));
  if (!normal)
    wire::refuse_value(name, "id: and the app's id, or a name of 1 to 64 of a-z 0-9 . _ -", text);
  return *normal == text ? text : in.keep(*std::move(normal));
}

} // namespace

json_line::json_line(std::string_view text)
    : value_(object_of(text)), fields_(value_, context_), type_(type_in(fields_)) {
  // nop
}

void check_limit(std::string_view what, uint64_t count, uint64_t most, std::string_view unit) {
  if (count > most)
    throw wire::bad_json{std::string{what} + " may have at most " + std::to_string(most) + " "
                         + std::string{unit} + ", not " + std::to_string(count)};
}

std::string_view get_text(wire::fields& in, const char* name, size_t most) {
  auto text = in.get<std::string_view>(name);
  check_limit(quoted_name(name), text.size(), most, "bytes");
  return text;
}

std::string_view need_text(wire::fields& in, const char* name, size_t most) {
  in.require(name);
  auto text = get_text(in, name, most);
  if (text.empty())
    throw wire::bad_json{quoted_name(name) + " must not be empty"};
  return text;
}

std::string_view get_rights_name(wire::fields& in, const char* name) {
  auto text = get_text(in, name, limits::rights_name_bytes);
  if (!text.empty() && normalize_name(text) != text)
    in.refuse(name, "a name of a-z 0-9 . _ -");
  return text;
}

std::string_view marked_user(wire::fields& in, const char* name, std::string_view text) {
  if (!text.starts_with(outsider_mark))
    return id_or_normal_name(in, name, text);
  auto user = id_or_normal_name(in, name, text.substr(outsider_mark.size()));
  return in.keep(std::string{outsider_mark}.append(user));
}

std::string_view need_user(wire::fields& in, const char* name) {
  return marked_user(in, name, in.need<std::string_view>(name));
}

time_us get_time(wire::fields& in, const char* name) {
  if (!in.has(name))
    return 0;
  auto time = read_loose_time(in.value(name));
  if (!time)
    in.refuse(name, "a time after 1970, as in 2024-03-01T09:00:00Z or 1709283600");
  return *time;
}

time_us get_end(wire::fields& in, const char* name) {
  if (!in.has(name) || in.value(name) == 0)
    return 0;
  return in.value(name) == "forever" ? wire::for_ever : get_time(in, name);
}

std::string_view get_data(wire::fields& in, size_t most) {
  if (!in.has("data"))
    return {};
  auto text = in.keep(in.object("data").dump());
  check_limit("'data'", text.size(), most, "bytes");
  if (!wire::is_app_data(text))
    throw wire::bad_json{"'data' may have at most " + std::to_string(limits::data_nesting)
                         + " levels"};
  return text;
}

std::string message_id(const char* name, const nlohmann::json& x) {
  if (!x.is_string() && !x.is_number())
    wire::refuse_value(name, "the id of a message: a text or a number", x);
  return x.is_string() ? x.get<std::string>() : x.dump();
}

std::optional<std::string> get_message_id(wire::fields& in, const char* name) {
  return in.has(name) ? std::optional{message_id(name, in.value(name))} : std::nullopt;
}

} // namespace parley::ctl::transfer
