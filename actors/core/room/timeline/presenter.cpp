#include "actors/core/room/timeline/presenter.hpp"

#include "actors/core/room/moderation/moderation_log.hpp"
#include "actors/core/room/timeline/threads.hpp"
#include "actors/core/timeline/present.hpp"
#include "actors/core/timeline/tombstone.hpp"
#include "actors/core/timeline/visibility.hpp"
#include "schema/limits/messages.hpp"
#include "schema/limits/requests.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace parley::core {

namespace {

void remove_sender(wire::message& x) {
  x.sender = user_of(service_name);
  x.sender_name = service_name;
  x.device = {};
}

/// Returns true if the event names members whom the room hides from this reader. Such an event was
/// stored before the room had its present type, or by release 0.5.0 or earlier.
bool names_hidden_members(const room_state& room, const wire::event& x, const origin& reader) {
  if (!x.members.empty() && room.is_watcher(reader))
    return room.allows(reader, permission::see_members) != ec::none;
  if (x.members.empty() || x.kind == wire::event_kind::offered || room.is_read_by(reader))
    return false;
  auto member = room.members.find(reader.user);
  return member != nullptr && !room.shows_members_to(*member);
}

/// For a reader without `see_log`. Format 9 tells in the timeline who asked, and who was refused,
/// banned or muted. That is for admins and for the user concerned; the sender of `asked` is who
/// asked.
void hide_if_private(const room_state& room, frame& record, const origin& reader) {
  auto stored = wire::decode_server(record);
  auto message = stored ? std::get_if<wire::message>(&stored->body) : nullptr;
  auto event = message != nullptr ? std::get_if<wire::event>(&message->body) : nullptr;
  if (event == nullptr)
    return;
  if (moderation_log::is_private(event->kind)
      && std::ranges::count(event->members, reader.name) == 0) {
    remove_sender(*message);
    record = tombstone_of(*message, {wire::tombstone_kind::hidden, 0});
  } else if (names_hidden_members(room, *event, reader)) {
    if (event->kind == wire::event_kind::created) {
      event->members.clear();
    } else {
      *event = {wire::event_kind::members_changed, {}};
      remove_sender(*message);
    }
    record = wire::encode_answer(0, std::move(*message));
  }
}

std::optional<seq_t> target_of_edit(const frame& record) {
  auto stored = wire::decode_server(record);
  auto message = stored ? std::get_if<wire::message>(&stored->body) : nullptr;
  auto change = message != nullptr ? std::get_if<wire::revision>(&message->body) : nullptr;
  return change != nullptr && change->kind == wire::revision_kind::edit
           ? std::optional{change->target}
           : std::nullopt;
}

/// `target` is the row of the edited message's changes.
void hide_if_replaced(const room_state& room, row& edit, const row& target, const origin& reader) {
  auto seq = keys::seq_at_end(edit.key.bytes());
  auto edits = room.revised_for(reader, target).value_or(record::revised{}).edits;
  auto next = std::ranges::upper_bound(edits, seq);
  auto stored = wire::decode_server(edit.value);
  if (next != edits.end()
      && !room.sees_earlier_version(reader, std::get<wire::message>(stored->body).sender, seq,
                                    *next))
    edit.value = tombstone_of(edit.value, {wire::tombstone_kind::hidden, 0});
}

} // namespace

void presenter::present_each(const waiting_request& x, const std::vector<seq_t>& seqs,
                             continuation then) {
  std::vector<query> queries;
  for (auto seq : seqs) {
    queries.push_back({keys::messages(room_.id, seq, seq)});
    queries.push_back(query::of_row(keys::revised(room_.id, seq)));
    queries.push_back(query::of_row(keys::hidden(room_.id, x.from->user, seq)));
  }
  reads_.load_for(x, std::move(queries), [this, x, then = std::move(then)](const rows& found) {
    stored_page page;
    std::array kinds{&page.messages, &page.revised, &page.hidden};
    for (size_t i = 0; i < found.results.size(); ++i)
      std::ranges::copy(found.results[i], std::back_inserter(*kinds[i % kinds.size()]));
    present_rows(x, page, then);
  });
}

void presenter::present_rows(const waiting_request& x, const stored_page& page, continuation then) {
  std::map<seq_t, record::revised> changed;
  for (auto& y : page.revised)
    if (auto now = room_.revised_for(*x.from, y))
      changed.emplace(keys::seq_at_end(y.key.bytes()), *std::move(now));
  std::set<seq_t> hidden;
  for (auto& y : page.hidden)
    hidden.insert(keys::seq_at_end(y.key.bytes()));
  auto view = room_.view_of(*x.from);
  auto member = x.from->kind == caller_kind::viewer ? nullptr : room_.members.find(x.from->user);
  auto history = std::get_if<wire::read_history>(&x.what.body);
  std::vector<item> items;
  std::vector<query> queries;
  auto ask = [&queries](query what) {
    queries.push_back(what);
    return queries.size() - 1;
  };
  for (size_t edited = 0; auto& stored : page.messages) {
    auto seq = keys::seq_at_end(stored.key.bytes());
    item next{{stored.key, without_unseen_edit(stored.value, view, room_.first())}};
    if (auto at = changed.find(seq); at != changed.end())
      next.now = std::move(at->second);
    if (hidden.contains(seq)) {
      next.stored.value = tombstone_of(stored.value, {wire::tombstone_kind::hidden, 0});
    } else if (auto& edits = next.now.edits; !edits.empty()) {
      if (edited++ == limits::edited_per_page)
        break;
      next.last_edit = ask({keys::messages(room_.id, edits.back(), edits.back())});
    }
    if (!room_.is_read_by(*x.from) && (member == nullptr || !is_in_stay(*member, seq)))
      if (auto target = target_of_edit(next.stored.value))
        next.target = ask(query::of_row(keys::revised(room_.id, *target)));
    if (next.now.replies != 0 && !sees_all_from(view, seq))
      next.replies = ask(replies_in_view(room_, view, seq, seq));
    next.marks_own_reactions = history != nullptr && history->folded && !next.now.reactions.empty();
    if (next.now.tally.voters != 0 || next.marks_own_reactions)
      next.own = ask(query::of_row(keys::reacted(room_.id, seq, x.from->user)));
    items.push_back(std::move(next));
  }
  reads_.load_for(x, std::move(queries),
                  [this, from = x.from, items = std::move(items), then = std::move(then)](
                    const rows& found) { then(finish(*from, items, found)); });
}

std::vector<row> presenter::finish(const origin& reader, const std::vector<item>& items,
                                   const rows& found) const {
  auto has_secrets = !room_.is_direct() && !room_.has_rank_for(reader, permission::see_log);
  std::vector<row> result;
  size_t bytes = 0;
  for (auto x : items) {
    if (has_secrets)
      hide_if_private(room_, x.stored.value, reader);
    if (x.target && !found.results[*x.target].empty())
      hide_if_replaced(room_, x.stored, found.results[*x.target].front(), reader);
    if (x.replies)
      count_replies(room_.view_of(reader), found.results[*x.replies], x.now);
    frame last_edit;
    if (x.last_edit && !found.results[*x.last_edit].empty())
      last_edit = found.results[*x.last_edit].front().value;
    record::reacted own;
    if (x.own && !found.results[*x.own].empty())
      own =
        record::decode<record::reacted>(found.results[*x.own].front().value.bytes()).value_or(own);
    if (!x.marks_own_reactions)
      own.with.clear();
    x.stored.value = present(x.stored.value, x.now, last_edit, own);
    bytes += x.stored.value.size_bytes();
    if (bytes > limits::page_bytes && !result.empty())
      break;
    result.push_back(std::move(x.stored));
  }
  return result;
}

} // namespace parley::core
