#include "actors/core/inbox/list/list_changes.hpp"

#include "actors/core/inbox/list/list_layout.hpp"
#include "schema/identity.hpp"
#include "schema/limits/delivery.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <optional>

namespace parley::core {

namespace {

/// Its text is "ORIGIN.SINCE.AFTER". The two versions differ only between the pages of one answer.
struct list_cursor {
  uint64_t origin = 0; ///< A digest of the account and the incarnation.
  uint64_t since = 0;
  uint64_t after = 0;

  std::string text() const {
    return std::to_string(origin) + "." + std::to_string(since) + "." + std::to_string(after);
  }
};

std::optional<list_cursor> parse_list_cursor(std::string_view text) {
  list_cursor result;
  auto at = text.data();
  auto end = at + text.size();
  for (auto number : {&result.origin, &result.since, &result.after}) {
    at = std::from_chars(at, end, *number).ptr;
    at += at != end;
  }
  return result.text() == text ? std::optional{result} : std::nullopt;
}

uint64_t origin_of_cursors(const inbox_state& state) {
  auto& account = *state.account;
  return digest_of(state.signing->incarnation, account.name + std::to_string(account.created)) | 1;
}

/// Covers what a row shows, except the user's settings: a change of those clears the stamp's
/// digest.
uint64_t digest_of_row(const list_entry& x) {
  auto& box = x.box;
  uint64_t tags = 0;
  for (auto& tag : box.tags)
    tags += digest_of({}, tag);
  auto mentions = (x.unread() == 0 ? 0 : x.counted.mentions) + (uint64_t{x.thread_mentions} << 32);
  std::array<uint64_t, 10> numbers{x.visible_head(), box.read_seq, x.unread(),
                                   mentions,         box.joined,   box.left,
                                   box.sealed,       box.picture,  static_cast<uint64_t>(box.since),
                                   tags + x.first};
  return digest_of(box.title, {reinterpret_cast<const char*>(numbers.data()), sizeof numbers}) | 1;
}

/// The account comes first, so that no crash leaves a stamp ahead of the list's version.
void stamp_changes(inbox_state& state, effect& rows) {
  auto& version = state.account->list_log.version;
  auto before = version;
  version = std::max<uint64_t>(version, 1); // Removals are noted from now on.
  std::vector<conversation_id> changed;
  for (auto& [id, x] : state.list)
    if (!state.list.absent.contains(id) && update_stamp(state.account->list_log, x))
      changed.push_back(id);
  if (version != before)
    rows.put(keys::account(state.id), record::encode(*state.account));
  for (auto id : changed)
    state.put_mailbox(rows, id);
}

} // namespace

bool update_stamp(record::list_log& log, list_entry& x) {
  auto& stamp = x.box.stamp;
  auto digest = digest_of_row(x);
  if (digest == stamp.digest && x.revisions <= stamp.revisions)
    return false;
  stamp.digest = digest;
  stamp.changed = ++log.version;
  if (x.revisions <= stamp.revisions && x.box.left == 0) // A room that was left is not asked.
    return true;
  auto& all = stamp.checkpoints;
  if (all.empty() && stamp.revised != 0) // Format 12 has no checkpoints.
    all.push_back({stamp.revised, 0});
  all.push_back({log.version, stamp.revisions});
  if (all.size() > limits::revision_checkpoints) {
    all[1].revisions = all[0].revisions;
    all.erase(all.begin());
  }
  stamp.revisions = std::max(x.revisions, stamp.revisions);
  stamp.revised = log.version;
  return true;
}

uint64_t revisions_seen(const record::stamp& x, uint64_t version) {
  auto at = std::ranges::upper_bound(x.checkpoints, version, {}, &record::checkpoint::version);
  return at == x.checkpoints.end() ? 0 : at->revisions;
}

list_changes::list_changes(inbox_state& state, std::string_view cursor, uint64_t tenant,
                           effect& stamps)
    : tenant_(tenant), had_cursor_(!cursor.empty()) {
  if (state.writes_fail || !state.is_open())
    return;
  auto& log = state.account->list_log;
  auto from = parse_list_cursor(cursor).value_or(list_cursor{});
  origin_ = origin_of_cursors(state);
  since_ = from.since;
  after_ = from.after;
  are_known_ = from.origin == origin_ && log.oldest <= from.since && from.since <= from.after
               && from.after <= log.version;
  stamp_changes(state, stamps);
  newest_ = log.version;
  for (auto& x : log.removed)
    if (are_known_ && x.version > since_ && x.tenant == tenant
        && !state.list.is_active(x.conversation))
      removed_.push_back(x.conversation);
}

void list_changes::select(inbox_state& state, list_store& store, size_t limit,
                          const std::function<void(const list_rows&)>& then) {
  std::vector<std::pair<uint64_t, conversation_id>> changed;
  for (auto& [id, x] : state.list)
    if (x.box.stamp.changed > after_ && x.box.tenant == tenant_)
      changed.emplace_back(x.box.stamp.changed, id);
  std::ranges::sort(changed);
  changed.resize(std::min(changed.size(), limit + 1));
  for (auto [version, id] : changed)
    rows_->push_back({id, state.list.at(id), false, version});
  active_ = state.list.ids();
  read_index(state, store, after_ + 1, limit + 1, [this, limit, then] {
    std::ranges::sort(*rows_, {}, &list_row::version);
    for (auto& x : *rows_)
      versions_.push_back(x.version);
    rows_->resize(std::min(rows_->size(), limit));
    then(rows_);
  });
}

void list_changes::read_index(inbox_state& state, list_store& store, uint64_t from, size_t wanted,
                              const std::function<void()>& then) {
  if (!state.list.indexed || from > newest_ || wanted == 0)
    return then();
  auto most = std::max(wanted, limits::resting_list);
  auto take = [this, &state, &store, wanted, most, then](const rows& found) {
    auto& page = found.results[0];
    auto last = page.size() < most ? newest_ : keys::number_of_list_entry(page.back().key.bytes());
    auto add = [this, &state, &store, wanted, last, then](std::vector<list_row> resting) {
      std::erase_if(resting, [this](const list_row& x) { return x.entry.box.tenant != tenant_; });
      auto missing = wanted - std::min(wanted, resting.size());
      std::ranges::move(resting, std::back_inserter(*rows_));
      read_index(state, store, last + 1, missing, then);
    };
    read_resting(state, store, page, active_, add);
  };
  store.read({{keys::list_view(state.id, list_layout::changed, from), most}}, take);
}

std::string list_changes::complete(wire::conversations_page& page) const {
  page.too_old = had_cursor_ && !are_known_;
  if (origin_ == 0)
    return {};
  if (are_known_) {
    auto count = page.conversations.size();
    page.more = false;
    page.more_changes = count < versions_.size();
    if (page.more_changes)
      return list_cursor{origin_, since_, versions_[count] - 1}.text();
    page.removed = removed_;
  }
  return list_cursor{origin_, newest_, newest_}.text();
}

bool is_list_cursor(std::string_view x) {
  return parse_list_cursor(x).has_value();
}

bool has_cursors(const inbox_state& state) {
  return state.is_open() && state.account->list_log.version != 0;
}

void note_stale_rows(inbox_state& state, shard_mask shards, effect& rows) {
  for (auto& [id, x] : state.list)
    if (is_in(shards, id) && std::exchange(x.box.stamp.digest, 0) != 0)
      state.put_mailbox(rows, id);
}

void note_removal(inbox_state& state, conversation_id id, effect& rows) {
  auto& log = state.account->list_log;
  if (log.version == 0)
    return;
  log.removed.push_back({id, ++log.version, state.list.at(id).box.tenant});
  if (log.removed.size() > limits::removals_kept) {
    log.oldest = log.removed.front().version;
    log.removed.erase(log.removed.begin());
  }
  rows.put(keys::account(state.id), record::encode(*state.account));
}

} // namespace parley::core
