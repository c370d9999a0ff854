#include "actors/core/web/app_names.hpp"

#include "schema/app_ids.hpp"
#include "schema/id_text.hpp"

#include <algorithm>

namespace parley::core {

namespace {

struct naming_field {
  const char* name;
  std::string_view user_mark; ///< Stands before the name of a user.
  std::string_view scope{};   ///< Stands before an app's id when that is resolved.
};

constexpr naming_field naming_fields[]{{"name", "@"},
                                       {"conversation", "@"},
                                       {"to", "@"},
                                       {"room", ""},
                                       {"members", ""},
                                       {"mentions", ""},
                                       {"owner", ""},
                                       {"member", ""},
                                       {"user", ""},
                                       {"users", ""},
                                       {"names", ""},
                                       {"sender", ""},
                                       {"outsiders", "", no_tenant_mark}};

/// The lists whose objects have such fields too.
constexpr const char* nesting_fields[]{"messages", "reactions", "members",
                                       "bans",     "ballots",   "mention_spans"};

/// Calls `f` with each text in these fields, and with its field.
template <class Json, class F>
void for_each_name(Json& arguments, F f) {
  for (auto& field : naming_fields)
    if (auto at = arguments.find(field.name); at != arguments.end())
      for (auto& value : *at) // A single value is a range of itself.
        if (value.is_string())
          f(value, field);
  for (auto name : nesting_fields)
    if (auto at = arguments.find(name); at != arguments.end() && at->is_array())
      for (auto& inner : *at)
        for_each_name(inner, f);
}

} // namespace

bool is_app_name(std::string_view x) noexcept {
  return x.starts_with(app_id_mark) || x.starts_with(room_key_mark);
}

void app_names::find_in(const nlohmann::json& arguments) {
  for_each_name(arguments, [this](const nlohmann::json& value, const naming_field& field) {
    if (auto& text = value.get_ref<const std::string&>(); is_app_name(text))
      meanings_.emplace(std::string{field.scope} + text, "");
  });
}

void app_names::add(std::string_view text) {
  if (is_app_name(text))
    meanings_.emplace(text, "");
}

std::optional<std::string> app_names::next_unknown() const {
  auto at = std::ranges::find_if(meanings_, [](const auto& x) { return x.second.empty(); });
  return at == meanings_.end() ? std::nullopt : std::optional{at->first};
}

void app_names::learn(const std::string& text, const wire::resolved& x) {
  meanings_[text] = x.name.empty() ? in_hex(x.room) : std::string{x.name};
}

std::string app_names::meaning_of(std::string_view text) const {
  auto at = meanings_.find(text);
  return at == meanings_.end() ? std::string{text} : at->second;
}

void app_names::replace_in(nlohmann::json& arguments) const {
  for_each_name(arguments, [this](nlohmann::json& value, const naming_field& field) {
    auto text = value.get<std::string>();
    value = std::string{text.starts_with(app_id_mark) ? field.user_mark : ""}
            + meaning_of(std::string{is_app_name(text) ? field.scope : ""} + text);
  });
}

std::string app_names::as_written(std::string_view text) const {
  std::string result{text};
  for (auto& [written, meaning] : meanings_)
    for (auto& form : {"@" + meaning, meaning})
      if (auto at = result.find(form); !meaning.empty() && at != std::string::npos)
        result.replace(
          at, form.size(),
          written.substr(written.starts_with(no_tenant_mark) ? no_tenant_mark.size() : 0));
  return result;
}

} // namespace parley::core
