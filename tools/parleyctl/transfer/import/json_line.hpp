#pragma once

#include "schema/json/fields.hpp"

#include <optional>
#include <string>
#include <string_view>

// One line of an import, and the kinds of values in it. What is wrong with a line is thrown as
// wire::bad_json. The limits are those that the node would apply, so that it refuses nothing later.

namespace parley::ctl::transfer {

enum class line_type : uint8_t {
  user,
  room,
  direct,
  message,
  member,
  ban,
  scheduled,
  block,
  room_type,
  rights_profile,
  words
};

/// Returns true for lines that belong to no conversation, and so may stand anywhere.
constexpr bool stands_alone(line_type x) noexcept {
  return x == line_type::user || x >= line_type::block;
}

/// A parsed line. Views of its fields last as long as it does.
class json_line {
public:
  explicit json_line(std::string_view text);

  json_line(const json_line&) = delete;
  json_line& operator=(const json_line&) = delete;

  line_type type() const noexcept {
    return type_;
  }

  wire::fields& fields() noexcept {
    return fields_;
  }

private:
  nlohmann::json value_;
  wire::json_asker nobody_;
  wire::json_context context_{nobody_};
  wire::fields fields_;
  line_type type_;
};

/// Throws "WHAT may have at most MOST UNIT, not COUNT" if there are more.
void check_limit(std::string_view what, uint64_t count, uint64_t most, std::string_view unit);

/// Returns a text of at most so many bytes; an empty one if the field is not given.
std::string_view get_text(wire::fields& in, const char* name, size_t most);

/// The same, where it must be given and not be empty.
std::string_view need_text(wire::fields& in, const char* name, size_t most);

/// Returns the name of a room type, a role or a profile of rights; an empty one if it is not given.
std::string_view get_rights_name(wire::fields& in, const char* name);

/// Returns id:ID as it is, and a name in its normal form. Either may stand behind outsider_mark.
std::string_view marked_user(wire::fields& in, const char* name, std::string_view text);
std::string_view need_user(wire::fields& in, const char* name);

/// Returns 0 if the field is not given.
time_us get_time(wire::fields& in, const char* name);

/// The same for the end of a mute or a ban, which may be 0 or "forever".
time_us get_end(wire::fields& in, const char* name);

/// Returns the text of the object `data`; an empty one if it is not given.
std::string_view get_data(wire::fields& in, size_t most);

/// Returns the id of a message, which is a text or a number.
std::string message_id(const char* name, const nlohmann::json& x);
std::optional<std::string> get_message_id(wire::fields& in, const char* name);

} // namespace parley::ctl::transfer
