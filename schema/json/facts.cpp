#include "schema/json/facts.hpp"

#include <algorithm>
#include <string>

namespace parley {

namespace {

struct value_json {
  nlohmann::json operator()(std::monostate) const {
    return nullptr;
  }

  nlohmann::json operator()(fact::bytes x) const {
    return x.count;
  }

  nlohmann::json operator()(std::chrono::microseconds x) const {
    return x.count();
  }

  nlohmann::json operator()(fact::moment x) const {
    return x.at;
  }

  nlohmann::json operator()(fact::list x) const {
    return x.count;
  }

  template <class T>
  nlohmann::json operator()(const T& x) const {
    return x;
  }
};

std::string member_name(std::string name) {
  std::replace(name.begin(), name.end(), '-', '_');
  return name;
}

/// Of a list: an object that says what it is, too.
nlohmann::json item_json(const fact& x) {
  auto value = std::visit(value_json{}, x.value);
  if (x.facts.empty())
    return value;
  auto result = facts_json(x.facts);
  result[member_name(x.name)] = std::move(value);
  return result;
}

} // namespace

nlohmann::json facts_json(const facts& x) {
  auto result = nlohmann::json::object();
  for (auto& item : x) {
    auto name = member_name(item.name);
    if (auto list = std::get_if<fact::list>(&item.value)) {
      auto& items = result[name] = nlohmann::json::array();
      for (auto& y : item.facts)
        items.push_back(item_json(y));
      if (list->count != item.facts.size())
        result[name + "_count"] = list->count;
    } else if (item.facts.empty()) {
      result[name] = std::visit(value_json{}, item.value);
    } else {
      result[name] = facts_json(item.facts);
    }
  }
  return result;
}

} // namespace parley
