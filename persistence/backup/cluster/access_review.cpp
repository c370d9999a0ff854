#include "persistence/backup/cluster/access_review.hpp"

#include "persistence/backup/cluster/abandoned_changes.hpp"
#include "persistence/backup/cluster/change_replay.hpp"
#include "schema/app_ids.hpp"
#include "schema/cluster_settings.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/record.hpp"
#include "schema/rows/row_kinds.hpp"

#include <algorithm>
#include <set>

namespace parley {

namespace {

using finding_kind = review_finding::kind;
using row_map = std::map<key, frame>;

// The kinds of rows that a review compares.
constexpr char banned_file_row = row_kinds::kind{"banned_file"}.byte;
constexpr char settings_row = row_kinds::kind{"settings"}.byte;
constexpr char tenant_row = row_kinds::kind{"tenant"}.byte;
constexpr char account_row = row_kinds::kind{"account"}.byte;
constexpr char conversation_row = row_kinds::kind{"conversation"}.byte;
constexpr char outbox_row = row_kinds::kind{"outbox"}.byte;
constexpr std::array reviewed_rows{banned_file_row, settings_row, tenant_row, account_row,
                                   conversation_row};
constexpr std::string_view reviewed_kinds{reviewed_rows.data(), reviewed_rows.size()};

std::string gap_after(time_us x) {
  return "the target does not show what was revoked or erased after " + in_utc(x);
}

bool has_own_state(const stored_backup& x) {
  return x.manifest.incarnation.id == x.live;
}

review_finding deletion_of(conversation_id x) {
  return {finding_kind::erased_messages, {}, in_hex(x) + " all"};
}

/// Returns when the conversation of this row was last deleted, or 0.
time_us deleted_at(std::string_view row) {
  auto x = row.empty() ? std::nullopt : record::decode<record::conversation>(row);
  return x && x->receipt ? x->receipt->deletion : 0;
}

/// The reviewed rows of one state. It holds the changes, and reads one shard at a time.
class reviewed_state {
public:
  status open(backup_target& in, time_us moment, const restore_progress& progress) {
    std::vector<std::string> unused;
    files_in_changes files;
    auto done = choose_restore(in, {.before = moment + 1}, source, unused);
    // An undecided restore has no timeline, so its backups can hide a state of its parent.
    if (stored_backup of_parent;
        done.ok() && source.manifest.time != moment
        && choose_restore(in, {.before = moment + 1, .live = source.manifest.incarnation.parent},
                          of_parent, unused)
             .ok()
        && of_parent.manifest.time == moment)
      source = std::move(of_parent);
    auto take = [this](const std::vector<effect>& batch) {
      for (auto& change : batch)
        std::ranges::for_each(change.rows, [this](const row& x) { note(x); });
      return status{};
    };
    auto go_on = [&progress](uint64_t) { return progress(0); };
    return done.ok() ? replay_changes(source, 0, take, files, go_on) : done;
  }

  status read(shard_id shard, row_map& out) const {
    auto done = read_backup_rows(source, shard, reviewed_kinds, out);
    auto range = keys::everything(shard);
    for (auto at = changed_.lower_bound(range.from); at != changed_.lower_bound(range.to); ++at)
      if (at->second.empty())
        out.erase(at->first);
      else
        out[at->first] = at->second;
    return done;
  }

  stored_backup source;
  std::map<key, review_finding> erasures; ///< By the outbox row of their order.
  std::set<std::string> banned_files;     ///< The hashes that orders have named.

private:
  void note(const row& x) {
    auto kind = x.key.bytes()[1];
    if (reviewed_kinds.find(kind) != reviewed_kinds.npos)
      changed_[x.key] = x.value.empty() ? frame{} : frame{x.value.bytes()};
    auto order = kind == outbox_row && !x.value.empty()
                   ? record::decode<record::outbox>(x.value.bytes())
                   : std::nullopt;
    if (order && !order->wipe.file.empty())
      banned_files.insert(order->wipe.file);
    if (!order || !order->wipe.file.empty() || order->wipe.forget || order->wipe.ends_chat)
      return; // Files and accounts have rows of their own.
    std::string what;
    if (order->order.what == record::job_order::verb::delete_conversation)
      what = deletion_of(order->conversation).name; // Release 0.5.0 has left no receipt.
    for (auto seq : order->wipe.seqs)
      what += (what.empty() ? in_hex(order->conversation) + " " : ",") + std::to_string(seq);
    for (auto user : order->wipe.users)
      what += (what.empty() ? "of user id:" : ",id:") + in_hex(user);
    if (what.empty())
      return;
    auto& found = erasures[x.key] = {finding_kind::erased_messages, {}, what};
    if (order->wipe.all_words)
      found.until = order->wipe.since;
    else if (!order->wiped.empty())
      found.later_hash =
        record::encode(record::outbox{.wipe = order->wipe, .wiped = order->wiped}).bytes();
  }

  row_map changed_;
};

/// A restore pauses webhooks until its takeover, so the later state may have one switched off.
bool has_lost_access(const webhook& x, const cluster_settings& later) {
  auto now = std::ranges::find(later.webhooks, x.id, &webhook::id);
  if (now == later.webhooks.end())
    return true;
  auto is_paused = std::ranges::count(later.operations.takeover.paused_webhooks, x.id) != 0;
  return now->url != x.url || now->secret != x.secret || (now->off && !x.off && !is_paused);
}

/// Switching off a changed before-send hook would let all messages pass, so it is only listed.
review_finding finding_of(const webhook& x, const cluster_settings& later) {
  review_finding result{finding_kind::webhook, {}, std::to_string(x.id.value)};
  auto now = std::ranges::find(later.webhooks, x.id, &webhook::id);
  if (now != later.webhooks.end())
    result.later_hash = hash_of_receiver(*now);
  if (now == later.webhooks.end() || now->off || !x.before_send)
    result.hash = hash_of_receiver(x);
  return result;
}

std::string marked_id_of(const record::account& x) {
  if (!is_derived_name(x.name) || x.subject.empty())
    return {};
  return (x.tenant.empty() ? "" : std::string{tenant_mark} + x.tenant + "/")
         + std::string{app_id_mark} + x.subject;
}

class access_comparison {
public:
  explicit access_comparison(std::set<review_finding>& out) : out_(out) {
    // nop
  }

  void compare(shard_id shard, const row_map& then, const row_map& later) {
    for (auto& [at, value] : then) {
      auto other = later.find(at);
      auto later_bytes = other != later.end() ? other->second.bytes() : std::string_view{};
      if (later_bytes == value.bytes())
        continue;
      if (at.bytes()[1] == account_row)
        compare_accounts(keys::user_at_end(at.bytes()), value.bytes(), later_bytes);
      else if (at.bytes()[1] == tenant_row)
        compare_tenants(value.bytes(), later_bytes);
      else if (at.bytes()[1] == conversation_row
               && deleted_at(later_bytes) > deleted_at(value.bytes()))
        out_.insert(deletion_of(keys::conversation_at_end(at.bytes())));
      else if (at == keys::settings({0}) && !later_bytes.empty())
        compare_settings(decode_settings(value.bytes()), decode_settings(later_bytes));
    }
    for (auto& [at, value] : later) // Each shard has all bans.
      if (shard.value == 0 && at.bytes()[1] == banned_file_row && !then.contains(at))
        out_.insert({finding_kind::erased_file, {}, to_hex(at.bytes().substr(2))});
  }

private:
  void add(const record::account& of, review_finding x) {
    x.shown_user = marked_id_of(of);
    out_.insert(std::move(x));
  }

  void compare_settings(const settings_ptr& then, const settings_ptr& later) {
    if (!then || !later)
      return;
    for (auto& x : then->operations.operators)
      if (std::ranges::count(later->operations.operators, x.hash, &operator_key::hash) == 0)
        out_.insert({finding_kind::operator_key, {}, x.name, x.hash});
    for (auto& x : then->webhooks)
      if (has_lost_access(x, *later))
        out_.insert(finding_of(x, *later));
  }

  void compare_tenants(std::string_view then, std::string_view later) {
    auto before = record::decode<record::tenant>(then);
    auto after = later.empty() ? std::nullopt : record::decode<record::tenant>(later);
    auto is_deleted = [](const record::tenant& x) {
      return x.state == wire::tenant_state::deleting;
    };
    if (!before || is_deleted(*before))
      return;
    if (!after || is_deleted(*after))
      out_.insert({finding_kind::deleted_tenant, {}, before->name});
    else if (before->delete_at != 0
             && (after->delete_at == 0 || after->delete_at > before->delete_at))
      out_.insert({finding_kind::cancelled_deletion, {}, before->name});
    else if (after->state == wire::tenant_state::suspended
             && (before->state != after->state || before->delete_at != after->delete_at))
      out_.insert({finding_kind::suspended_tenant, {}, before->name});
  }

  /// Only the deletion of a tenant removes an account's row. Undoing that, or a closing, may be the
  /// purpose of the restore, so their credentials are not listed for revocation.
  void compare_accounts(user_id id, std::string_view then, std::string_view later) {
    auto before = record::decode<record::account>(then);
    auto after = later.empty() ? std::nullopt : record::decode<record::account>(later);
    if (!before || !after)
      return;
    if (before->closed != 0) {
      if (before->erasure.requested == 0 && after->erasure.requested != 0)
        out_.insert({finding_kind::erased_account, {}, "id:" + in_hex(id)});
      return;
    }
    auto& user = before->name;
    if (after->closed != 0) {
      add(*before, {after->erasure.requested != 0 ? finding_kind::erased_account
                                                  : finding_kind::closed_account,
                    user});
      return;
    }
    for (auto& x : before->keys)
      if (auto now = std::ranges::find(after->keys, x.token_hash, &record::api_key::token_hash);
          now == after->keys.end())
        out_.insert({finding_kind::api_key, user, x.name, x.token_hash});
      else if ((x.scopes & ~now->scopes) != 0)
        out_.insert({.what = finding_kind::narrowed_key,
                     .user = user,
                     .name = x.name,
                     .hash = x.token_hash,
                     .lost_scopes = static_cast<uint16_t>(x.scopes & ~now->scopes)});
    if (!before->password_hash.empty() && before->password_hash != after->password_hash)
      add(*before, {finding_kind::password, user, {}, before->password_hash, after->password_hash});
    auto is_kept_out = [](const record::account& x) { return x.locked_by_app || x.deactivated; };
    if (after->locked_until > before->locked_until
        || (is_kept_out(*after) && !is_kept_out(*before)))
      add(*before, {finding_kind::lock,
                    user,
                    {},
                    {},
                    {},
                    is_kept_out(*after) ? INT64_MAX : after->locked_until});
    compare_devices(*before, *after);
  }

  void compare_devices(const record::account& before, const record::account& after) {
    for (auto& x : before.devices) {
      if (std::ranges::count(after.devices, x.token_hash, &record::device::token_hash) != 0
          || std::ranges::count(after.earlier_tokens, x.token_hash) != 0 || x.token_hash.empty())
        continue;
      if (before.name == service_name)
        out_.insert({finding_kind::service_token, before.name});
      else
        add(before, {finding_kind::device, before.name, in_hex(x.id), x.token_hash});
    }
  }

  std::set<review_finding>& out_;
};

void set_hash_of_file(std::string_view hash, std::set<review_finding>& found) {
  review_finding x{finding_kind::erased_file, {}, to_hex(hash.substr(0, sizeof(file_id)))};
  if (found.erase(x) == 0)
    return;
  x.later_hash = hash;
  found.insert(std::move(x));
}

/// A ban has only the beginning of a file's hash, but whoever had the file has all of it.
status add_hashes_of_files(const reviewed_state& then, std::set<review_finding>& found) {
  auto lacks_hash = [](const review_finding& x) {
    return x.what == finding_kind::erased_file && x.later_hash.empty();
  };
  constexpr std::array file_rows{row_kinds::kind{"kept_file"}.byte};
  for (uint8_t i = 0; i < shard_count && std::ranges::any_of(found, lacks_hash); ++i) {
    row_map files;
    if (auto done = read_backup_rows(then.source, {i}, {file_rows.data(), 1}, files); !done.ok())
      return done;
    for (auto& [at, value] : files)
      if (auto kept = record::decode<record::kept_file>(value.bytes()))
        set_hash_of_file(kept->file.hash_bytes(), found);
  }
  return {};
}

status review_rollback(backup_target& in, const rollback& x, const restore_progress& progress,
                       std::set<review_finding>& found, access_review& out) {
  if (x.until == 0)
    return {ec::forbidden, "its later state cannot be read"};
  reviewed_state then;
  reviewed_state later;
  auto done = then.open(in, x.moment, progress);
  if (done.ok())
    done = later.open(in, x.until, progress);
  if (done.ok())
    for (auto& text : describe_abandoned(then.source, later.source))
      if (std::ranges::count(out.abandoned, text) == 0)
        out.abandoned.push_back(text);
  for (uint8_t i = 0; done.ok() && i < shard_count; ++i) {
    row_map before;
    row_map after;
    if (done = then.read({i}, before); done.ok())
      done = later.read({i}, after);
    if (done.ok())
      access_comparison{found}.compare({i}, before, after);
  }
  for (auto& hash : later.banned_files)
    set_hash_of_file(hash, found);
  if (done.ok())
    done = add_hashes_of_files(then, found);
  if (!done.ok())
    return done;
  for (auto& [order, finding] : later.erasures)
    if (!then.erasures.contains(order))
      found.insert(finding);
  if (auto backup = later.source.path.backup_time; backup > x.moment)
    out.gaps.push_back("the target does not show which single messages were erased between "
                       + in_utc(x.moment) + " and " + in_utc(backup));
  out.gaps.push_back(gap_after(later.source.manifest.time));
  return {};
}

/// The later state may itself come from a rollback that nobody has reviewed.
void add_pending_rollbacks(backup_target& in, time_us until, std::vector<rollback>& out) {
  reviewed_state later;
  row_map rows;
  if (!later.open(in, until, [](uint64_t) { return status{}; }).ok() || !later.read({0}, rows).ok())
    return;
  auto at = rows.find(keys::settings({0}));
  if (auto settings = at != rows.end() ? decode_settings(at->second.bytes()) : nullptr)
    for (auto& x : settings->operations.undecided())
      if (std::ranges::count(out, x) == 0)
        out.push_back(x);
}

/// Adds the rollback from the last state that the incarnation `id` had before `end`.
status add_abandoned(backup_target& in, uint64_t id, time_us moment, time_us end,
                     std::vector<rollback>& out) {
  stored_backup last;
  std::vector<std::string> unused;
  auto done = choose_restore(in, {.before = end, .live = id}, last, unused);
  if (!done.ok() && !is_damage_in_backup(done))
    return done;
  if (moment != 0 && (!done.ok() || last.manifest.time > moment))
    out.push_back({moment, done.ok() ? last.manifest.time : 0});
  return {};
}

} // namespace

status add_takeover_rollbacks(backup_target& in, const incarnation& self,
                              std::vector<rollback>& out) {
  std::vector<timeline> all;
  uint64_t unused = 0;
  if (auto read = read_timelines(in, all, unused);
      !read.ok() || all.empty() || all.back().id != self.id)
    return read;
  auto previous = all.size() > 1 ? all[all.size() - 2].id : self.parent;
  return add_abandoned(in, previous, self.restored_from, all.back().record.began, out);
}

status request_review_of_undo(backup_target& in, const incarnation& self,
                              const std::function<status(const std::vector<rollback>&)>& request) {
  std::vector<timeline> all;
  uint64_t unused = 0;
  auto done = read_timelines(in, all, unused);
  if (!done.ok() || all.size() < 2 || all.back().id != self.id)
    return done;
  auto own = std::ranges::find(all.rbegin() + 1, all.rend(), self.id, &timeline::id);
  auto first = own.base();
  if (own == all.rend() && self.id != incarnation::original)
    first = std::ranges::find(all, self.id, [](const timeline& x) { return x.record.parent; });
  if (first == all.end())
    return {};
  auto mark = "reviews/" + in_hex(all.back().number); // DO NOT CHANGE
  std::vector<std::string> marks;
  if (done = in.objects().store().list("reviews/", marks); std::ranges::count(marks, mark) != 0)
    return done;
  std::vector<rollback> found;
  for (auto at = first; done.ok() && at + 1 != all.end(); ++at)
    done = add_abandoned(in, at->id, at->id == self.parent ? self.restored_from : at->record.moment,
                         (at + 1)->record.began, found);
  if (done.ok())
    done = request(found);
  return done.ok() ? in.objects().store().put(mark, "") : done;
}

bool covers(const access_review& review, const rollback& x) {
  return std::ranges::any_of(review.gaps, [&x](const std::string& gap) {
    return x.until != 0 ? gap == gap_after(x.until) : gap.starts_with(gap_after(x.moment));
  });
}

/// A timeline without a state of its own hides the one that it has abandoned.
void add_rollbacks(const stored_backup& chosen, bool names_time, bool is_late,
                   std::vector<rollback>& out) {
  if (!names_time && has_own_state(chosen))
    return;
  auto moment = chosen.manifest.time;
  stored_backup later;
  for (restore_wish wish;; wish.before = later.live_since) {
    std::vector<std::string> unused;
    if (!choose_restore(*chosen.target, wish, later, unused).ok())
      return out.push_back({moment, 0});
    auto is_own = is_late && later.manifest.incarnation.restored_from == moment;
    if ((has_own_state(later) && !is_own) || later.live_since == 0
        || (wish.before != 0 && later.live_since >= wish.before))
      break;
  }
  if (later.manifest.time <= moment)
    return;
  out.push_back({moment, later.manifest.time});
  if (later.live_since != 0)
    add_pending_rollbacks(*chosen.target, later.manifest.time, out);
}

access_review review_access(backup_target& in, const std::vector<rollback>& rollbacks,
                            const restore_progress& progress) {
  std::set<review_finding> found;
  access_review result;
  for (auto& x : rollbacks)
    if (auto done = review_rollback(in, x, progress, found, result); !done.ok())
      result.gaps.push_back(gap_after(x.moment) + ": " + done.text);
  result.findings.assign(found.begin(), found.end());
  return result;
}

bool can_revoke(const review_finding& x) {
  return x.what <= finding_kind::lock || x.what == finding_kind::suspended_tenant
         || !x.hash.empty();
}

bool is_erasure(const review_finding& x) {
  return (x.what >= finding_kind::closed_account && x.what <= finding_kind::deleted_tenant)
         || x.what == finding_kind::erased_account;
}

std::string hash_of_receiver(const webhook& x) {
  return hash_token(x.url + " " + x.secret);
}

const std::string& shown_user_of(const review_finding& x) {
  return x.shown_user.empty() ? x.user : x.shown_user;
}

std::string_view word_of(review_finding::kind x) {
  constexpr std::array<std::string_view, 15> words{"api-key",
                                                   "operator",
                                                   "password",
                                                   "device",
                                                   "lock",
                                                   "service-token",
                                                   "closed-account",
                                                   "erased-file",
                                                   "erased-messages",
                                                   "deleted-tenant",
                                                   "narrowed-key",
                                                   "webhook",
                                                   "suspended-tenant",
                                                   "cancelled-deletion",
                                                   "erased-account"};
  auto at = static_cast<size_t>(x);
  return at < words.size() ? words[at] : "unknown";
}

std::string in_words(const review_finding& x) {
  return std::string{word_of(x.what)} + " " + shown_user_of(x)
         + (x.user.empty() || x.name.empty() ? "" : "/") + x.name;
}

} // namespace parley
