#include "actors/core/inbox/list/unread_counter.hpp"

#include "actors/core/inbox/list/batched_read.hpp"
#include "actors/core/inbox/list/list_layout.hpp"
#include "actors/core/inbox/list/mentions.hpp"
#include "actors/core/timeline/gone_messages.hpp"
#include "actors/core/timeline/present.hpp"

#include <array>
#include <memory>

namespace parley::core {

struct unread_counter::reading {
  conversation_id id;
  unread_counts counts;
  uint64_t behind = 0;
  ordinal_t head_ordinal = 0;
  seq_t first = 0;
  std::vector<row> head;
  std::vector<row> room;
  std::vector<row> member;
  std::vector<row> first_kept;
  std::array<std::vector<row>, 2> mentions;
  excluded_messages excluded;

  bool is_trimmed() const noexcept {
    return first > counts.read + 1;
  }

  /// The rows that show whether a replica lags come first.
  void add_queries(user_id user, batched_read& to) {
    to.add(query::of_row(keys::conversation(id)), room);
    if (behind == 0)
      return;
    to.add(query::of_row(keys::member(id, user)), member);
    to.add({.range = keys::messages(id, counts.head, counts.head), .last = true}, head);
    auto from = std::max(counts.read + 1, first);
    if (from > counts.head)
      return;
    if (is_trimmed())
      to.add({keys::messages(id, first, first)}, first_kept);
    to.add({keys::mentions(id, user, from, counts.head), limits::mentions_counted}, mentions[0]);
    to.add({keys::mentions(id, {}, from, counts.head), limits::mentions_counted}, mentions[1]);
    to.add(gone_behind(id, from - 1), excluded.gone);
    to.add(uncounted_behind(id, user, from - 1), excluded.uncounted);
  }

  uint64_t unread() const {
    if (!is_trimmed())
      return behind - std::min(behind, excluded.count(counts.read, counts.head));
    auto stored = first_kept.empty() ? std::nullopt : wire::decode_server(first_kept[0].value);
    if (!stored)
      return 0;
    auto& x = std::get<wire::message>(stored->body);
    return std::min(behind, excluded.counted_from(x, counts.head, head_ordinal));
  }
};

void unread_counter::count(std::vector<conversation_id> which, const continuation& then) {
  std::vector<conversation_id> batch;
  for (; !which.empty() && batch.size() < limits::mentions_counted_at_once; which.pop_back()) {
    auto at = state_.list.find(which.back());
    if (at == state_.list.end())
      continue;
    at->second.doubt_counts(state_.now.trusted());
    if (!at->second.is_counted() || (state_.lists_tenants() && at->second.box.tenant == 0))
      batch.push_back(at->first);
  }
  if (batch.empty())
    return then(true);
  read(batch, false, [this, rest = std::move(which), then](bool ok) mutable {
    ok ? count(std::move(rest), then) : then(false);
  });
}

void unread_counter::read(const std::vector<conversation_id>& which, bool from_leaders,
                          const continuation& then) {
  auto all = std::make_shared<std::vector<reading>>(which.size());
  batched_read queries{state_.list.absent};
  for (size_t i = 0; i < which.size(); ++i) {
    auto& known = state_.list.at(which[i]);
    auto& x = (*all)[i];
    x.id = which[i];
    x.counts = {.read = known.box.read_seq, .head = known.head, .changes = known.changes};
    x.behind = known.behind();
    x.head_ordinal = known.head_ordinal;
    x.first = known.first;
    x.add_queries(state_.id, queries);
  }
  auto start = state_.list.absent.now();
  queries.run(io_, from_leaders, [this, all, from_leaders, start, then](bool ok) {
    auto absent = state_.list.absent.since(start);
    std::vector<conversation_id> again;
    for (auto& x : *all)
      if (ok && !is_in(absent, x.id) && !take(x, from_leaders))
        again.push_back(x.id);
    again.empty() ? then(ok) : read(again, true, then);
  });
}

/// Returns false if the conversation has to be read again.
bool unread_counter::take(reading& x, bool from_leader) {
  auto& known = state_.list.at(x.id);
  auto room = only_row<record::conversation>(x.room);
  if (room && state_.lists_tenants())
    known.box.tenant = list_layout::tenant_of(room->tenant);
  if (x.behind == 0)
    return room || from_leader;
  auto member = only_row<record::member>(x.member);
  auto revisions = (room ? room->revisions : 0) + (member ? member->hides : 0);
  auto lacks_head = x.head.empty() && x.counts.head >= x.first;
  if (!from_leader && (lacks_head || revisions < known.revisions))
    return false;
  if (room && room->first > x.first) {
    known.learn_changes(0, room->first);
    return false;
  }
  for (auto& some : x.mentions) {
    std::erase_if(some, [&x](const row& y) {
      return x.excluded.is_uncounted(keys::seq_at_end(y.key.bytes()));
    });
    x.counts.any_mention = x.counts.any_mention || !some.empty();
  }
  x.counts.mentions = count_welcome(x.mentions, limits::mentions_counted, state_, people_);
  x.counts.gone = x.behind - x.unread();
  if (room && state_.format < record::format_with_list_index) // Later, rooms tell of expiries.
    x.counts.until = room->timer;
  if (lacks_head)
    x.counts.head = 0; // There may be more.
  known.counted = x.counts;
  return true;
}

} // namespace parley::core
