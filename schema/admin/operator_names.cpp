#include "schema/admin/operator_names.hpp"

#include "schema/app_ids.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/tenants.hpp"

#include <algorithm>

namespace parley::admin {

bool is_marked_user(std::string_view text) noexcept {
  auto is_id = text.starts_with(tenant_mark) ? text.find("/id:") < text.find("/key:")
                                             : text.starts_with(app_id_mark);
  return is_id && is_marked(text);
}

bool is_marked_room(std::string_view text) noexcept {
  return is_marked(text) && !is_marked_user(text);
}

std::string why_no_tenant(std::string_view text) {
  return is_tenant_name(text) ? ""
                              : "the name of a tenant must be 1 to "
                                  + std::to_string(limits::tenant_bytes) + " bytes of UTF-8";
}

std::optional<user_id> id_of_user(std::string_view resolved) {
  if (resolved.starts_with(app_id_mark))
    return parse_hex<user_id>(resolved.substr(app_id_mark.size()));
  auto name = normalize_name(resolved.substr(resolved.starts_with('@') ? 1 : 0));
  return name ? std::optional{user_of(*name)} : std::nullopt;
}

operator_names operator_names::within(std::string_view tenant) const {
  auto result = *this;
  result.tenant_ = tenant;
  return result;
}

std::string operator_names::resolve(std::string_view text) const {
  std::string whole{text};
  if (!tenant_.empty() && !text.starts_with(tenant_mark))
    whole.insert(0, std::string{tenant_mark} + tenant_ + "/");
  return ask_(nobody_in({0}), whole).value_or(std::string{text});
}

std::string operator_names::user(std::string_view text) const {
  if (!is_marked_user(text))
    return std::string{text};
  auto id = text.starts_with(app_id_mark) ? parse_hex<user_id>(text.substr(app_id_mark.size()))
                                          : std::nullopt;
  auto name = id ? ask_(*id, {}) : std::nullopt;
  if (!name)
    return resolve(text);
  return user_of(*name) == *id ? *name : std::string{text};
}

/// An app's id may have commas, but a name has none.
std::string operator_names::conversation(std::string_view text) const {
  if (is_marked_room(text))
    return resolve(text);
  auto comma =
    std::min(text.find("," + std::string{app_id_mark}), text.find("," + std::string{tenant_mark}));
  if (comma == std::string_view::npos)
    comma = text.rfind(',');
  if (comma == std::string_view::npos)
    return std::string{text};
  return user(text.substr(0, comma)) + "," + user(text.substr(comma + 1));
}

std::string name_in(const facts& answer) {
  auto name = answer.empty() ? nullptr : std::get_if<std::string>(&answer.front().value);
  return name != nullptr ? *name : std::string{};
}

} // namespace parley::admin
