#include "tools/parleyctl/transfer/export/export_accounts.hpp"

#include "schema/app_ids.hpp"
#include "schema/avatar.hpp"
#include "schema/identity.hpp"
#include "tools/parleyctl/transfer/export/export_line.hpp"
#include "tools/parleyctl/transfer/line_words.hpp"
#include "tools/parleyctl/transfer/profile_lookup.hpp"
#include "tools/parleyctl/transfer/shared_progress.hpp"

#include <set>

namespace parley::ctl::transfer {

namespace {

std::string id_or_name(std::string_view id, std::string_view name) {
  return id.empty() ? std::string{name} : std::string{app_id_mark}.append(id);
}

std::vector<std::string> blocked_by(node_session& node, std::string_view name) {
  std::vector<std::string> result;
  try {
    for (wire::list_blocks request{name};;) {
      auto page = node.ask<wire::contacts_page>(request);
      for (auto& one : page.contacts)
        result.emplace_back(one.name);
      if (!page.more || page.contacts.empty())
        return result;
      request.after = page.contacts.back().user;
    }
  } catch (const refused& why) {
    if (why.code != ec::unknown_user)
      throw;
    return {};
  }
}

} // namespace

export_accounts::export_accounts(session_pool& pool, bool in_tenant)
    : in_tenant_(in_tenant), for_unlisted_(pool.another()) {
  list(pool.one());
  std::vector<std::vector<std::string_view>> groups;
  for (auto& [name, known] : by_name_) {
    if (known.is_service)
      continue;
    if (groups.empty() || groups.back().size() == profiles_at_once)
      groups.emplace_back();
    groups.back().push_back(name);
  }
  shared_progress progress{"users", by_name_.size() - services_.size()};
  pool.for_each(groups.size(), [&](node_session& node, size_t i) {
    read_people(node, groups[i]);
    progress.add(groups[i].size());
  });
  std::erase_if(by_name_, [](auto& x) { return !x.second.is_service && x.second.line.empty(); });
}

void export_accounts::list(node_session& node) {
  wire::list_accounts request;
  do {
    auto page = node.ask<wire::accounts_page>(request);
    for (auto& x : page.accounts) {
      auto marked = id_or_name(x.id, x.name);
      auto locked = x.locked_until != 0 ? x.locked_by_app : x.locked; // Older nodes say only that.
      by_name_.emplace(x.name, account{marked, x.service, locked, x.locked_until, x.confined,
                                       std::string{x.directory}, std::string{x.rights},
                                       x.deactivated, x.moderator});
      if (x.service)
        services_.emplace_back(x.name);
    }
    request.after = page.next;
  } while (request.after);
}

void export_accounts::read_people(node_session& node, const std::vector<std::string_view>& names) {
  auto take = [&](size_t i, const wire::user_profile& profile) {
    auto& known = by_name_.find(names[i])->second;
    export_line line{{"type", "user"}, {"user", known.marked}};
    put_text(line, "display_name", profile.shown.display_name);
    if (!avatar_file(profile.shown.avatar)) { // The other deployment lacks that file.
      put_text(line, "avatar", profile.shown.avatar);
      put_flag(line, "avatar_trusted", profile.avatar_trusted);
    }
    put_flag(line, "locked", known.locked);
    put_time(line, "locked_until", known.locked_until);
    put_flag(line, "deactivated", known.deactivated);
    put_flag(line, "confined", known.confined);
    put_flag(line, "moderator", known.moderator);
    put_text(line, "directory", known.directory);
    put_text(line, "rights", known.rights);
    put_data(line, profile.data);
    known.display_name = profile.shown.display_name;
    known.line = text_of_line(line);
    known.blocked = blocked_by(node, names[i]);
  };
  look_up_profiles(node, names, [](size_t) { return true; }, take);
}

/// A person whose account the tenant has is no outsider, but was made after the listing.
std::optional<export_accounts::account> export_accounts::look_up(std::string_view name) const {
  std::optional<account> result;
  auto take = [&](size_t, const wire::user_profile& x) {
    if (x.service)
      result = account{std::string{name}, true};
    else if (!has_account(for_unlisted_, name))
      result = account{.marked = std::string{outsider_mark} + id_or_name(x.id, name),
                       .display_name = std::string{x.shown.display_name}};
  };
  look_up_profiles(for_unlisted_, {name}, [](size_t) { return true; }, take);
  return result;
}

const export_accounts::account* export_accounts::find(std::string_view name) const {
  if (auto at = by_name_.find(name); at != by_name_.end())
    return &at->second;
  if (!in_tenant_ || normalize_name(name) != name)
    return nullptr;
  std::scoped_lock lock{mutex_};
  auto at = unlisted_.find(name);
  if (at == unlisted_.end())
    at = unlisted_.emplace(name, look_up(name)).first;
  return at->second ? &*at->second : nullptr;
}

const std::string* export_accounts::marked(std::string_view name) const {
  auto known = find(name);
  return known != nullptr ? &known->marked : nullptr;
}

std::string_view export_accounts::display_name(std::string_view name) const {
  return find(name)->display_name;
}

std::vector<std::string_view> export_accounts::user_lines() const {
  std::map<std::string_view, std::string_view> sorted;
  for (auto& [name, known] : by_name_)
    if (!known.is_service)
      sorted.emplace(known.marked, known.line);
  std::vector<std::string_view> result;
  result.reserve(sorted.size());
  for (auto& [user, line] : sorted)
    result.push_back(line);
  return result;
}

std::vector<std::string> export_accounts::block_lines() const {
  std::set<std::pair<std::string_view, std::string_view>> sorted;
  for (auto& [name, known] : by_name_)
    for (auto& blocked : known.blocked)
      if (auto other = marked(blocked))
        sorted.emplace(known.marked, *other);
  std::vector<std::string> result;
  result.reserve(sorted.size());
  for (auto& [user, other] : sorted)
    result.push_back(text_of_line({{"type", "block"}, {"user", user}, {"other", other}}));
  return result;
}

} // namespace parley::ctl::transfer
