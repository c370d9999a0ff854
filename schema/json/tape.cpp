#include "schema/json/tape.hpp"

namespace parley::wire {

namespace {

void append_tokens(json_tape& tape, std::string_view name, const nlohmann::json& x) {
  auto at = tape.size();
  auto& value = tape.emplace_back(name).value;
  if (x.is_object()) {
    value = json_token::object{};
    for (auto& [key, member] : x.get_ref<const nlohmann::json::object_t&>())
      append_tokens(tape, key, member);
  } else if (x.is_array()) {
    value = json_token::list{};
    for (auto& item : x)
      append_tokens(tape, {}, item);
  } else if (x.is_string()) {
    value = std::string_view{x.get_ref<const std::string&>()};
  } else if (x.is_boolean()) {
    value = x.get<bool>();
  } else if (x.is_number_float()) {
    value = x.get<double>();
  } else if (x.is_number_unsigned() || (x.is_number() && x.get<int64_t>() >= 0)) {
    value = x.get<uint64_t>();
  } else if (x.is_number()) {
    value = x.get<int64_t>();
  }
  tape[at].size = tape.size() - at;
}

} // namespace

nlohmann::json json_token::tree() const {
  auto make = [this]<class T>(const T& x) {
    nlohmann::json result;
    if constexpr (std::is_same_v<T, object>) {
      result = nlohmann::json::object();
      for (auto& inner : *this)
        result[std::string{inner.name}] = inner.tree();
    } else if constexpr (std::is_same_v<T, list>) {
      result = nlohmann::json::array();
      for (auto& inner : *this)
        result.push_back(inner.tree());
    } else {
      result = x;
    }
    return result;
  };
  return std::visit(make, value);
}

json_tape tape_of(const nlohmann::json& x) {
  json_tape result;
  result.reserve(x.size() + 1);
  append_tokens(result, {}, x);
  return result;
}

} // namespace parley::wire
