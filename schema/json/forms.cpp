#include "schema/json/forms.hpp"

#include "schema/identity.hpp"
#include "schema/json/request.hpp"
#include "schema/json/times.hpp"
#include "schema/text/base64.hpp"

#include <string>

namespace parley::wire {

using nlohmann::json;

namespace {

std::string_view bytes_of_base64(fields& in, const char* name, std::string_view text) {
  auto bytes = from_base64(text);
  if (bytes.empty() && !text.empty())
    in.refuse(name, "bytes in base64");
  return in.keep(std::move(bytes));
}

} // namespace

// -- by the type of the field -----------------------------------------------------------------

void write_value(json_writer& out, std::string_view name, std::string_view x) {
  out.key(name).string(x);
}

void write_value(json_writer& out, std::string_view name, bool x) {
  if (name != out.style.omitted_flag)
    out.key(name).raw(x ? "true" : "false");
}

void write_value(json_writer& out, std::string_view name, uint32_t x) {
  out.key(name).number(uint64_t{x});
}

void write_value(json_writer& out, std::string_view name, uint64_t x) {
  out.key(name).number(x);
}

void write_value(json_writer& out, std::string_view name, time_us x) {
  out.key(name).number(x);
}

void write_value(json_writer& out, std::string_view name, double x) {
  out.key(name).tree(x);
}

void write_value(json_writer& out, std::string_view name, const std::vector<std::string_view>& xs) {
  out.key(name).list(xs, [&out](auto x) { out.string(x); });
}

void write_value(json_writer& out, std::string_view name, const std::vector<uint64_t>& xs) {
  out.key(name).list(xs, [&out](auto x) { out.number(x); });
}

void write_bytes(json_writer& out, std::string_view name, std::string_view x) {
  write_value(out, name, to_hex(x));
}

void read_bytes(fields& in, const char* name, std::string_view& x) {
  x = in.get_bytes(name);
}

void write_asked_time(json_writer& out, std::string_view name, time_us x) {
  out.key(name).tree(time_in_request(x));
}

void read_asked_time(fields& in, const char* name, time_us& x) {
  read_value(in, name, x);
}

void read_truth(fields& in, const char* name) {
  if (!in.get<bool>(name))
    throw bad_json{"'" + std::string{name} + "' must be true, or be left out"};
}

// -- by $form ---------------------------------------------------------------------------------

void write_name(json_writer& out, std::string_view name, std::string_view x) {
  write_value(out, name, x);
}

void read_name(fields& in, const char* name, std::string_view& x) {
  x = user_in(in, name);
}

void write_positive(json_writer& out, std::string_view name, uint32_t x) {
  write_value(out, name, x);
}

void read_positive(fields& in, const char* name, uint32_t& x) {
  read_value(in, name, x);
  if (x == 0 && in.has(name))
    throw bad_json{"'" + std::string{name} + "' must be at least 1"};
}

void write_decimal(json_writer& out, std::string_view name, uint64_t x) {
  write_value(out, name, std::to_string(x));
}

void read_decimal(fields& in, const char* name, uint64_t& x) {
  read_value(in, name, x);
}

void write_own_counter(json_writer& out, std::string_view name, uint64_t x) {
  write_decimal(out, name, x);
}

void read_own_counter(fields& in, const char* name, uint64_t& x) {
  x = in.get(name, in.by().counter);
}

void write_short_id(json_writer& out, std::string_view name, device_id x) {
  write_short_id(out, name, x.value);
}

void write_short_id(json_writer& out, std::string_view name, uint64_t x) {
  out.key(name).hex({x});
}

void read_short_id(fields& in, const char* name, device_id& x) {
  x = in.need<device_id>(name);
}

void read_short_id(fields& in, const char* name, uint64_t& x) {
  x = in.need<device_id>(name).value;
}

void write_base64(json_writer& out, std::string_view name, std::string_view x) {
  write_value(out, name, to_base64(x));
}

void write_base64(json_writer& out, std::string_view name,
                  const std::vector<std::string_view>& xs) {
  out.key(name).list(xs, [&out](auto x) { out.string(to_base64(x)); });
}

void read_base64(fields& in, const char* name, std::string_view& x) {
  x = bytes_of_base64(in, name, in.get<std::string_view>(name));
}

void read_base64(fields& in, const char* name, std::vector<std::string_view>& xs) {
  for (auto text : in.get<std::vector<std::string_view>>(name))
    xs.push_back(bytes_of_base64(in, name, text));
}

void write_end_time(json_writer& out, std::string_view name, time_us x) {
  write_asked_time(out, name, x);
}

void read_end_time(fields& in, const char* name, time_us& x) {
  x = in.get_end(name);
}

void write_exact_time(json_writer& out, std::string_view name, time_us x) {
  write_value(out, name, x);
}

void read_exact_time(fields& in, const char* name, time_us& x) {
  x = static_cast<time_us>(in.get<uint64_t>(name));
}

void write_end_of_mute(json_writer& out, std::string_view name, time_us x) {
  if (x == for_ever)
    out.key(name).string("forever");
  else
    out.key(name).number(x);
}

void read_end_of_mute(fields& in, const char* name, time_us& x) {
  read_value(in, name, x);
}

void write_day(json_writer& out, std::string_view name, time_us x) {
  write_value(out, name, to_day(x));
}

void read_day(fields& in, const char* name, time_us& x) {
  read_value(in, name, x);
}

void write_feed(json_writer& out, std::string_view name, uint8_t x) {
  write_value(out, name, uint32_t{x});
}

void read_feed(fields& in, const char* name, uint8_t& x) {
  auto feed = in.get<uint32_t>(name);
  if (feed >= shard_count)
    in.refuse(name, "0 to 63");
  x = static_cast<uint8_t>(feed);
}

void write_error_code(json_writer& out, std::string_view name, ec x) {
  write_value(out, name, parley::name_of(x));
}

void read_error_code(fields& in, const char* name, ec& x) {
  auto word = in.need<std::string_view>(name);
  x = ec::internal;
  for (int i = 0; i < static_cast<int>(ec::ec_count); ++i)
    if (parley::name_of(static_cast<ec>(i)) == word)
      x = static_cast<ec>(i);
}

void write_json(json_writer& out, std::string_view name, std::string_view x) {
  out.key(name);
  try {
    out.tree(parse_json(x));
  } catch (const bad_json&) { // Nodes check what they take, but a client may be lied to.
    out.raw("{}");
  }
}

void read_json(fields& in, const char* name, std::string_view& x) {
  if (!in.has(name))
    return;
  auto& value = in.value(name);
  if (!value.is_object())
    in.refuse(name, "an object");
  x = in.keep(value.dump(-1, ' ', false, json::error_handler_t::replace));
}

void write_events(json_writer& out, std::string_view name, std::string_view x) {
  write_json(out, name, x);
}

void read_events(fields& in, const char* name, std::string_view& x) {
  x = in.keep(in.value(name).dump(-1, ' ', false, json::error_handler_t::replace));
}

void write_names(json_writer& out, std::string_view name, const std::vector<reader>& xs) {
  out.key(name).list(xs, [&out](auto& x) { out.string(x.name); });
}

void read_names(fields& in, const char* name, std::vector<reader>& xs) {
  for (auto user : in.get<std::vector<std::string_view>>(name))
    xs.push_back({user_of(user), user});
}

} // namespace parley::wire
