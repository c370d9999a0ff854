#include "actors/core/room/webhook_places.hpp"

#include "actors/core/room/timeline/find_place.hpp"
#include "actors/core/room/timeline/room_log.hpp"
#include "actors/core/timeline/visibility.hpp"
#include "schema/identity.hpp"
#include "schema/limits/webhooks.hpp"

#include <algorithm>

namespace parley::core {

namespace {

/// The last seq up to which the member sees all from `from` on, or nothing.
seq_t end_of_view(const record::member& x, seq_t from) {
  auto stay = stay_at_or_after(x, from);
  if (!stay)
    return UINT64_MAX;
  if (stay->first > from)
    return stay->first - 1;
  return stay->last == 0 ? UINT64_MAX : stay->last;
}

} // namespace

void webhook_places::load(const std::vector<row>& found) {
  appended_entries_ = durable_entries_ = logged();
  for (auto& row : found)
    for (auto& x : decode_places(row.value.bytes()).value_or(std::vector<webhook_place>{})) {
      places_.push_back({x});
      written_.push_back(x.webhook);
    }
}

uint64_t webhook_places::logged() const noexcept {
  return room_.conversation ? room_.conversation->logged : 0;
}

webhook_places::place* webhook_places::find(webhook_id id) {
  auto at = std::ranges::find(places_, id, &place::webhook);
  return at == places_.end() ? nullptr : &*at;
}

/// A service is no member of its direct chats.
bool webhook_places::concerns(const webhook& hook) const {
  if (room_.is_vacant() || room_.is_importing() || !hook.covers(room_.id)
      || !hook.covers_tags(room_.conversation->tags) || !hook.covers_tenant(room_.tenant))
    return false;
  auto is_here = [this, &all = room_.members.members()](user_id x) {
    return all.contains(x)
           || (room_.is_direct() && all.size() == 1
               && direct_conversation(x, all.begin()->first) == room_.id);
  };
  return hook.user_ids.empty() || std::ranges::any_of(hook.user_ids, is_here);
}

// -- new events -----------------------------------------------------------------------------

void webhook_places::cover(pending_append& x) {
  auto first_entry = std::exchange(appended_entries_, logged()) + 1;
  auto has_entries = first_entry <= appended_entries_;
  if (has_entries)
    log_changed_in_ = x.number;
  if (!room_.settings || (x.messages.empty() && !has_entries))
    return;
  auto by_room = [](const stored_message& y) { return y.counter == 0; };
  auto may_have = events_of_messages;
  if (has_entries || std::ranges::any_of(x.messages, by_room))
    may_have |= events_of_rooms;
  auto first = x.messages.empty() ? room_.head + 1 : x.messages.front().seq;
  auto unwritten = false;
  for (auto& hook : room_.settings->webhooks) {
    if (auto known = find(hook.id)) {
      unwritten = follow_filters(hook, *known, {first, first_entry}) || unwritten;
    } else if ((hook.wanted & may_have) != 0 && concerns(hook)) {
      places_.push_back({{hook.id, first, first_entry, room_.now.wall}});
      unwritten = unwritten || std::ranges::count(written_, hook.id) == 0;
    }
  }
  if (unwritten)
    put(x.what);
}

/// Begins or ends a gap at the events that begin at `from`. Returns true if it did.
bool webhook_places::follow_filters(const webhook& hook, place& x, webhook_gap from) const {
  auto is_open = !x.gaps.empty() && x.gaps.back().end_seq == webhook_gap::open;
  if (concerns(hook) != is_open || room_.rules.format < record::format_with_webhook_gaps)
    return false;
  if (is_open) {
    x.gaps.back().end_seq = from.seq;
    x.gaps.back().end_entry = from.entry;
  } else if (x.gaps.size() < limits::webhook_gaps) {
    x.gaps.push_back(from);
  } else {
    x.gaps.back().end_seq = x.gaps.back().end_entry = webhook_gap::open;
  }
  return true;
}

void webhook_places::announce_all(const room_log& log) {
  if (log_changed_in_ != 0 && log.durable() >= log_changed_in_) {
    durable_entries_ = appended_entries_;
    log_changed_in_ = 0;
  }
  lease_ends_at_ = never;
  if (!room_.settings)
    return;
  auto is_over = [this, &log](place& x) {
    if (std::max(x.replayed_in, x.leased_in) > log.durable())
      return false;
    if (std::exchange(x.replayed_in, 0) != 0)
      room_.out->webhooks.emplace_back(place_set_back{room_.id, x.webhook});
    if (std::exchange(x.leased_in, 0) != 0)
      tell_lease(x);
    auto hook = room_.settings->find(x.webhook);
    if (hook == nullptr)
      return room_.settings->was_removed(x.webhook);
    if (is_leased(x)) {
      std::chrono::microseconds rest{x.leased_until - room_.now.trusted()};
      lease_ends_at_ = std::min(lease_ends_at_, room_.now.steady + rest);
      return false;
    }
    if (x.announced)
      return false;
    skip_unwanted(*hook, x);
    x.announced = x.seq <= room_.committed_head || x.entry <= durable_entries_;
    if (x.announced)
      room_.out->webhooks.emplace_back(waiting_at(x, *hook));
    return has_all(x);
  };
  for (auto at = places_.begin(); at != places_.end();)
    if (is_over(*at)) {
      at = places_.erase(at);
      write_soon();
    } else {
      ++at;
    }
}

bool webhook_places::has_all(const place& x) const {
  return x.seq > room_.head && x.entry > logged();
}

void webhook_places::skip_unwanted(const webhook& hook, place& x) const {
  skip_unseen(hook, x);
  for (seq_t before = 0; !x.gaps.empty() && before != x.seq; skip_unseen(hook, x)) {
    before = x.seq;
    skip_gaps(x);
  }
}

void webhook_places::skip_gaps(place& x) const {
  for (auto& gap : x.gaps) {
    if (x.seq >= gap.seq)
      x.seq = std::max(x.seq, std::min(gap.end_seq, room_.committed_head + 1));
    if (x.entry >= gap.entry)
      x.entry = std::max(x.entry, std::min(gap.end_entry, durable_entries_ + 1));
  }
  std::erase_if(x.gaps,
                [&x](auto& gap) { return x.seq >= gap.end_seq && x.entry >= gap.end_entry; });
}

/// A webhook for some users gets of a room what one of them gets, and nothing of its log.
void webhook_places::skip_unseen(const webhook& hook, place& x) const {
  if (hook.user_ids.empty() || room_.is_direct())
    return;
  auto next = std::max(x.seq, room_.committed_head + 1);
  for (auto user : hook.user_ids)
    if (auto member = room_.members.find(user))
      next = std::min(next, visible_from(*member, x.seq).value_or(next));
  x.seq = next;
  x.entry = std::max(x.entry, durable_entries_ + 1);
}

/// A page, in which no gap and nobody's view begins or ends.
events_wait webhook_places::waiting_at(const webhook_place& x, const webhook& hook) const {
  constexpr auto page = limits::webhook_batch_events;
  conversation_events result{std::max(x.seq, std::min(room_.first(), room_.committed_head + 1))};
  result.to = std::min(room_.committed_head, result.from + page - 1);
  if (room_.is_direct()) {
    for (auto& [user, member] : room_.members.members()) {
      result.to = std::min(result.to, end_of_view(member, result.from));
      result.parties.push_back({member.name, is_in_stay(member, result.from)});
    }
  } else {
    for (auto user : hook.user_ids)
      if (auto member = room_.members.find(user))
        result.to = std::min(result.to, end_of_view(*member, result.from));
  }
  result.last_entry = std::min(durable_entries_, x.entry + page - 1);
  for (auto& gap : x.gaps) {
    if (result.from < gap.end_seq)
      result.to = std::min(result.to, std::max(gap.seq, result.from) - 1);
    if (x.entry < gap.end_entry)
      result.last_entry = std::min(result.last_entry, std::max(gap.entry, x.entry) - 1);
  }
  result.tenant = room_.tenant;
  result.more_messages = result.to < room_.committed_head;
  result.more_entries = result.last_entry < durable_entries_;
  return {same_bits<event_source>(room_.id), x, std::move(result)};
}

// -- what the dispatcher says ---------------------------------------------------------------

void webhook_places::on(const place_order& x, room_log& log) {
  auto hook = room_.settings ? room_.settings->find(x.place.webhook) : nullptr;
  if (x.what == place_order::verb::ask)
    ask(x.place.webhook);
  else if (x.what == place_order::verb::told)
    told(x.place);
  else if (x.what == place_order::verb::lease)
    lease(x.place, log);
  else if (hook != nullptr && x.what == place_order::verb::replay)
    replay(*hook, x.place, log);
  else if (hook != nullptr)
    again(*hook, x.letter);
}

void webhook_places::ask(webhook_id id) {
  events_wait answer{same_bits<event_source>(room_.id), {id}, conversation_events{}};
  auto known = find(id);
  auto hook = room_.settings ? room_.settings->find(id) : nullptr;
  if (known != nullptr && hook != nullptr && known->replayed_in == 0 && !is_leased(*known)) {
    skip_unwanted(*hook, *known);
    known->announced = known->seq <= room_.committed_head || known->entry <= durable_entries_;
    if (known->announced)
      answer = waiting_at(*known, *hook);
  }
  if (known == nullptr)
    write_soon(); // The row is still there, perhaps because the disk was full.
  answer.asked = true;
  room_.out->webhooks.emplace_back(std::move(answer));
}

/// What was told before a replay does not count.
void webhook_places::told(const webhook_place& x) {
  auto known = find(x.webhook);
  if (known == nullptr)
    return;
  known->announced = false;
  if (known->replay != x.replay)
    return;
  known->seq = std::max(known->seq, x.seq);
  known->entry = std::max(known->entry, x.entry);
  known->since = std::max(known->since, x.since);
  write_soon();
}

void webhook_places::replay(const webhook& hook, const webhook_place& x, room_log& log) {
  if ((hook.wanted & (events_of_messages | events_of_rooms)) == 0 || !concerns(hook))
    return void(room_.out->webhooks.emplace_back(place_set_back{room_.id, x.webhook}));
  auto read = [this](auto queries, auto then) {
    reads_.look_up(std::move(queries), std::move(then));
  };
  auto set_back = [this, x, &log](seq_t found) {
    log.flush();
    if (find(x.webhook) == nullptr)
      places_.push_back({{x.webhook, room_.head + 1, logged() + 1, room_.now.wall}});
    auto& known = *find(x.webhook);
    known.seq = std::min(known.seq, found);
    known.replay = x.replay;
    known.lease = 0;
    known.announced = false;
    put(log.rows());
    known.replayed_in = log.last();
  };
  find_time(read, room_.id, room_.first(), room_.committed_head, x.since, set_back);
}

void webhook_places::again(const webhook& hook, uint64_t letter) {
  auto number = letter % event_of_loss;
  auto of_log = (letter & event_of_log) != 0;
  auto result = waiting_at(
    {hook.id, of_log ? room_.committed_head + 1 : number, of_log ? number : durable_entries_ + 1},
    hook);
  auto& in = *result.in;
  if (of_log)
    in.last_entry = std::min(in.last_entry, number);
  else
    in.to = std::min(in.to, std::max(number, in.from - 1));
  in.more_messages = in.more_entries = false;
  result.letter = letter;
  room_.out->webhooks.emplace_back(std::move(result));
}

// -- leases ---------------------------------------------------------------------------------

bool webhook_places::is_leased(const webhook_place& x) const noexcept {
  return x.lease != 0 && room_.now.trusted() < x.leased_until;
}

void webhook_places::tell_lease(const webhook_place& x) const {
  room_.out->webhooks.emplace_back(
    lease_news{same_bits<event_source>(room_.id), x.webhook, x.lease, x.leased_until});
}

/// The dispatcher has read the events from `x` on. They are out of date if the place has moved
/// since.
void webhook_places::lease(const webhook_place& x, room_log& log) {
  auto known = find(x.webhook);
  if (known != nullptr)
    known->announced = false;
  if (known == nullptr || is_leased(*known) || known->seq != x.seq || known->entry != x.entry
      || known->replay != x.replay)
    return tell_lease({.webhook = x.webhook, .lease = x.lease});
  known->lease = x.lease;
  known->leased_until = x.leased_until;
  put(log.rows());
  known->leased_in = log.last();
}

bool webhook_places::settle(webhook_id feed, const feed_cursor& x, std::chrono::seconds keep,
                            room_log& log) {
  auto known = find(feed);
  if (known == nullptr || x.lease == 0 || known->lease != x.lease)
    return false;
  auto confirms = keep.count() == 0;
  known->leased_until =
    confirms ? 0 : room_.now.trusted() + std::chrono::microseconds{keep}.count();
  known->announced = false;
  tell_lease(*known);
  if (confirms) {
    known->lease = 0;
    told({feed, std::min(x.seq, room_.head + 1), std::min(x.entry, logged() + 1),
          std::min(x.since, room_.now.wall), known->replay});
  }
  put(log.rows());
  return true;
}

// -- the row --------------------------------------------------------------------------------

void webhook_places::write_soon() {
  write_at_ = std::min(write_at_, room_.now.steady + limits::webhook_place_written_after);
}

/// A tick before the time of the write, as when the clock was moved, writes as well.
void webhook_places::tick(room_log& log) {
  if (write_at_ != never) {
    log.flush(); // That append may add places.
    effect row;
    put(row);
    log.append_lazily(std::move(row));
  }
  if (room_.now.steady >= lease_ends_at_)
    announce_all(log);
}

void webhook_places::put(effect& rows) {
  write_at_ = never;
  written_.clear();
  for (auto& x : places_)
    written_.push_back(x.webhook);
  if (places_.empty())
    return rows.erase(keys::webhook_places(room_.id));
  rows.put(keys::webhook_places(room_.id),
           encode(std::vector<webhook_place>{places_.begin(), places_.end()}));
}

} // namespace parley::core
