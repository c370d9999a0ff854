#include "node/backup/revived_access.hpp"

#include "actors/log.hpp"
#include "node/ask_node.hpp"
#include "persistence/backup/cluster/access_review.hpp"
#include "schema/limits/backups.hpp"
#include "schema/tenants.hpp"

#include <algorithm>
#include <span>
#include <utility>

namespace parley {

namespace {

std::span<const review_finding> first_findings(const access_review& x, size_t count) {
  return std::span{x.findings}.first(std::min(x.findings.size(), count));
}

/// Removes a webhook that was removed, and switches off one that was changed.
change_webhook revocation_of(webhook_id id, const review_finding& x) {
  change_webhook result{change_webhook::verb::remove};
  result.values.id = id;
  if (!x.later_hash.empty()) {
    result.what = change_webhook::verb::change;
    result.values.off = true;
    result.sets = change_webhook::off;
  }
  return result;
}

} // namespace

void log_access_review(const access_review& x) {
  for (auto& finding : first_findings(x, limits::findings_listed))
    log::warn("event=restore-undoes what={} user={} name={}", word_of(finding.what),
              shown_user_of(finding), finding.name);
  for (auto& gap : x.gaps)
    log::warn("event=restore-cannot-know text={}", gap);
}

revived_access::revived_access(const backup_context& context, admin_endpoint_ptr endpoint)
    : context_(context), endpoint_(std::move(endpoint)) {
  // nop
}

const access_review* revived_access::review() const {
  auto self = endpoint_->dir->standing();
  auto note = self ? context_.note_of(*self) : nullptr;
  return note != nullptr && !note->review.gaps.empty() ? &note->review : nullptr;
}

std::string revived_access::warning() const {
  auto pending = endpoint_->dir->operations().unreviewed;
  if (pending.empty())
    return {};
  auto text = "the restore to " + in_utc(pending.back().moment)
              + " has undone all later revocations and erasures";
  if (auto known = review(); known != nullptr && !known->findings.empty()) {
    auto named = first_findings(*known, limits::findings_named);
    for (auto& x : named)
      text += (&x == named.data() ? " (" : ", ") + in_words(x);
    auto more = known->findings.size() - named.size();
    text += more == 0 ? ")" : ", and " + std::to_string(more) + " more)";
  }
  return text + ": run parleyctl backup review";
}

facts revived_access::describe() const {
  auto pending = endpoint_->dir->operations().unreviewed;
  if (pending.empty())
    return {};
  static const access_review absent{
    {}, {"this node was not restored from the target, and has no list: ask a founder"}};
  auto& known = review() != nullptr ? *review() : absent;
  facts findings;
  for (auto& x : first_findings(known, limits::findings_listed))
    findings.push_back(
      {"what",
       word_of(x.what),
       {{"user", shown_user_of(x)}, {"name", x.name}, {"revocable", can_revoke(x)}}});
  facts gaps;
  for (auto& x : known.gaps)
    gaps.emplace_back("text", x);
  facts all{{"moment", fact::moment{pending.back().moment}},
            {"undone", fact::list{known.findings.size()}, std::move(findings)},
            {"unknown", fact::list{known.gaps.size()}, std::move(gaps)}};
  if (std::lock_guard lock{mutex_}; !failure_.empty())
    all.emplace_back("failure", failure_);
  return {fact{"review", std::move(all)}};
}

status revived_access::decide(bool revokes) {
  if (endpoint_->dir->operations().unreviewed.empty())
    return {ec::no_request, "no restore to an earlier moment waits for a review"};
  auto known = review();
  if (revokes && known == nullptr)
    return {ec::forbidden, "this node was not restored from the target, and has no list of what to"
                           " revoke: ask a founder"};
  std::lock_guard lock{mutex_};
  if (is_stopped_ || is_running_)
    return {ec::retry, "this node is stopping, or is still carrying out a review"};
  is_running_ = true;
  failure_.clear();
  thread_ = std::jthread{[this, revokes, known](const std::stop_token& stop) {
    auto done = revokes ? revoke_all(*known, stop) : status{};
    if (done.ok())
      done = command(
        {admin::every_shard{}, change_operations{change_operations::verb::note_review}}, stop);
    if (done.ok())
      log::info("event=restore-reviewed revoked={}", revokes);
    std::lock_guard ending{mutex_};
    failure_ = done.text;
    is_running_ = false;
  }};
  return {};
}

void revived_access::stop() {
  std::unique_lock lock{mutex_};
  is_stopped_ = true;
  auto ending = std::move(thread_);
  lock.unlock();
}

status revived_access::revoke_all(const access_review& x, const std::stop_token& stop) const {
  for (auto& finding : x.findings)
    if (auto done = revoke(finding, stop); !done.ok())
      return {done.code, "cannot revoke " + in_words(finding) + ": " + done.text};
  return {};
}

/// What an operator or a user has replaced since the restore stays.
status revived_access::revoke(const review_finding& x, const std::stop_token& stop) const {
  using kind = review_finding::kind;
  auto known = endpoint_->dir->operations();
  auto user = user_of(x.user);
  if (x.what == kind::api_key || x.what == kind::device)
    return command({user, revoke_access{{x.hash}}}, stop);
  if (x.what == kind::password)
    return command({user, revoke_access{{}, x.hash, x.later_hash, known.restored_from}}, stop);
  if (x.what == kind::lock && x.until > wall_clock())
    return command({user, lock_account{x.until}}, stop);
  if (x.what == kind::narrowed_key)
    return command({user, revoke_access{.narrowed_key = x.hash, .lost_scopes = x.lost_scopes}},
                   stop);
  if (x.what == kind::suspended_tenant)
    return command({tenant_owner(x.name), suspend_tenant{}}, stop);
  if (auto settings = endpoint_->dir->settings.get(); settings && x.what == kind::webhook)
    for (auto& hook : settings->webhooks)
      if (std::to_string(hook.id.value) == x.name && hash_of_receiver(hook) == x.hash)
        return command({admin::every_shard{}, revocation_of(hook.id, x)}, stop);
  if (x.what == kind::operator_key
      && std::ranges::count(known.operators, x.hash, &operator_key::hash) != 0)
    return command(
      {admin::every_shard{}, change_operations{change_operations::verb::remove_operator, {x.name}}},
      stop);
  return {};
}

status revived_access::command(const admin::give_command& x, const std::stop_token& stop) const {
  for (unsigned tries = 1;; ++tries) {
    auto bytes = ask_node(endpoint_, x, {"this node", admin::key_kind::node});
    auto reply = admin::decode_reply(bytes).value_or(admin::reply{});
    auto error = std::get_if<admin::error>(&reply.body);
    if (error == nullptr || error->code == ec::unknown_user || error->code == ec::no_request)
      return {};
    if (tries == limits::backup_attempts || !pause_for(limits::backup_attempts_apart, stop))
      return {error->code, std::string{error->text}};
  }
}

} // namespace parley
