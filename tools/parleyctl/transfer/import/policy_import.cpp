#include "tools/parleyctl/transfer/import/policy_import.hpp"

#include "schema/rights.hpp"

#include <algorithm>

namespace parley::ctl::transfer {

namespace {

/// A rank that the line leaves out fits any.
bool means_the_same(const wire::room_type& x, const wire::room_type& known) {
  auto is_known = [&known](const wire::typed_role& role) {
    auto other = find_named(known.roles, role.name);
    return other != nullptr && (role.rank == 0 || role.rank == other->rank)
           && set_named(permissions, role.can) == set_named(permissions, other->can);
  };
  return x.hide_member_events == known.hide_member_events && x.threads_apart == known.threads_apart
         && x.push_every_message == known.push_every_message && x.watcher_role == known.watcher_role
         && x.roles.size() == known.roles.size() && std::ranges::all_of(x.roles, is_known);
}

bool means_the_same(const wire::rights_profile& x, const wire::rights_profile& known) {
  return set_named(user_rights, x.allow) == set_named(user_rights, known.allow)
         && set_named(user_rights, x.deny) == set_named(user_rights, known.deny);
}

/// The outcome of a line. If it has neither field, the node has the same already.
struct verdict {
  bool is_written = false;
  std::string why_left_out{};
};

class policy_judge {
public:
  policy_judge(node_session& node, tenancy where)
      : known(node.ask_if_allowed<wire::rights>(wire::ask_rights{})), node_(node), where_(where) {
    // nop
  }

  verdict operator()(const wire::room_type& x) const {
    return known ? among(known->room_types, x) : needs("configure");
  }

  verdict operator()(const wire::rights_profile& x) const {
    return known ? among(known->profiles, x) : needs("configure");
  }

  verdict operator()(const wire::put_words& x) const {
    if (x.type.empty() && !where_.in_tenant)
      return {false, "it needs --tenant"};
    auto list = node_.ask_if_allowed<wire::listed_words>(wire::ask_words{x.action, x.type});
    if (!list)
      return x.type.empty() ? verdict{false, "it needs the scope moderate"} : needs("moderate");
    if (list->lines == x.lines)
      return {};
    return x.type.empty() || list->lines.empty() ? verdict{true} : differs();
  }

  std::optional<answer<wire::rights>> known; ///< Empty if the API key may not list them.

private:
  template <class T>
  static verdict among(const std::vector<T>& all, const T& x) {
    auto at = std::ranges::find(all, subject_of(x), [](const T& y) { return subject_of(y); });
    return at == all.end() ? verdict{true} : means_the_same(x, *at) ? verdict{} : differs();
  }

  static verdict differs() {
    return {false, "the node has another one, which stays"};
  }

  verdict needs(const std::string& scope) const {
    return {false,
            (where_.is_bound ? "it needs an unbound key with the scope " : "it needs the scope ")
              + scope};
  }

  node_session& node_;
  tenancy where_;
};

void check_needed_policy(const import_plan& plan, const wire::rights& known, wrong_lines& wrong) {
  auto missing = plan.needed_policy;
  for (auto& [subject, line] : plan.policy)
    missing.erase(subject);
  for (auto& type : known.room_types)
    missing.erase(subject_of(type));
  for (auto& profile : known.profiles)
    missing.erase(subject_of(profile));
  for (auto& [subject, line] : missing)
    wrong.add(line, "neither the file nor the node has " + subject);
}

} // namespace

void check_policy_on_node(node_session& node, tenancy where, import_plan& plan,
                          wrong_lines& wrong) {
  if (plan.policy.empty() && plan.needed_policy.empty() && !plan.has_app_roles)
    return;
  if (!node.has_policy())
    throw command_failed{failed, "room types, profiles of rights and word lists need disk format "
                                 "12 on all nodes; nothing was written"};
  policy_judge judge{node, where};
  for (auto& [subject, x] : plan.policy) {
    auto found = std::visit(judge, x.request);
    x.is_written = found.is_written;
    if (!found.why_left_out.empty())
      plan.left_out.push_back(subject + ": " + found.why_left_out);
  }
  if (judge.known)
    check_needed_policy(plan, *judge.known, wrong);
}

void put_policy(node_session& node, const import_plan& plan) {
  for (auto& [subject, x] : plan.policy) {
    try {
      if (x.is_written)
        std::visit([&node](const auto& request) { node.ask<wire::done>(request); }, x.request);
    } catch (const refused& why) {
      throw failure_at(x.line, "the node refuses " + subject + ": " + why.what());
    }
  }
}

} // namespace parley::ctl::transfer
