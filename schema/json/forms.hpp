#pragma once

#include "schema/id_text.hpp"
#include "schema/json/fields.hpp"
#include "schema/json/json.hpp"
#include "schema/json/writer.hpp"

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

/// Returns the members that `Struct` writes, for code that looks into them or changes them.
template <class Struct, class T>
nlohmann::json tree_of(const T& x) {
  json_writer out;
  out.object([&] { Struct::write(out, x); });
  return nlohmann::json::parse(std::move(out).take());
}

// -- by the type of the field -----------------------------------------------------------------

void write_value(json_writer& out, std::string_view name, std::string_view x);
void write_value(json_writer& out, std::string_view name, const char* x) = delete; // Not as true.
void write_value(json_writer& out, std::string_view name, bool x);
void write_value(json_writer& out, std::string_view name, uint32_t x);
void write_value(json_writer& out, std::string_view name, uint64_t x);
void write_value(json_writer& out, std::string_view name, time_us x);
void write_value(json_writer& out, std::string_view name, double x);
void write_value(json_writer& out, std::string_view name, const std::vector<std::string_view>& xs);
void write_value(json_writer& out, std::string_view name, const std::vector<uint64_t>& xs);

template <class Tag>
void write_value(json_writer& out, std::string_view name, wide_id<Tag> x) {
  out.key(name).hex({x.high, x.low});
}

template <class Tag>
void write_value(json_writer& out, std::string_view name, const std::vector<wide_id<Tag>>& xs) {
  out.key(name).list(xs, [&out](auto x) { out.hex({x.high, x.low}); });
}

template <class T>
void read_value(fields& in, const char* name, T& x) {
  x = in.get(name, std::move(x));
}

void write_bytes(json_writer& out, std::string_view name, std::string_view x);
void read_bytes(fields& in, const char* name, std::string_view& x);

/// A time in a request, where small numbers are doubted.
void write_asked_time(json_writer& out, std::string_view name, time_us x);
void read_asked_time(fields& in, const char* name, time_us& x);

/// A field without a value is `true`.
void read_truth(fields& in, const char* name);

template <class Enum>
void write_enum(json_writer& out, std::string_view name, Enum x, word_list words) {
  auto at = static_cast<size_t>(x);
  write_value(out, name, at < words.size() ? words[at] : "unknown");
}

template <class Enum>
void read_enum(fields& in, const char* name, Enum& x, word_list words) {
  x = static_cast<Enum>(in.get_word(name, words, static_cast<size_t>(x)));
}

template <class Struct, class T>
void write_object(json_writer& out, std::string_view name, const T& x) {
  out.key(name).object([&] { Struct::write(out, x); });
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
void write_object(json_writer& out, std::string_view name, const std::shared_ptr<const T>& x) {
  write_object<Struct>(out, name, *x);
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
void write_objects(json_writer& out, std::string_view name, const std::vector<T>& xs) {
  out.key(name).list(xs, [&](auto& x) { out.object([&] { Struct::write(out, x); }); });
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
void write_name(json_writer& out, std::string_view name, std::string_view x);
void read_name(fields& in, const char* name, std::string_view& x);

/// A number that Cap'n Proto could not tell from a missing one if it were 0.
void write_positive(json_writer& out, std::string_view name, uint32_t x);
void read_positive(fields& in, const char* name, uint32_t& x);

/// A number in a string, because JavaScript would round it.
void write_decimal(json_writer& out, std::string_view name, uint64_t x);
void read_decimal(fields& in, const char* name, uint64_t& x);

/// The same. A request without it gets a number from the node.
void write_own_counter(json_writer& out, std::string_view name, uint64_t x);
void read_own_counter(fields& in, const char* name, uint64_t& x);

/// 16 hexadecimal digits.
void write_short_id(json_writer& out, std::string_view name, device_id x);
void write_short_id(json_writer& out, std::string_view name, uint64_t x);
void read_short_id(fields& in, const char* name, device_id& x);
void read_short_id(fields& in, const char* name, uint64_t& x);

/// Bytes in base64, where hexadecimal digits would be too long.
void write_base64(json_writer& out, std::string_view name, std::string_view x);
void write_base64(json_writer& out, std::string_view name, const std::vector<std::string_view>& xs);
void read_base64(fields& in, const char* name, std::string_view& x);
void read_base64(fields& in, const char* name, std::vector<std::string_view>& xs);

/// The end of a range. A day alone stands for its last microsecond.
void write_end_time(json_writer& out, std::string_view name, time_us x);
void read_end_time(fields& in, const char* name, time_us& x);

/// A time that the node wrote and that only names something, so it is never doubted.
void write_exact_time(json_writer& out, std::string_view name, time_us x);
void read_exact_time(fields& in, const char* name, time_us& x);

/// A time, or "forever".
void write_end_of_mute(json_writer& out, std::string_view name, time_us x);
void read_end_of_mute(fields& in, const char* name, time_us& x);

/// "2026-11-30" for the start of that day in UTC.
void write_day(json_writer& out, std::string_view name, time_us x);
void read_day(fields& in, const char* name, time_us& x);

/// The number of a shard.
void write_feed(json_writer& out, std::string_view name, uint8_t x);
void read_feed(fields& in, const char* name, uint8_t& x);

/// A code of a later version is read as `internal`.
void write_error_code(json_writer& out, std::string_view name, ec x);
void read_error_code(fields& in, const char* name, ec& x);

/// The text of a JSON object stands there as the object.
void write_json(json_writer& out, std::string_view name, std::string_view x);
void read_json(fields& in, const char* name, std::string_view& x);

/// The same for an array of webhook events.
void write_events(json_writer& out, std::string_view name, std::string_view x);
void read_events(fields& in, const char* name, std::string_view& x);

/// Users by their names alone.
void write_names(json_writer& out, std::string_view name, const std::vector<reader>& xs);
void read_names(fields& in, const char* name, std::vector<reader>& xs);

/// Messages in the frames in which they were stored.
void write_message(json_writer& out, std::string_view name, std::string_view x);
void write_message(json_writer& out, std::string_view name,
                   const std::vector<std::string_view>& xs);
void read_message(fields& in, const char* name, std::string_view& x);
void read_message(fields& in, const char* name, std::vector<std::string_view>& xs);

/// The id behind which a page begins. It may be blank, as in `?page=`.
template <class Id>
void write_page(json_writer& out, std::string_view name, Id x) {
  write_value(out, name, x);
}

template <class Id>
void read_page(fields& in, const char* name, Id& x) {
  if (!in.is_blank(name))
    read_value(in, name, x);
}

// -- shapes that several sources use ----------------------------------------------------------

void write_content(json_writer& out, const content& x);
void read_content(fields& in, content& x);

void write_message_body(json_writer& out, const message& x);
void read_message_body(fields& in, message& x);

void write_picture_address(json_writer& out, const annotation& x);
void write_picture_address(json_writer& out, const conversation& x);
void write_picture_address(json_writer& out, const room& x);

void read_picture_address(fields& in, auto&) {
  in.get<std::string_view>("picture_url");
}

void write_picture_size(json_writer& out, const file& x);
void read_picture_size(fields& in, file& x);

void write_file_address(json_writer& out, const sealed_file& x);
void read_file_address(fields& in, sealed_file& x);
void write_file_address(json_writer& out, const thumbnail& x);
void read_file_address(fields& in, thumbnail& x);

/// Returns the `page` behind a row of a list: "ID.TIME.FLAGS", with 1 for pinned and 2 for a time
/// that is a sort time.
inline std::string list_page_text(conversation_id id, time_us time, bool pinned,
                                  bool by_sort_time) {
  return in_hex(id) + "." + std::to_string(time) + "."
         + std::to_string((pinned ? 1 : 0) + (by_sort_time ? 2 : 0));
}

} // namespace parley::wire
