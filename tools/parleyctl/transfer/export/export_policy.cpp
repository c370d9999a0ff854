#include "tools/parleyctl/transfer/export/export_policy.hpp"

#include "tools/parleyctl/transfer/export/export_line.hpp"
#include "tools/parleyctl/transfer/line_words.hpp"

#include <algorithm>

namespace parley::ctl::transfer {

namespace {

export_line line_of(const wire::room_type& x) {
  export_line result{{"type", "room_type"}, {"room_type", x.type}};
  for (auto& role : x.roles)
    result["roles"].push_back({{"name", role.name}, {"can", role.can}, {"rank", role.rank}});
  put_flag(result, "hide_member_events", x.hide_member_events);
  put_flag(result, "threads_apart", x.threads_apart);
  put_flag(result, "push_every_message", x.push_every_message);
  put_text(result, "watcher_role", x.watcher_role);
  return result;
}

export_line line_of(const wire::rights_profile& x) {
  export_line result{{"type", "rights_profile"}, {"profile", x.profile}};
  if (!x.allow.empty())
    result["allow"] = x.allow;
  if (!x.deny.empty())
    result["deny"] = x.deny;
  return result;
}

/// Releases before 0.6.0 accepted these separators and read them as spaces. An import refuses them.
std::string without_columns(std::string_view lines) {
  std::string result{lines};
  for (auto separator : wire::column_separators)
    for (size_t at = 0; (at = result.find(separator, at)) != std::string::npos;)
      result.replace(at, separator.size(), " ");
  return result;
}

/// Adds the lists of a room type, or without one those of the tenant. Returns false if the API key
/// may not read them.
bool add_word_lists(node_session& node, std::string_view type, std::string& out) {
  for (uint8_t i = 0; i < wire::word_actions; ++i) {
    auto list = node.ask_if_allowed<wire::listed_words>(
      wire::ask_words{static_cast<wire::word_action>(i), type});
    if (!list)
      return false;
    export_line line{{"type", "words"}, {"action", word_action_names[i]}};
    put_text(line, "room_type", type);
    line["lines"] = without_columns(list->lines);
    out += list->lines.empty() ? "" : text_of_line(line);
  }
  return true;
}

void add_rights(node_session& node, wire::rights all, exported_policy& out) {
  std::ranges::sort(all.room_types, {}, &wire::room_type::type);
  std::ranges::sort(all.profiles, {}, &wire::rights_profile::profile);
  for (auto& type : all.room_types)
    out.lines += text_of_line(line_of(type));
  for (auto& profile : all.profiles)
    out.lines += text_of_line(line_of(profile));
  for (auto& type : all.room_types)
    if (!add_word_lists(node, type.type, out.lines)) {
      out.left_out += "left out any word lists of room types, which need the scope moderate\n";
      return;
    }
}

/// Returns a line for the summary if the app has settings, which belong into its setup file.
std::string app_settings_left_out(node_session& node) try {
  auto x = node.ask<wire::app_settings>(wire::ask_settings{});
  auto has_any = x.registration != wire::registration::local || !x.directory.empty()
                 || !x.room_type.empty() || x.presence != wire::visibility::contacts || x.search;
  for (uint8_t i = 0; i < wire::word_actions && !has_any; ++i)
    has_any = !node.ask<wire::listed_words>(wire::ask_app_words{static_cast<wire::word_action>(i)})
                 .lines.empty();
  return has_any ? "left out the app's settings and word lists; apply them with a setup file\n"
                 : "";
} catch (const refused& why) {
  if (why.code != ec::unsupported)
    throw;
  return {};
}

/// Returns a line for the summary of an export outside of all tenants.
std::string other_tenants(node_session& node) {
  auto page = node.ask_if_allowed<wire::tenants_page>(wire::list_tenants{{{}, 1}});
  if (page && page->tenants.empty())
    return {};
  return std::string{page ? "left out all tenants" : "left out any tenants"}
         + "; --tenant NAME exports one\n";
}

} // namespace

exported_policy export_policy(node_session& node, tenancy where) try {
  exported_policy result;
  if (auto all = node.ask_if_allowed<wire::rights>(wire::ask_rights{})) {
    add_rights(node, *all, result);
    result.left_out += app_settings_left_out(node);
  } else {
    result.left_out += std::string{"left out any room types and profiles of rights, which need "}
                       + (where.is_bound ? "an unbound key with " : "") + "the scope configure\n";
  }
  if (!where.in_tenant)
    result.left_out += other_tenants(node);
  else if (!add_word_lists(node, {}, result.lines))
    result.left_out += "left out any word lists of the tenant, which need the scope moderate\n";
  return result;
} catch (const refused& why) {
  if (why.code != ec::unsupported) // A deployment of an older format has none of this.
    throw;
  return {};
}

} // namespace parley::ctl::transfer
