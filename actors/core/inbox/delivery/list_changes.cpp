#include "actors/core/inbox/delivery/list_changes.hpp"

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
  auto mentions = x.unread() == 0 ? 0 : x.counted.mentions;
  std::array<uint64_t, 10> numbers{x.visible_head(),
                                   box.read_seq,
                                   x.unread(),
                                   mentions,
                                   box.joined,
                                   box.left,
                                   box.sealed,
                                   box.picture,
                                   static_cast<uint64_t>(box.since),
                                   tags};
  return digest_of(box.title, {reinterpret_cast<const char*>(numbers.data()), sizeof numbers}) | 1;
}

/// The account comes first, so that no crash leaves a stamp ahead of the list's version.
void stamp_changes(inbox_state& state, effect& rows) {
  auto& version = state.account->list_log.version;
  auto before = version;
  version = std::max<uint64_t>(version, 1); // Removals are noted from now on.
  std::vector<conversation_id> changed;
  for (auto& [id, x] : state.list) {
    auto& stamp = x.box.stamp;
    auto digest = digest_of_row(x);
    auto is_revised = x.revisions > stamp.revisions;
    if (digest == stamp.digest && !is_revised)
      continue;
    is_revised |= x.box.left != 0; // Its room is no longer asked for its revisions.
    ++version;
    stamp = {digest, std::max(x.revisions, stamp.revisions), version,
             is_revised ? version : stamp.revised};
    changed.push_back(id);
  }
  if (version != before)
    rows.put(keys::account(state.id), record::encode(*state.account));
  for (auto id : changed)
    rows.put(keys::mailbox(state.id, id), record::encode(state.list.at(id).box));
}

} // namespace

list_changes::list_changes(inbox_state& state, std::string_view cursor, effect& stamps)
    : had_cursor_(!cursor.empty()) {
  if (state.writes_fail || !state.is_open())
    return;
  auto& log = state.account->list_log;
  auto from = parse_list_cursor(cursor).value_or(list_cursor{});
  origin_ = origin_of_cursors(state);
  since_ = from.since;
  are_known_ = from.origin == origin_ && log.oldest <= from.since && from.since <= from.after
               && from.after <= log.version;
  stamp_changes(state, stamps);
  newest_ = log.version;
  if (!are_known_)
    return;
  for (auto& [id, x] : state.list)
    if (auto& stamp = x.box.stamp; stamp.changed > from.after)
      changes_.push_back({id, stamp.changed, stamp.revised > since_});
  std::ranges::sort(changes_, {}, &change::version);
  for (auto& x : log.removed)
    if (x.version > since_ && state.list.find(x.conversation) == state.list.end())
      removed_.push_back(x.conversation);
}

std::vector<conversation_id> list_changes::first(size_t limit) const {
  std::vector<conversation_id> result(std::min(limit, changes_.size()));
  for (size_t i = 0; i < result.size(); ++i)
    result[i] = changes_[i].conversation;
  return result;
}

std::string list_changes::complete(wire::conversations_page& page) const {
  page.too_old = had_cursor_ && !are_known_;
  if (origin_ == 0)
    return {};
  if (are_known_) {
    auto count = page.conversations.size();
    for (size_t i = 0; i < count; ++i)
      page.conversations[i].revised = changes_[i].revised;
    page.more = false;
    page.more_changes = count < changes_.size();
    if (page.more_changes)
      return list_cursor{origin_, since_, changes_[count].version - 1}.text();
    page.removed = removed_;
  }
  return list_cursor{origin_, newest_, newest_}.text();
}

bool is_list_cursor(std::string_view x) {
  return parse_list_cursor(x).has_value();
}

void note_removal(inbox_state& state, conversation_id id, effect& rows) {
  auto& log = state.account->list_log;
  if (log.version == 0)
    return;
  log.removed.push_back({id, ++log.version});
  if (log.removed.size() > limits::removals_kept) {
    log.oldest = log.removed.front().version;
    log.removed.erase(log.removed.begin());
  }
  rows.put(keys::account(state.id), record::encode(*state.account));
}

} // namespace parley::core
