#pragma once

#include "schema/id_text.hpp"
#include "schema/json/fields.hpp"
#include "schema/json/json.hpp"

#include <string_view>
#include <vector>

// The ways in which one field is written into an object and read from one. The generated
// client.json.hpp calls these. A reader leaves the value as it is if the field is not given.

namespace parley::wire {

template <class T>
bool is_empty(const T& x) {
  if constexpr (requires { x.empty(); })
    return x.empty();
  else
    return x == T{};
}

// -- by the type of the field -----------------------------------------------------------------

void write_value(nlohmann::json& out, const char* name, std::string_view x);
void write_value(nlohmann::json& out, const char* name, bool x);
void write_value(nlohmann::json& out, const char* name, uint32_t x);
void write_value(nlohmann::json& out, const char* name, uint64_t x);
void write_value(nlohmann::json& out, const char* name, time_us x);
void write_value(nlohmann::json& out, const char* name, double x);
void write_value(nlohmann::json& out, const char* name, const std::vector<std::string_view>& xs);
void write_value(nlohmann::json& out, const char* name, const std::vector<uint64_t>& xs);

template <class Tag>
void write_value(nlohmann::json& out, const char* name, wide_id<Tag> x) {
  write_value(out, name, in_hex(x));
}

template <class T>
void read_value(fields& in, const char* name, T& x) {
  x = in.get(name, std::move(x));
}

void write_bytes(nlohmann::json& out, const char* name, std::string_view x);
void read_bytes(fields& in, const char* name, std::string_view& x);

/// A time in a request, where small numbers are doubted.
void write_asked_time(nlohmann::json& out, const char* name, time_us x);
void read_asked_time(fields& in, const char* name, time_us& x);

/// A field without a value is `true`.
void read_truth(fields& in, const char* name);

template <class Enum>
void write_enum(nlohmann::json& out, const char* name, Enum x, word_list words) {
  auto at = static_cast<size_t>(x);
  write_value(out, name, at < words.size() ? words[at] : "unknown");
}

template <class Enum>
void read_enum(fields& in, const char* name, Enum& x, word_list words) {
  x = static_cast<Enum>(in.get_word(name, words, static_cast<size_t>(x)));
}

template <class Struct, class T>
void write_object(nlohmann::json& out, const char* name, const T& x) {
  Struct::write(out[name], x);
}

template <class Struct, class T>
void read_object(fields& in, const char* name, T& x) {
  if (!in.has(name))
    return;
  auto inner = in.inner(name);
  Struct::read(inner, x);
  inner.end();
}

template <class Struct, class T>
void write_object(nlohmann::json& out, const char* name, const std::shared_ptr<const T>& x) {
  Struct::write(out[name], *x);
}

template <class Struct, class T>
void read_object(fields& in, const char* name, std::shared_ptr<const T>& x) {
  if (!in.has(name))
    return;
  T value;
  read_object<Struct>(in, name, value);
  x = std::make_shared<const T>(std::move(value));
}

template <class Struct, class T>
void write_objects(nlohmann::json& out, const char* name, const std::vector<T>& xs) {
  auto& list = out[name] = nlohmann::json::array();
  for (auto& x : xs)
    Struct::write(list.emplace_back(), x);
}

template <class Struct, class T>
void read_objects(fields& in, const char* name, std::vector<T>& xs) {
  for (auto& element : in.list(name)) {
    Struct::read(element, xs.emplace_back());
    element.end();
  }
}

// -- by $form ---------------------------------------------------------------------------------

/// A user, with or without the @ that stands before names in paths.
void write_name(nlohmann::json& out, const char* name, std::string_view x);
void read_name(fields& in, const char* name, std::string_view& x);

/// A number in a string, because JavaScript would round it.
void write_decimal(nlohmann::json& out, const char* name, uint64_t x);
void read_decimal(fields& in, const char* name, uint64_t& x);

/// The same. A request without it gets a number from the node.
void write_own_counter(nlohmann::json& out, const char* name, uint64_t x);
void read_own_counter(fields& in, const char* name, uint64_t& x);

/// 16 hexadecimal digits.
void write_short_id(nlohmann::json& out, const char* name, device_id x);
void write_short_id(nlohmann::json& out, const char* name, uint64_t x);
void read_short_id(fields& in, const char* name, device_id& x);
void read_short_id(fields& in, const char* name, uint64_t& x);

/// Bytes in base64, where hexadecimal digits would be too long.
void write_base64(nlohmann::json& out, const char* name, std::string_view x);
void write_base64(nlohmann::json& out, const char* name, const std::vector<std::string_view>& xs);
void read_base64(fields& in, const char* name, std::string_view& x);
void read_base64(fields& in, const char* name, std::vector<std::string_view>& xs);

/// The end of a range. A day alone stands for its last microsecond.
void write_end_time(nlohmann::json& out, const char* name, time_us x);
void read_end_time(fields& in, const char* name, time_us& x);

/// A time that the node wrote and that only names something, so it is never doubted.
void write_exact_time(nlohmann::json& out, const char* name, time_us x);
void read_exact_time(fields& in, const char* name, time_us& x);

/// A time, or "forever".
void write_end_of_mute(nlohmann::json& out, const char* name, time_us x);
void read_end_of_mute(fields& in, const char* name, time_us& x);

/// "2026-11-30" for the start of that day in UTC.
void write_day(nlohmann::json& out, const char* name, time_us x);
void read_day(fields& in, const char* name, time_us& x);

/// The number of a shard.
void write_feed(nlohmann::json& out, const char* name, uint8_t x);
void read_feed(fields& in, const char* name, uint8_t& x);

/// A code of a later version is read as `internal`.
void write_error_code(nlohmann::json& out, const char* name, ec x);
void read_error_code(fields& in, const char* name, ec& x);

/// The text of a JSON object stands there as the object.
void write_json(nlohmann::json& out, const char* name, std::string_view x);
void read_json(fields& in, const char* name, std::string_view& x);

/// The same for an array of webhook events.
void write_events(nlohmann::json& out, const char* name, std::string_view x);
void read_events(fields& in, const char* name, std::string_view& x);

/// Users by their names alone.
void write_names(nlohmann::json& out, const char* name, const std::vector<reader>& xs);
void read_names(fields& in, const char* name, std::vector<reader>& xs);

/// Messages in the frames in which they were stored.
void write_message(nlohmann::json& out, const char* name, std::string_view x);
void write_message(nlohmann::json& out, const char* name, const std::vector<std::string_view>& xs);
void read_message(fields& in, const char* name, std::string_view& x);
void read_message(fields& in, const char* name, std::vector<std::string_view>& xs);

/// The id behind which a page begins. It may be blank, as in `?page=`.
template <class Id>
void write_page(nlohmann::json& out, const char* name, Id x) {
  write_value(out, name, x);
}

template <class Id>
void read_page(fields& in, const char* name, Id& x) {
  if (!in.is_blank(name))
    read_value(in, name, x);
}

// -- shapes that several sources use ----------------------------------------------------------

void read_content(fields& in, content& x);

void write_message_body(nlohmann::json& out, const message& x);
void read_message_body(fields& in, message& x);

void write_picture_size(nlohmann::json& out, const file& x);
void read_picture_size(fields& in, file& x);

void write_file_address(nlohmann::json& out, const sealed_file& x);
void read_file_address(fields& in, sealed_file& x);
void write_file_address(nlohmann::json& out, const thumbnail& x);
void read_file_address(fields& in, thumbnail& x);

} // namespace parley::wire
