#include "tools/parleyctl/transfer/import/node_check.hpp"

#include "schema/app_ids.hpp"
#include "schema/identity.hpp"
#include "tools/parleyctl/transfer/line_words.hpp"
#include "tools/parleyctl/transfer/profile_lookup.hpp"
#include "tools/parleyctl/transfer/shared_progress.hpp"

#include <span>

namespace parley::ctl::transfer {

namespace {

using user_entry = std::pair<const std::string, planned_user>;

void check_service(user_entry& entry, const node_access& own, wrong_lines& wrong) {
  auto& [marked, user] = entry;
  if (user.defined_at != 0)
    wrong.add(user.defined_at, marked + " is a service on the node, and takes no user line");
  if (user.block_at != 0)
    wrong.add(user.block_at, marked + " is a service, and blocks nobody");
  user.is_other_service = marked != own.service;
}

void check_person(const user_entry& entry, bool exists, tenancy where, wrong_lines& wrong) {
  auto& [marked, user] = entry;
  if (!exists && user.defined_at == 0 && user.needed_at != 0)
    wrong.add(user.needed_at, "neither the file nor the node has the user " + marked
                                + "; add a user line, or make a service with `parleyctl key add`");
  else if (user.intruder_at != 0)
    wrong.add(user.intruder_at, marked + " is not one of the two 'users' of the direct chat");
  if (!exists && user.defined_at != 0 && is_derived_name(marked))
    wrong.add(user.defined_at, marked + " is a derived name; write id: and the app's id");
  else if (where.in_tenant && user.defined_at != 0 && !marked.starts_with(app_id_mark))
    wrong.add(user.defined_at, "the users of a tenant have no chosen names such as " + marked
                                 + "; write id: and the app's id");
}

void check_outsider(node_session& node, user_entry& entry, tenancy where, wrong_lines& wrong) {
  auto& [marked, user] = entry;
  if (!where.in_tenant || where.is_bound)
    return wrong.add(user.needed_at,
                     marked + " needs --tenant, and an API key that is not bound to a tenant");
  if (user.defined_at != 0 || user.block_at != 0 || user.chats != 0 || user.intruder_at != 0)
    return wrong.add(user.needed_at, marked + " can only be in rooms, and takes no user line");
  node_session::outside of_tenant{node};
  auto written = marked.substr(outsider_mark.size());
  user.name = written;
  if (written.starts_with(app_id_mark))
    user.name = node.ask<wire::resolved>(wire::resolve{written}).name;
  if (!has_account(node, user.name))
    wrong.add(user.needed_at,
              "the node has no user " + written + " outside of tenants; create that user first");
}

void check_some_users(node_session& node, std::span<user_entry* const> some, const node_access& own,
                      tenancy where, wrong_lines& wrong) {
  std::vector<std::string_view> names;
  for (auto entry : some) {
    auto& [marked, user] = *entry;
    user.name = marked;
    if (marked.starts_with(app_id_mark))
      user.name = node.ask<wire::resolved>(wire::resolve{marked}).name;
    names.push_back(user.name);
  }
  std::vector<bool> exists(some.size());
  look_up_profiles(
    node, names,
    [some](size_t i) { return some[i]->second.defined_at == 0 && some[i]->second.needed_at != 0; },
    [&](size_t i, const wire::user_profile& found) {
      exists[i] = true;
      some[i]->second.is_service = found.service;
    });
  for (size_t i = 0; i < some.size(); ++i)
    if (some[i]->second.is_service)
      check_service(*some[i], own, wrong);
    else
      check_person(*some[i], exists[i], where, wrong);
}

/// The node ignores a batch that starts at 0, and answers where the next one must start.
void check_conversation_on_node(node_session& node, const import_plan& plan,
                                planned_conversation& x, wrong_lines& wrong) {
  try {
    auto state = node.ask<wire::imported>(empty_batch(plan, x));
    x.next = state.next;
    x.ended = state.ended;
    if (state.ended && state.next != x.end)
      wrong.add(x.place.number, ended_otherwise(x, state.next));
  } catch (const refused& why) {
    if (why.code != ec::conflict && why.code != ec::forbidden)
      throw;
    wrong.add(x.place.number,
              (why.code == ec::conflict ? "conflict: " : "") + std::string{why.what()});
  }
}

/// A node of an older build would ignore fields that it does not know. It refuses this batch, which
/// any other node ignores for its start.
void check_format_of_node(node_session& node) {
  try {
    node.ask<wire::imported>(wire::import_batch{.room = {random_number(), random_number()},
                                                .messages = {{.sender{}, .deleted = true}}});
  } catch (const refused& why) {
    if (why.code != ec::bad_name && why.code != ec::unsupported)
      throw;
    throw command_failed{failed, "the file has fields that need disk format 12 on all nodes, such "
                                 "as 'edited' or 'quiet'; nothing was written"};
  }
}

} // namespace

void check_users_on_node(session_pool& pool, tenancy where, import_plan& plan, wrong_lines& wrong) {
  std::vector<user_entry*> all;
  for (auto& entry : plan.users)
    if (entry.second.is_outsider)
      check_outsider(pool.one(), entry, where, wrong);
    else
      all.push_back(&entry);
  shared_progress progress{"checking users", all.size()};
  auto groups = (all.size() + profiles_at_once - 1) / profiles_at_once;
  pool.for_each(groups, [&](node_session& node, size_t group) {
    auto rest = std::span{all}.subspan(group * profiles_at_once);
    auto some = rest.first(std::min(rest.size(), profiles_at_once));
    check_some_users(node, some, pool.access(), where, wrong);
    progress.add(some.size());
  });
}

void check_conversations_on_node(session_pool& pool, import_plan& plan, wrong_lines& wrong) {
  if (plan.has_moved_state)
    check_format_of_node(pool.one());
  if (plan.has_additions && !pool.one().has_additions())
    throw command_failed{failed,
                         "the file has fields that need the feature 'additions' on all nodes, "
                         "such as 'poll' or 'annotations'; nothing was written"};
  shared_progress progress{"checking conversations", plan.conversations.size()};
  pool.for_each(plan.conversations.size(), [&](node_session& node, size_t i) {
    check_conversation_on_node(node, plan, plan.conversations[i], wrong);
    progress.add();
  });
}

wire::import_batch empty_batch(const import_plan& plan, const planned_conversation& x) {
  wire::import_batch result{.room = x.name.room, .key = x.name.key, .fingerprint = x.fingerprint};
  for (auto& user : x.name.users)
    result.users.push_back(plan.users.find(user)->second.name);
  return result;
}

std::string ended_otherwise(const planned_conversation& x, seq_t next) {
  seq_t start = x.name.users.empty() ? 2 : 1;
  return "conflict: the import of this conversation has ended with " + std::to_string(next - start)
         + " messages and reactions, and the file has " + std::to_string(x.end - start);
}

} // namespace parley::ctl::transfer
