#include "node/backup/revived_access.hpp"

#include "actors/log.hpp"
#include "node/ask_node.hpp"
#include "node/backup/repeated_erasures.hpp"
#include "persistence/backup/cluster/access_review.hpp"
#include "schema/limits/backups.hpp"
#include "schema/tenants.hpp"

#include <algorithm>
#include <set>
#include <span>
#include <utility>

namespace parley {

namespace {

/// A list that the target did not show completely is read again, but rarely: that reads all
/// accounts.
constexpr std::chrono::minutes review_read_again_after{5};

constexpr auto no_list = "this node cannot open the target, and has no list: ask a founder";

constexpr auto not_reviewed = "the review does not list changes of members, roles, bans, invite "
                              "links or blocks, nor edits and recalls; they are undone too";

bool covers_all(const access_review& review, const std::vector<rollback>& rollbacks) {
  return std::ranges::all_of(rollbacks, [&review](auto& x) { return covers(review, x); });
}

std::span<const review_finding> first_findings(const access_review& x, size_t count) {
  return std::span{x.findings}.first(std::min(x.findings.size(), count));
}

/// Once the access is revoked, only the erasures wait for a decision.
std::shared_ptr<const access_review> open_part(std::shared_ptr<const access_review> all,
                                               const operations& state) {
  if (!all || !state.unreviewed.empty())
    return all;
  auto result = std::make_shared<access_review>(*all);
  std::erase_if(result->findings, std::not_fn(is_erasure));
  return result;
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

void log_abandoned_changes(const std::vector<std::string>& texts) {
  for (auto& text : texts)
    log::warn("event=restore-abandons text={}", text);
}

revived_access::revived_access(const backup_context& context, admin_endpoint_ptr endpoint)
    : context_(context), endpoint_(std::move(endpoint)) {
  // nop
}

const restore_note* revived_access::note() const {
  auto self = endpoint_->dir->standing();
  return self ? context_.note_of(*self) : nullptr;
}

revived_access::review_ptr revived_access::review(const std::vector<rollback>& pending) const {
  if (auto own = note(); own != nullptr && covers_all(own->review, pending))
    return {context_.restored, &own->review};
  std::lock_guard lock{mutex_};
  return read_for_ == pending ? read_ : nullptr;
}

void revived_access::look_after() {
  auto pending = endpoint_->dir->operations().undecided();
  if (pending.empty() || !endpoint_->dir->standing())
    return;
  auto known = review(pending);
  std::lock_guard lock{mutex_};
  auto is_recent = std::chrono::steady_clock::now() < read_at_ + review_read_again_after;
  if (is_stopped_ || is_reading_ || (known && (is_recent || covers_all(*known, pending))))
    return;
  is_reading_ = true;
  reader_ = std::jthread{[this, pending, known](const std::stop_token& stop) {
    auto found = std::make_shared<const access_review>(read(pending, stop));
    if (!stop.stop_requested() && (!known || known->findings != found->findings))
      log_access_review(*found);
    if (!stop.stop_requested() && (!known || known->abandoned != found->abandoned))
      log_abandoned_changes(found->abandoned);
    std::lock_guard ending{mutex_};
    read_ = std::move(found);
    read_for_ = pending;
    read_at_ = std::chrono::steady_clock::now();
    is_reading_ = false;
  }};
}

access_review revived_access::read(const std::vector<rollback>& pending,
                                   const std::stop_token& stop) const {
  auto own = note();
  auto known = endpoint_->dir->operations();
  std::set<std::string> targets{known.schedule.target, known.takeover.paused_schedule.target,
                                own != nullptr ? own->target : ""};
  targets.erase("");
  auto go_on = [&stop](uint64_t) {
    return stop.stop_requested() ? status{ec::stopping, "the node stops"} : status{};
  };
  std::set<review_finding> findings;
  std::set<std::string> gaps;
  std::set<std::string> abandoned;
  for (auto& x : pending) {
    auto part = own != nullptr && covers(own->review, x) ? own->review : access_review{};
    for (auto& name : targets)
      if (std::unique_ptr<backup_target> target;
          !covers(part, x) && backup_target::open(context_.place_of(name), stop, target).ok())
        part = review_access(*target, {x}, go_on);
    findings.insert(part.findings.begin(), part.findings.end());
    gaps.insert(part.gaps.begin(), part.gaps.end());
    abandoned.insert(part.abandoned.begin(), part.abandoned.end());
  }
  return {{findings.begin(), findings.end()},
          {gaps.begin(), gaps.end()},
          {abandoned.begin(), abandoned.end()}};
}

std::vector<std::string> revived_access::warnings() const {
  auto state = endpoint_->dir->operations();
  auto pending = state.undecided();
  if (pending.empty())
    return {};
  auto text = "the restore to " + in_utc(pending.back().moment) + " has undone all later "
              + (state.unreviewed.empty() ? "erasures" : "revocations and erasures");
  auto known = open_part(review(pending), state);
  if (known != nullptr && !known->findings.empty()) {
    auto named = first_findings(*known, limits::findings_named);
    for (auto& x : named)
      text += (&x == named.data() ? " (" : ", ") + in_words(x);
    auto more = known->findings.size() - named.size();
    text += more == 0 ? ")" : ", and " + std::to_string(more) + " more)";
  }
  auto result = known != nullptr ? known->abandoned : std::vector<std::string>{};
  result.insert(result.begin(), text + ": run parleyctl backup review");
  return result;
}

facts revived_access::describe() const {
  auto state = endpoint_->dir->operations();
  auto pending = state.undecided();
  if (pending.empty())
    return {};
  static const access_review absent{{}, {no_list}};
  static const access_review unread{{}, {"this node is still reading the target"}};
  auto found = open_part(review(pending), state);
  auto& known = !found ? unread : found->gaps.empty() ? absent : *found;
  facts findings;
  for (auto& x : first_findings(known, limits::findings_listed)) {
    findings.push_back({"what",
                        word_of(x.what),
                        {{"user", shown_user_of(x)},
                         {"name", x.name},
                         {"revocable", can_revoke(x)},
                         {"erasure", is_erasure(x)}}});
    if (x.what == review_finding::kind::erased_file && !x.later_hash.empty())
      findings.back().facts.emplace_back("sha256", to_hex(x.later_hash));
  }
  facts gaps{{"text", not_reviewed}};
  for (auto& x : known.gaps)
    gaps.emplace_back("text", x);
  facts all{{"moment", fact::moment{pending.back().moment}},
            {"undone", fact::list{known.findings.size()}, std::move(findings)},
            {"unknown", fact::list{known.gaps.size() + 1}, std::move(gaps)}};
  if (!found)
    all.emplace_back("reading", true);
  if (std::lock_guard lock{mutex_}; !failure_.empty())
    all.emplace_back("failure", failure_);
  return {fact{state.unreviewed.empty() ? "erasure-review" : "review", std::move(all)}};
}

status revived_access::decide(admin::cluster_backup::verb what) {
  auto state = endpoint_->dir->operations();
  auto pending = state.undecided();
  auto revokes = what != admin::cluster_backup::verb::keep_access;
  auto repeats = what == admin::cluster_backup::verb::repeat_erasures;
  if (pending.empty())
    return {ec::no_request, "no restore to an earlier moment waits for a review"};
  if (auto code = endpoint_->dir->refusal_for(record::format_with_jobs);
      repeats && code != ec::none)
    return {code, "repeating erasures needs disk format 14 on all nodes"};
  auto known = open_part(review(pending), state);
  if (revokes && !known)
    return {ec::retry, "this node is still reading the target"};
  if (revokes && known->gaps.empty())
    return {ec::forbidden, no_list};
  if (revokes && note() == nullptr && known->findings.empty() && !covers_all(*known, pending))
    return {ec::forbidden,
            known->gaps.back() + "; ask a founder, try again later, or give --accept"};
  std::lock_guard lock{mutex_};
  if (is_stopped_ || is_running_)
    return {ec::retry, "this node is stopping, or is still carrying out a review"};
  is_running_ = true;
  failure_.clear();
  auto keeps_erasures = revokes && !repeats && std::ranges::any_of(known->findings, is_erasure)
                        && endpoint_->dir->refusal_for(record::format_with_jobs) == ec::none;
  change_operations end{keeps_erasures ? change_operations::verb::note_revocation
                                       : change_operations::verb::note_review};
  thread_ = std::jthread{[this, revokes, repeats, known, end,
                          moment = pending.front().moment](const std::stop_token& stop) {
    auto done = revokes ? revoke_all(*known, stop) : status{};
    if (done.ok() && repeats)
      done = repeat_all(*known, moment, stop);
    if (done.ok())
      done = command({admin::every_shard{}, end}, stop);
    if (done.ok())
      log::info("event=restore-reviewed revoked={} erased={}", revokes, repeats);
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
  auto reading = std::move(reader_);
  lock.unlock();
}

status revived_access::revoke_all(const access_review& x, const std::stop_token& stop) const {
  for (auto& finding : x.findings)
    if (auto done = revoke(finding, stop); !done.ok())
      return {done.code, "cannot revoke " + in_words(finding) + ": " + done.text};
  return {};
}

status revived_access::repeat_all(const access_review& x, time_us restored,
                                  const std::stop_token& stop) const {
  using enum review_finding::kind;
  status result;
  for (auto& finding : x.findings) {
    auto commands = commands_to_repeat(finding, restored);
    if (commands.empty() && (finding.what == erased_file || finding.what == erased_messages))
      result = {ec::not_found, "cannot repeat " + in_words(finding)
                                 + ": the backup does not identify it. The other erasures are "
                                   "repeated. Erase this one yourself, then accept the review"};
    for (auto& each : commands)
      if (auto done = command(each, stop); !done.ok() && done.code != ec::unknown_conversation)
        return {done.code, "cannot repeat " + in_words(finding) + ": " + done.text};
  }
  return result;
}

/// What an operator or a user has replaced since the restore stays.
status revived_access::revoke(const review_finding& x, const std::stop_token& stop) const {
  using kind = review_finding::kind;
  auto known = endpoint_->dir->operations();
  auto user = user_of(x.user);
  auto since =
    std::max(known.restored_from, known.unreviewed.empty() ? 0 : known.unreviewed.front().moment);
  if (x.what == kind::api_key || x.what == kind::device)
    return command({user, revoke_access{{x.hash}}}, stop);
  if (x.what == kind::password)
    return command({user, revoke_access{{}, x.hash, x.later_hash, since}}, stop);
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
