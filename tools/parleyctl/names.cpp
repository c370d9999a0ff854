#include "tools/parleyctl/names.hpp"

#include "schema/app_ids.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/rows/audit_rows.hpp"
#include "tools/parleyctl/console.hpp"
#include "tools/parleyctl/patient_connection.hpp"

namespace parley::ctl {

std::optional<conversation_id> read_conversation(const std::string& text) {
  auto comma = text.find(',');
  if (comma == std::string::npos)
    return parse_hex<conversation_id>(text);
  auto one = normalize_name(text.substr(0, comma));
  auto other = normalize_name(text.substr(comma + 1));
  if (!one || !other)
    return std::nullopt;
  return direct_conversation(user_of(*one), user_of(*other));
}

admin::operator_names names_at_node(const options& how) {
  return admin::operator_names{[&how](user_id to, std::string_view text) {
    auto here = how;
    here.at.reset(); // All nodes have the same names.
    auto said =
      patient_connection{here}.try_asking(admin::give_command{to, resolve_name{std::string{text}}});
    if (auto found = std::get_if<facts>(&said.body))
      return std::optional{admin::name_in(*found)};
    if (said.code == ec::unknown_user)
      return std::optional<std::string>{};
    auto is_older = said.code == ec::unsupported || said.code == ec::malformed;
    if (is_older && text.empty()) // Such a node knows only internal ids.
      return std::optional{std::string{}};
    throw command_failed{said.status, is_older ? "not all nodes can look up " + std::string{text}
                                                   + " yet: finish the upgrade"
                                               : said.text};
  }};
}

admin::addressee user_named(const options& how, const std::string& text) {
  auto name = names_at_node(how).user(text);
  if (name.starts_with(app_id_mark))
    if (auto id = parse_hex<user_id>(std::string_view{name}.substr(app_id_mark.size())))
      return *id;
  return name;
}

conversation_id conversation_named(const options& how, const std::string& text,
                                   std::string_view tenant) {
  auto id = read_conversation(names_at_node(how).within(tenant).conversation(text));
  if (!id)
    throw command_failed{failed, "the node knows no conversation " + text};
  return *id;
}

void require_tenants(const options& how) {
  auto here = how;
  here.at.reset();
  auto said = patient_connection{here}.try_asking(
    admin::list_entries{.what = admin::list_entries::kind::tenants, .limit = 1});
  if (said.code == ec::unsupported || said.code == ec::malformed)
    throw command_failed{failed, "this node has no tenants yet: finish the upgrade"};
  if (said.status != done)
    throw command_failed{said.status, said.text};
}

/// Both came with the same release. The page is behind all records, so this is no audited read.
void require_key_expiry(const options& how) {
  auto here = how;
  here.at.reset();
  auto said = patient_connection{here}.try_asking(
    admin::ask_audit{.page = std::string(audit_rows::id_bytes, '\xff'), .limit = 1});
  if (said.code == ec::unsupported)
    throw command_failed{failed, "keys that expire need disk format 14 on all nodes"};
}

} // namespace parley::ctl
