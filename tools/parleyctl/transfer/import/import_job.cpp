#include "tools/parleyctl/transfer/import/import_job.hpp"

#include "schema/app_ids.hpp"
#include "tools/parleyctl/transfer/import/conversation_import.hpp"
#include "tools/parleyctl/transfer/import/node_check.hpp"
#include "tools/parleyctl/transfer/import/policy_import.hpp"
#include "tools/parleyctl/transfer/import/service_files.hpp"
#include "tools/parleyctl/transfer/profile_lookup.hpp"
#include "tools/parleyctl/transfer/scope_check.hpp"

#include <algorithm>
#include <atomic>
#include <cstdio>

namespace parley::ctl::transfer {

namespace {

/// Nobody can act for a locked or deactivated account, so such a lock comes after the user's files
/// and blocks.
bool is_locked_last(const planned_user& x) {
  return x.fields
         && (x.fields->locked == true || x.fields->locked_until != 0 || x.fields->deactivated)
         && x.acts();
}

wire::put_user request_for(std::string_view marked, const user_line& x, bool locks) {
  auto view = [](const std::optional<std::string>& y) { return y ? *y : std::string_view{}; };
  wire::put_user result;
  if (marked.starts_with(app_id_mark))
    result.id = marked.substr(app_id_mark.size());
  else
    result.name = marked;
  result.shown = {view(x.display_name), view(x.avatar)};
  result.avatar_from_user = !x.avatar_trusted;
  result.locked = locks && x.locked == true;
  result.locked_until = locks ? x.locked_until : 0;
  result.confined = x.confined == true;
  result.moderator = x.moderator == true;
  result.directory = view(x.directory);
  result.rights = view(x.rights);
  result.data = x.data;
  result.changes = {x.display_name.has_value(),    x.avatar.has_value(),
                    locks && x.locked.has_value(), x.confined.has_value(),
                    x.directory.has_value(),       x.rights.has_value(),
                    x.moderator.has_value()};
  return result;
}

/// Concurrent requests could exceed a tenant's quota. So users are created one by one in the order
/// of their lines, until an answer shows that there is none.
void put_users(session_pool& pool, const import_plan& plan, bool is_end) {
  std::vector<const decltype(plan.users)::value_type*> all;
  for (auto& entry : plan.users)
    if (is_end ? is_locked_last(entry.second) : entry.second.fields != nullptr)
      all.push_back(&entry);
  shared_progress progress{is_end ? "locks" : "users", all.size()};
  std::ranges::sort(all, {}, [](auto x) { return x->second.defined_at; });
  std::atomic<bool> may_have_quota = !is_end;
  auto put = [&](node_session& node, size_t i) {
    auto& [marked, user] = *all[i];
    try {
      auto locks = is_end || !is_locked_last(user);
      auto made = node.ask<wire::app_user>(request_for(marked, *user.fields, locks));
      may_have_quota = made.max_users != 0;
      if (locks && user.fields->deactivated)
        node.ask<wire::app_user>(wire::deactivate_user{made.name});
    } catch (const refused& why) {
      if (why.code != ec::name_taken) // A closed account stays closed.
        throw failure_at(user.defined_at, std::string{"the node refuses the user: "} + why.what());
    }
    progress.add();
  };
  size_t next = 0;
  while (next < all.size() && may_have_quota)
    put(pool.one(), next++);
  pool.for_each(all.size() - next, [&](node_session& node, size_t i) { put(node, next + i); });
}

void put_conversations(session_pool& pool, const import_plan& plan) {
  uint64_t lines = 0;
  for (auto& x : plan.conversations)
    lines += x.lines;
  shared_progress progress{"lines of conversations", lines};
  import_commons all{plan, progress};
  pool.for_each(plan.conversations.size(), [&](node_session& node, size_t i) {
    import_conversation(node, all, plan.conversations[i]);
  });
}

bool has_blocked(node_session& node, std::string_view user, std::string_view other) {
  for (wire::list_blocks request{user};;) {
    auto page = node.ask<wire::contacts_page>(request);
    if (std::ranges::count(page.contacts, other, &wire::contact::name) != 0)
      return true;
    if (!page.more || page.contacts.empty())
      return false;
    request.after = page.contacts.back().user;
  }
}

/// It is no failure if an account is closed, or if an earlier run has blocked and then locked.
void put_block(node_session& node, const planned_block& x) {
  auto& user = x.user->name;
  auto& other = x.other->name;
  try {
    node.ask<wire::change>(wire::change_contact{other, wire::contact_change::block}, user);
  } catch (const refused& why) {
    if (why.pause
        || (has_account(node, user) && has_account(node, other) && !has_blocked(node, user, other)))
      throw failure_at(x.line, std::string{"the node refuses the block: "} + why.what());
  }
}

void put_blocks(session_pool& pool, const import_plan& plan) {
  shared_progress progress{"blocks", plan.blocks.size()};
  pool.for_each(plan.blocks.size(), [&](node_session& node, size_t i) {
    put_block(node, plan.blocks[i]);
    progress.add();
  });
}

scopes scopes_to_act(const import_plan& plan) {
  scopes result = scope::none;
  for (auto& [marked, user] : plan.users)
    if (user.acts() && !user.is_other_service)
      result |= user.is_service ? scope::send : scope::act;
  return result;
}

import_plan check_all(session_pool& pool, const import_options& given) {
  auto where = tenancy_of(pool);
  require_scopes(pool, scope::import | scope::users);
  wrong_lines wrong;
  auto plan = plan_import(given.file, given.files.empty() ? given.file.parent_path() : given.files,
                          pool.one().login_time(), wrong);
  check_users_on_node(pool, where, plan, wrong);
  check_policy_on_node(pool.one(), where, plan, wrong);
  wrong.report(); // A wrong line changes the fingerprint, which would look like a conflict.
  require_scopes(pool, scopes_to_act(plan));
  check_conversations_on_node(pool, plan, wrong);
  wrong.report();
  return plan;
}

int print_import(const options& how, const import_plan& plan, bool is_written) {
  auto before = std::ranges::count(plan.conversations, true, &planned_conversation::ended);
  if (how.json)
    return print(nlohmann::json{{"users", plan.defined_users},
                                {"conversations", plan.conversations.size()},
                                {"messages", plan.messages},
                                {"files", plan.file_count},
                                {"blocks", plan.blocks.size()},
                                {"imported_before", before},
                                {"written", is_written}});
  auto text = (is_written ? "imported " : "checked ") + counted(plan.defined_users, "user") + ", "
              + counted(plan.conversations.size(), "conversation") + ", "
              + counted(plan.messages, "message") + ", " + counted(plan.file_count, "file")
              + " and " + counted(plan.blocks.size(), "block");
  if (before != 0)
    text += "; the node had " + counted(static_cast<uint64_t>(before), "conversation") + " already";
  return print(text + "\n");
}

} // namespace

int run_import(const options& how, const import_options& given) {
  if (std::error_code ignored; !std::filesystem::is_regular_file(given.file, ignored))
    throw command_failed{bad_usage, given.file.string() + " is read twice, so it cannot be a pipe"};
  session_pool pool{read_access(given.access, how, true)};
  auto plan = check_all(pool, given);
  for (auto& line : plan.left_out)
    std::fprintf(stderr, "left out %s\n", line.c_str());
  if (auto advice = advice_on_other_services(plan); given.only_check && !advice.empty())
    std::fprintf(stderr, "%s\n", advice.c_str());
  if (given.only_check)
    return print_import(how, plan, false);
  try {
    put_policy(pool.one(), plan);
    put_users(pool, plan, false);
    upload_own_files(pool.one(), plan);
    put_conversations(pool, plan);
    put_blocks(pool, plan);
    put_users(pool, plan, true);
  } catch (const command_failed& why) {
    auto advice =
      why.status == no_answer ? "; run it again to resume" : "; the import is incomplete";
    throw command_failed{why.status, why.what() + std::string{advice}};
  }
  return print_import(how, plan, true);
}

} // namespace parley::ctl::transfer
