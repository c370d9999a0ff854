#include "actors/core/web/json_input.hpp"

#include "schema/limits/http.hpp"

#include <simdjson.h>

#include <new>

namespace parley::core {

namespace {

/// The parser keeps its buffers, and refuses what exceeds them.
simdjson::dom::parser make_json_parser() {
  simdjson::dom::parser result{limits::web_body_bytes};
  if (result.allocate(limits::web_body_bytes, limits::json_nesting) != simdjson::SUCCESS)
    throw std::bad_alloc{};
  return result;
}

bool append_element(wire::json_tape& tape, std::string_view name, simdjson::dom::element x);

/// Each name is compared with all before it, so large objects are declined.
bool append_members(wire::json_tape& tape, simdjson::dom::object members) {
  constexpr size_t most_members = 32;
  if (members.size() > most_members)
    return false;
  auto first = tape.size();
  for (auto [name, value] : members) {
    for (auto at = first; at != tape.size(); at += tape[at].size)
      if (tape[at].name == name)
        return false;
    if (!append_element(tape, name, value))
      return false;
  }
  return true;
}

bool append_element(wire::json_tape& tape, std::string_view name, simdjson::dom::element x) {
  auto at = tape.size();
  auto& value = tape.emplace_back(name).value;
  auto is_ordinary = true;
  if (x.is_string()) {
    value = x.get_string().value();
  } else if (x.is_object()) {
    value = wire::json_token::object{};
    is_ordinary = append_members(tape, simdjson::dom::object(x));
  } else if (x.is_array()) {
    value = wire::json_token::list{};
    for (auto item : simdjson::dom::array(x))
      is_ordinary = is_ordinary && append_element(tape, {}, item);
  } else if (x.is_uint64()) {
    value = x.get_uint64().value();
  } else if (x.is_int64()) {
    value = x.get_int64().value();
  } else if (x.is_double()) {
    value = x.get_double().value();
  } else if (x.is_bool()) {
    value = x.get_bool().value();
  }
  tape[at].size = tape.size() - at;
  return is_ordinary;
}

} // namespace

const wire::json_token* parse_ordinary_json(std::string_view text) {
  thread_local auto parser = make_json_parser();
  thread_local wire::json_tape tape;
  tape.clear();
  simdjson::dom::element root;
  if (text.empty() || text.size() > limits::web_body_bytes
      || parser.parse(text.data(), text.size()).get(root) != simdjson::SUCCESS)
    return nullptr;
  return append_element(tape, {}, root) ? tape.data() : nullptr;
}

} // namespace parley::core
