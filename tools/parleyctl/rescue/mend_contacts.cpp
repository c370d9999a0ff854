#include "actors/core/base/farewell.hpp"
#include "actors/core/room/members/contact_relation.hpp"
#include "actors/core/timeline/visibility.hpp"
#include "schema/id_text.hpp"
#include "schema/limits/people.hpp"
#include "schema/tenants.hpp"
#include "tools/parleyctl/rescue/mending.hpp"

#include <array>

namespace parley::ctl::rescue {

namespace {

using wire::contact_state;

/// One user's side of a relation.
struct party {
  user_id user;
  user_id other;
  std::optional<record::contact> row;

  uint64_t version() const {
    return row && !core::is_farewell(*row) ? row->version : 0;
  }
};

bool has_run_out(time_us asked, time_us now) {
  return now >= asked + std::chrono::microseconds{limits::contact_request_for}.count();
}

contact_state state_at(const record::contact& x, time_us now) {
  return x.state != contact_state::contact && has_run_out(x.since, now) ? contact_state::none
                                                                        : x.state;
}

/// A list has the whole state as its user sees it, so a newer one can stand in for the chat.
void adopt(const party& newer, record::pair& pair) {
  auto& seen = *newer.row;
  auto& mine = newer.user < newer.other ? pair.lower : pair.higher;
  auto& theirs = newer.user < newer.other ? pair.higher : pair.lower;
  pair.version = seen.version;
  pair.since = seen.since;
  pair.contacts = seen.state == contact_state::contact;
  if (seen.state != contact_state::asking)
    mine = {.refused = mine.refused, .addressee = mine.addressee};
  else if (mine.asked != seen.since)
    mine = {seen.since, seen.greeting, false, theirs.blocked, false, mine.refused, newer.other};
  mine.blocked = seen.blocked;
  if (pair.contacts)
    theirs = {.blocked = theirs.blocked};
  else if (seen.state == contact_state::asked && theirs.asked != seen.since)
    theirs = {.asked = seen.since, .greeting = seen.greeting, .addressee = newer.user};
  else
    theirs.unheard = theirs.asked != 0 && seen.state != contact_state::asked;
}

/// A block ends the blocker's stay in the direct chat.
void follow_block(const mending& x, conversation_id chat, user_id user, bool blocked) {
  auto member = x.rows.get<record::member>(keys::member(chat, user));
  if (!member || member->waits_from != 0 || blocked == (member->left != 0))
    return;
  auto head = x.rows.head_of(chat);
  blocked ? shut_stay(*member, head.seq) : open_stay(*member, head.seq + 1, head.ordinal);
  x.rows.put(keys::member(chat, user), *member);
}

void follow_pair(const mending& x, const party& own, const core::contact_relation& relation) {
  auto name = x.name_of(own.user);
  auto before = own.row.value_or(record::contact{});
  if (name.empty() || core::is_farewell(before))
    return;
  auto seen = relation.as_seen_by(core::contact_relation::side_of(own.user, own.other));
  seen.user = own.other;
  seen.name = x.name_of(own.other);
  if (seen.name.empty()) {
    if (own.row && x.rows.has(keys::account(own.other)))
      x.rows.put(keys::contact(own.user, own.other), core::farewell_of(own.other, x.now));
    return;
  }
  if (seen.blocked == before.blocked && state_at(seen, x.now) == state_at(before, x.now))
    return;
  if (seen.blocked || seen.state != contact_state::none)
    seen.remark = before.remark;
  x.rows.put(keys::contact(own.user, own.other), seen);
  x.found.add(finding::mended_contacts, name);
}

void put_pair(const mending& x, conversation_id id, record::conversation chat,
              const std::array<party, 2>& both) {
  for (auto& own : both)
    if (auto account = x.rows.get<record::account>(keys::account(own.user));
        account && !account->tenant.empty() && !x.rows.has(keys::conversation(id))) {
      chat.tenant = account->tenant;
      x.rows.put(keys::tenant_entry(tenant_owner(chat.tenant), keys::entry_kind::chat, id),
                 record::counter{1});
      break;
    }
  x.rows.put(keys::conversation(id), chat);
}

void mend_pair(const mending& x, user_id one, user_id other) {
  auto id = direct_conversation(one, other);
  auto chat =
    x.rows.get<record::conversation>(keys::conversation(id)).value_or(record::conversation{});
  std::array both{party{one, other, x.rows.get<record::contact>(keys::contact(one, other))},
                  party{other, one, x.rows.get<record::contact>(keys::contact(other, one))}};
  if (both[0].version() > both[1].version())
    std::swap(both[0], both[1]);
  auto before = chat.pair;
  for (auto& own : both)
    if (own.version() > before.version)
      adopt(own, chat.pair);
  if (x.name_of(one).empty() || x.name_of(other).empty())
    chat.pair = {.version = chat.pair.version,
                 .lower{.blocked = chat.pair.lower.blocked},
                 .higher{.blocked = chat.pair.higher.blocked}};
  if (chat.pair != before)
    put_pair(x, id, chat, both);
  core::contact_relation relation{chat.pair};
  for (auto& own : both) {
    if (chat.pair.version != before.version)
      follow_block(x, id, own.user,
                   relation.blocked_by(core::contact_relation::side_of(own.user, own.other)));
    follow_pair(x, own, relation);
  }
}

} // namespace

/// The id of a direct chat is a hash, so its users are known only from their lists or as members.
void mend_contacts(const mending& x) {
  std::map<conversation_id, std::pair<user_id, user_id>> pairs;
  auto note = [&pairs](user_id one, user_id other) {
    if (one != other)
      pairs.try_emplace(direct_conversation(one, other), one, other);
  };
  x.rows.each_value(
    'k', [&](const key& at, const frame&) { note(owner_in<user_id>(at), second_in<user_id>(at)); });
  x.rows.each<record::outbox>('o', [&](const key&, const record::outbox& news) {
    for (auto& change : news.contacts)
      note(change.user, change.what.user);
  });
  x.rows.each<record::conversation>('c', [&](const key& at, record::conversation& chat) {
    auto id = owner_in<conversation_id>(at);
    auto holds = [&x](auto& side) { return side.blocked || !has_run_out(side.asked, x.now); };
    if (pairs.contains(id)
        || !(chat.pair.contacts || holds(chat.pair.lower) || holds(chat.pair.higher)))
      return;
    std::vector<user_id> users;
    each_row(x.rows.disk(), keys::members(id),
             [&](const key& member, const frame&) { users.push_back(second_in<user_id>(member)); });
    if (users.size() == 2)
      return note(users[0], users[1]);
    chat.pair = {.version = chat.pair.version}; // Or asking again would change nothing.
    x.rows.put(at, chat);
    x.found.add(finding::lost_relation, in_hex(id));
    for (auto user : users)
      follow_block(x, id, user, false);
  });
  for (auto& [id, users] : pairs)
    mend_pair(x, users.first, users.second);
}

} // namespace parley::ctl::rescue
