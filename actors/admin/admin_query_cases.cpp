#include "actors/admin/admin_query.hpp"
#include "actors/admin/shard_facts.hpp"
#include "actors/carry.hpp"
#include "actors/core/timeline/case_facts.hpp"
#include "schema/admin/admin_audit.hpp"
#include "schema/admin/operator_names.hpp"
#include "schema/identity.hpp"
#include "schema/limits/operators.hpp"
#include "schema/limits/safety.hpp"

#include <algorithm>
#include <utility>

// Commands that travel to the nodes that lead: cases, and orders to erase.

namespace parley {

namespace {

bool is_for(const admin::addressee& to, const command_body& what) {
  if (is_any<erase_unlisted>(what))
    return false; // A step of erase_user.
  if (is_any<erase_file, count_erasures, list_cases>(what) || is_of_webhooks(what)
      || is_of_settings(what))
    return std::holds_alternative<admin::every_shard>(to);
  if (is_any<erase_user, suspend_account, check_key, test_push, explain_delivery,
             change_service_token, revoke_access, show_usage, suspend_tenant, repeat_tenant_erasure,
             repeat_wipe>(what))
    return std::holds_alternative<std::string>(to) || std::holds_alternative<user_id>(to);
  if (travels(what))
    return std::holds_alternative<conversation_id>(to);
  return !std::holds_alternative<admin::every_shard>(to);
}

status check_order(const admin::give_command& x, time_us now) {
  if (!is_for(x.to, x.what))
    return {ec::malformed, "this command does not apply to this kind of target"};
  if (x.reason.size() > limits::order_reason_bytes)
    return {ec::too_large, "the reason is too long"};
  if (auto messages = std::get_if<erase_messages>(&x.what);
      messages != nullptr && messages->seqs.size() > limits::erased_at_once)
    return {ec::too_large, "too many messages for one command"};
  auto decided = std::get_if<decide_case>(&x.what);
  if (decided == nullptr)
    return {};
  if (decided->decision > record::case_decision::locked)
    return {ec::malformed, "there is no such decision"};
  if (decided->tell.size() > limits::decision_text_bytes)
    return {ec::too_large, "the text to tell is too long"};
  if (!decided->tell.empty() && !is_utf8(decided->tell))
    return {ec::bad_text, "the text to tell is not UTF-8"};
  if (decided->decision == record::case_decision::locked && decided->until <= now)
    return {ec::too_late, "the end time of the lock must be in the future"};
  return {};
}

/// Empty if the usual words will do.
std::string_view words_for(ec code, const command_body& what) {
  if (std::holds_alternative<test_push>(what))
    return {};
  if (code == ec::no_request)
    return "no such case";
  if (code == ec::unknown_file && std::holds_alternative<read_case_file>(what))
    return "this case has no such file";
  if (code == ec::conflict)
    return "conflict: the case was decided or has changed; look at it again";
  if (code == ec::forbidden && std::holds_alternative<decide_case>(what))
    return "this case has no message to erase, or no author to lock; a service can be locked only with parleyctl lock";
  if (code == ec::forbidden && std::holds_alternative<erase_messages>(what))
    return "an event of a room cannot be erased, unless it is an announcement";
  return code == ec::unknown_message ? "no such message" : "";
}

} // namespace

/// If not, the operator is told why.
bool admin_query_state::has_safety() {
  auto code = dir_->refusal_for(record::format_with_safety);
  if (code == ec::retry)
    refuse(code, "the nodes are still agreeing on the disk format: ask again");
  else if (code != ec::none)
    refuse(code, "not all nodes of the cluster can do that yet: start them, or finish the upgrade");
  return code == ec::none;
}

/// If not, the operator is told why. An older node would drop the tenant from the command.
bool admin_query_state::admit_tenant(const command_body& x) {
  auto tenant = admin::tenant_named_in(x);
  if (tenant.empty())
    return true;
  auto key = std::get_if<add_key>(&x);
  if (auto wrong = admin::why_no_tenant(tenant); !wrong.empty())
    refuse(ec::malformed, wrong);
  else if (key != nullptr && (key->allows & (scope::webhooks | scope::configure)) != 0)
    refuse(ec::forbidden, "a key that is bound to a tenant cannot have the scopes webhooks and "
                          "configure, which concern all tenants");
  else if (auto code = dir_->refusal_for(record::format_with_policy); code != ec::none)
    refuse(code, "tenants need disk format 12 on all nodes");
  else
    return true;
  return false;
}

/// If not, the operator is told why. An older node would accept the key for ever.
bool admin_query_state::admit_expiry(const command_body& x) {
  auto key = std::get_if<add_key>(&x);
  auto change = std::get_if<change_operations>(&x);
  auto expires = key != nullptr ? key->expires : change != nullptr ? change->key.expires : 0;
  if (expires == 0)
    return true;
  if (auto code = dir_->refusal_for(record::format_with_audit); code != ec::none)
    refuse(code, "keys that expire need disk format 14 on all nodes");
  else if (expires <= now_of(self).wall)
    refuse(ec::too_late, "the expiry of a key must be in the future");
  else
    return true;
  return false;
}

/// If not, the operator is told why.
bool admin_query_state::admit(admin::give_command& x) {
  if (!admit_tenant(x.what) || !admit_expiry(x.what))
    return false;
  auto now = now_of(self).wall;
  if (auto fine = check_order(x, now); !fine.ok()) {
    refuse(fine.code, fine.text);
    return false;
  }
  constexpr std::chrono::microseconds longest = limits::moderator_lock_max;
  if (auto decided = std::get_if<decide_case>(&x.what))
    decided->until = std::min(decided->until, now + longest.count());
  if (auto list = std::get_if<list_cases>(&x.what))
    list->limit =
      list->limit == 0 ? limits::cases_listed : std::min(list->limit, limits::cases_listed);
  if (auto code = dir_->refusal_for(record::format_with_setup);
      code != ec::none && is_any<show_setup, explain_delivery, change_service_token>(x.what)) {
    refuse(code, "this needs disk format 12 on all nodes");
    return false;
  }
  if (auto code = dir_->refusal_for(record::format_with_lifecycle);
      code != ec::none && is_any<show_usage>(x.what)) {
    refuse(code, "this needs disk format 13 on all nodes");
    return false;
  }
  if (is_any<change_push, show_push, test_push>(x.what))
    return has_push();
  if (auto change = std::get_if<change_operations>(&x.what))
    return admit(*change);
  return !travels(x.what) || has_safety();
}

/// Only shard 0 stores the audit record.
void admin_query_state::send_to_every_shard(const command_body& what, const audit_ptr& audit) {
  missing_ = shard_count;
  for (uint8_t i = 0; i < shard_count; ++i)
    send_to_inbox(nobody_in({i}), what, i == 0 ? audit : nullptr);
}

/// News of a conversation is in an outbox until the user's inbox has it. So the outboxes are
/// searched first, and no conversation is missed.
void admin_query_state::begin_erasing(user_id user, time_us since) {
  erased_next_ = user;
  send_to_every_shard(erase_unlisted{user, since});
}

void admin_query_state::erase_listed(const admin::give_command& x) {
  missing_ = 1;
  wait(limits::report_within);
  send_to_inbox(std::exchange(erased_next_, {}), x.what, record_with_change());
}

void admin_query_state::show_travelled(const admin::give_command& x) {
  if (refusal_ != ec::none)
    return refuse(refusal_, words_for(refusal_, x.what));
  if (erased_next_)
    return erase_listed(x);
  if (auto list = std::get_if<list_cases>(&x.what))
    return read_app_ids(facts{oldest_cases(std::move(found_), list->limit)});
  if (std::holds_alternative<admin::every_shard>(x.to))
    return answer(facts{sum_of(found_)});
  auto decided = std::get_if<decide_case>(&x.what);
  if (decided == nullptr || decided->decision != record::case_decision::locked)
    return read_app_ids(std::move(found_));
  if (decided_.empty())
    return lock_author(decided->until);
  auto ends = std::ranges::find(found_, "locked-until", &fact::name); // A moderator sees no more.
  decided_.push_back(ends != found_.end() ? *ends : fact{"locked-for-good", true});
  read_app_ids(std::move(decided_));
}

/// Answers with these facts, and with the app's ids of what the cases among them name.
void admin_query_state::read_app_ids(facts cases) {
  core::named_ids named;
  if (is_any<list_cases, show_case, decide_case, keep_case>(
        std::get<admin::give_command>(question_).what))
    core::add_named(cases, named);
  load rows{.group = map_group, .queries = named.queries()};
  if (rows.queries.empty())
    return answer(std::move(cases));
  cases_ = std::move(cases);
  wait(limits::node_within);
  auto reader = dir_->reader_of(rows, {});
  detail::send_home(self, reader, std::move(rows));
}

/// If the rows cannot be read, the answer goes without the ids: a decision has been made already.
void admin_query_state::show_cases(const rows& named) {
  core::add_app_ids(*cases_, core::named_rows::of(named));
  answer(*std::move(cases_));
}

/// If the node ends in between, the same decision again does the rest.
void admin_query_state::lock_author(time_us until) {
  decided_ = std::exchange(found_, {});
  auto author = std::ranges::find(decided_, "user", &fact::name);
  auto name = author != decided_.end() ? std::get_if<std::string>(&author->value) : nullptr;
  if (name == nullptr)
    return refuse(ec::internal);
  missing_ = 1;
  wait(limits::report_within);
  auto lock = admin::audit_record_of(by_, admin::give_command{*name, lock_account{until}});
  send_to_inbox(user_of(*name), suspend_account{until},
                std::make_shared<const record::audit>(std::move(lock)));
}

} // namespace parley
