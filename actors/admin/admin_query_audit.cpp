#include "actors/admin/admin_query.hpp"
#include "actors/audit.hpp"
#include "actors/carry.hpp"
#include "schema/admin/admin_audit.hpp"
#include "schema/admin/admin_table.hpp"
#include "schema/admin/admin_words.hpp"
#include "schema/admin/operator_names.hpp"
#include "schema/identity.hpp"
#include "schema/limits/operators.hpp"
#include "schema/limits/policy.hpp"

#include <algorithm>
#include <utility>

// The lines and records of operators' requests, and their reads of the audit trail.

namespace parley {

void admin_query_state::ask(const admin::ask_audit& x) {
  if (auto code = dir_->refusal_for(record::format_with_audit); code != ec::none)
    return refuse(code, "the audit trail needs disk format 14 on all nodes");
  if (auto wrong = admin::why_no_tenant(x.tenant); !x.tenant.empty() && !wrong.empty())
    return refuse(ec::malformed, wrong);
  if (auto wrong = core::audit_page::check(x); wrong != ec::none)
    return refuse(wrong.code, wrong.text);
  audit_page_.emplace(x);
  wait(limits::node_within);
  read_audit_page();
}

void admin_query_state::read_audit_page() {
  if (audit_page_->queries.empty())
    return answer(audit_page_->describe());
  load rows{.group = map_group, .queries = audit_page_->queries, .latest = true};
  auto reader = dir_->reader_of(rows, {});
  detail::send_home(self, reader, std::move(rows));
}

std::string admin_query_state::audited_tenant(const admin::reply_body& reply) const {
  auto given = std::get_if<admin::give_command>(&question_);
  if (audited_.empty() || given == nullptr)
    return {};
  if (auto found = std::get_if<facts>(&reply))
    if (auto tenant = std::ranges::find(*found, "tenant", &fact::name); tenant != found->end())
      if (auto name = std::get_if<std::string>(&tenant->value))
        return *name;
  return std::string{admin::tenant_named_in(given->what).substr(0, limits::tenant_bytes)};
}

void admin_query_state::audit_order(std::string_view outcome, std::string_view tenant) const {
  if (audited_.empty())
    return;
  auto given = std::get_if<admin::give_command>(&question_);
  auto reason = given == nullptr || given->reason.empty()
                  ? std::string{"-"}
                  : given->reason.substr(0, limits::order_reason_bytes);
  audit_with({{"tenant", tenant}},
             "event=admin-{} from={} about={} outcome={} key={} ids={} case={} reason={}", audited_,
             by_.address, admin::subject_of(question_), outcome, admin::name_of_key(by_),
             admin::ids_of(question_), admin::case_of(question_), reason);
}

/// Returns null unless the command is to store a record in the append of its change.
admin_query_state::audit_ptr admin_query_state::record_with_change() const {
  if (order_.empty() || admin::rights::rule_for(question_).audit != admin::rights::with_change)
    return nullptr;
  return std::make_shared<const record::audit>(admin::audit_record_of(by_, question_));
}

/// Returns true if the reply has to wait. The command is done, so it does not wait for long.
bool admin_query_state::store_record_afterwards(std::string tenant) {
  if (order_.empty() || audited_.empty()
      || admin::rights::rule_for(question_).audit != admin::rights::afterwards
      || dir_->refusal_for(record::format_with_audit) != ec::none)
    return false;
  auto what = admin::audit_record_of(by_, question_);
  what.tenant = std::move(tenant);
  if (what.target == "node" && !dir_->replicas.empty())
    what.target += " " + std::to_string(dir_->self.value);
  auto keeper = nobody_in(shard_of(what.user)); // A user's records are in that user's shard.
  send_to_inbox(keeper, store_audit_record{},
                std::make_shared<const record::audit>(std::move(what)));
  wait(limits::audit_record_within);
  return true;
}

} // namespace parley
