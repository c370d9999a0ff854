#include "schema/id_text.hpp"
#include "schema/tenants.hpp"
#include "tools/parleyctl/rescue/mending.hpp"

#include <memory>
#include <utility>

namespace parley::ctl::rescue {

// A conversation gives the numbers of its lost messages out again. A row of another shard that has
// such a number would hide the new message.

namespace {

void rewind_reader(const mending& x, const key& at, const frame& value) {
  auto box = *decoded<record::mailbox>(at, value);
  auto head = x.rows.head_of(second_in<conversation_id>(at));
  if (box.read_seq > head.seq) {
    box.read_seq = head.seq;
    box.read_ordinal = head.ordinal;
  }
  box.settings.hidden_below = std::min(box.settings.hidden_below, head.ordinal + 1);
  if (box.settings.unread_from > head.seq)
    box.settings.unread_from = 0;
  if (box.rest) { // Devices without a cursor start at its seqs.
    auto rest = *box.rest;
    rest.seq = std::min(rest.seq, head.seq);
    for (auto& start : rest.starts)
      start.seq = std::min(start.seq, head.seq);
    box.rest = std::make_shared<const record::rest>(std::move(rest));
  }
  box.stamp = {};
  if (auto now = record::encode(box); now.bytes() != value.bytes())
    x.rows.set(at, now);
}

void rewind_device(const mending& x, const key& at, const record::cursor& cursor) {
  auto id = keys::conversation_at_end(at.bytes());
  auto head = x.rows.head_of(id).seq;
  if (!x.rows.has(keys::mailbox(owner_in<user_id>(at), id))) {
    x.rows.erase(at);
  } else if (cursor.seq > head) {
    x.rows.put(at, record::cursor{head, head - std::min(head, cursor.heard()),
                                  std::min(head, cursor.began)});
    x.found.add(finding::lost_messages, in_hex(id));
  }
}

/// A chat knows a broadcast by its seq, and would take the next one with that seq for a repeat.
void rewind_broadcasts(const mending& x) {
  conversation_id chat;
  std::string tenant;
  x.rows.each_value('d', [&](const key& at, const frame& value) {
    if (auto id = owner_in<conversation_id>(at); std::exchange(chat, id) != id) {
      auto room = x.rows.get<record::conversation>(keys::conversation(id));
      tenant = room ? room->tenant : "";
    }
    auto sender = second_in<user_id>(at);
    auto source = room_conversation(sender, {}, tenant.empty() ? 0 : tenant_owner(tenant).high);
    if (auto own = keys::client_ids(chat, sender, {source.low}); at < own.from || at >= own.to)
      return;
    auto results = record::decode_client_ids(value.bytes());
    auto head = x.rows.head_of(source).seq;
    if (std::erase_if(results, [head](auto& y) { return y.counter > head; }) != 0)
      x.rows.set(at, results.empty() ? frame{} : record::encode(results));
  });
}

/// A user can report each thing only once, so reports whose cases are lost must go.
void drop_lost_reports(const mending& x) {
  std::map<shard_id, time_us> newest;
  auto is_lost = [&](const record::report_made& report) {
    if (x.rows.has(keys::report_case(report.conversation, report.seq)))
      return false;
    auto [at, is_new] = newest.try_emplace(shard_of(report.conversation));
    if (is_new)
      at->second = newest_in(x.rows.disk(), at->first);
    return report.time >= at->second; // Else the case has ended.
  };
  x.rows.each<record::reports_made>('X', [&](const key& at, record::reports_made& made) {
    if (std::erase_if(made.all, is_lost) != 0)
      x.rows.put(at, made);
  });
}

} // namespace

void mend_positions(const mending& x) {
  auto is_gone = [&x](user_id user, conversation_id id, seq_t seq) {
    return seq > x.rows.head_of(id).seq || !x.rows.has(keys::mailbox(user, id));
  };
  x.rows.each<record::account>('a', [&](const key& at, record::account& account) {
    if (std::exchange(account.list_index.incarnation, 0) != 0) // The inbox builds it again.
      x.rows.put(at, account);
  });
  x.rows.each_value('b', [&](auto& at, auto& value) { rewind_reader(x, at, value); });
  x.rows.each<record::cursor>('v', [&](auto& at, auto& cursor) { rewind_device(x, at, cursor); });
  x.rows.each<record::alerted>('J', [&](const key& at, const record::alerted& alert) {
    if (is_gone(owner_in<user_id>(at), second_in<conversation_id>(at),
                std::max(alert.noted, alert.highest)))
      x.rows.erase(at);
  });
  x.rows.each<record::notification>('n', [&](const key& at, const record::notification& notice) {
    auto sender = x.rows.get<record::account>(keys::account(user_of(notice.sender)));
    if (is_gone(notice.user, notice.conversation, notice.seq) || (sender && sender->closed != 0))
      x.rows.erase(at);
  });
  rewind_broadcasts(x);
  drop_lost_reports(x);
}

} // namespace parley::ctl::rescue
