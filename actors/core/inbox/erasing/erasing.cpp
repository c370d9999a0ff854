#include "actors/core/inbox/erasing/erasing.hpp"

#include "actors/core/base/page.hpp"
#include "actors/core/inbox/list/list_store.hpp"
#include "schema/avatar.hpp"
#include "schema/identity.hpp"
#include "schema/limits/requests.hpp"

#include <algorithm>
#include <memory>
#include <set>

namespace parley::core {

namespace {

/// Writes the rows by themselves, and tells the relay.
void post(inbox_state& state, inbox_io& io, std::vector<record::outbox> rows) {
  effect change;
  auto tell = put_outbox(state, std::move(rows), change);
  io.commit(std::move(change), std::move(tell));
}

std::vector<record::outbox> wipes_in(const std::vector<conversation_id>& all,
                                     const record::wipe& what) {
  std::vector<record::outbox> rows;
  for (auto some : parts_of(all, limits::page_rows)) {
    auto& row = rows.emplace_back();
    row.wipe = what;
    row.wiped.assign(some.begin(), some.end());
  }
  return rows;
}

bool is_news_for(const record::outbox& x, user_id user) {
  return std::ranges::count(x.members, user, &record::membership::user) != 0
         || std::ranges::count(x.invited, user) != 0;
}

/// Also a greeting that is still on its way: it may be one that was erased. And a case's name for a
/// file, without which a purge would delete the evidence.
bool is_erasure(const record::outbox& x) {
  auto decides_on_file = [](const record::named_file& y) {
    return !y.named || (y.seq & keys::outbox_of_files) != 0;
  };
  auto greets = [](const auto& y) { return !y.what.greeting.empty(); };
  return x.wipe.by == service_name || x.closing || x.erases
         || x.order.what == record::tenant_order::verb::delete_conversation
         || std::ranges::any_of(x.namings, decides_on_file)
         || std::ranges::any_of(x.contacts, greets);
}

/// A row that does not say whom it is about may be about anybody.
bool may_be_about(const record::outbox& x, user_id user) {
  auto& named = x.wipe.users;
  return (!x.closing || x.closing == user) && x.wipe.seqs.empty()
         && (named.empty() || std::ranges::count(named, user) != 0);
}

bool counts(const row& x, const count_erasures& which) {
  auto order = record::decode<record::outbox>(x.value.bytes());
  return order && is_erasure(*order)
         && (!which.conversation || order->conversation == which.conversation)
         && (!which.user || may_be_about(*order, which.user));
}

} // namespace

record::wipe all_words_of(user_id user, time_us since) {
  return {.by = std::string{service_name},
          .users = {user},
          .since = since,
          .until = wire::for_ever,
          .all_words = true};
}

std::function<void()> put_outbox(inbox_state& state, std::vector<record::outbox> rows,
                                 effect& change) {
  for (auto& row : rows) {
    state.ordered_at = std::max(state.ordered_at + 1, state.now.wall);
    row.conversation = {state.id.high, state.id.low};
    row.version = static_cast<uint64_t>(state.ordered_at) | keys::outbox_of_time;
    change.put(keys::outbox(row.conversation, row.version), record::encode(row));
  }
  return [&state, rows = std::move(rows)] {
    for (auto& row : rows)
      state.out->tell_relay(shard_of(state.id), outbox_added{row, {}, 0});
  };
}

void note_unlisted(inbox_state& state, conversation_id id, effect& change) {
  if (!state.is_open())
    return;
  change.put(keys::unlisted(state.id, id), record::encode(record::counter{1}));
  ++state.notes_added;
}

/// The notes are read after the list, so nothing that drops out of it is missed.
void order_wipes(inbox_state& state, inbox_io& io, const record::wipe& what,
                 std::function<void(size_t)> then) {
  auto ordered = std::make_shared<std::set<conversation_id>>();
  auto order_page = [&state, &io, what, ordered](const std::vector<row>& page) {
    auto ids = conversations_in(page);
    std::erase_if(ids, [&ordered](conversation_id id) { return !ordered->insert(id).second; });
    post(state, io, wipes_in(ids, what));
  };
  auto finish = [&io, ordered, then = std::move(then)] {
    io.commit({}, [ordered, then] { then(ordered->size()); });
  };
  io.commit({}, [&state, &io, order_page, finish] {
    io.read_pages(keys::mailboxes(state.id), order_page, [&state, &io, order_page, finish] {
      io.read_pages(keys::unlisted(state.id), order_page, finish);
    });
  });
}

erasing::erasing(inbox_state& state, inbox_io& io, user_contacts& contacts, held_copies& copies)
    : state_(state), io_(io), contacts_(contacts), copies_(copies) {
  // nop
}

void erasing::execute(uint64_t ticket, const erase_user& x) {
  auto order = [this, ticket, what = all_words_of(state_.id, x.since)] {
    effect mark;
    state_.mark_for_purge(mark);
    io_.commit(std::move(mark), [] {});
    wipe_greetings(what);
    order_wipes(state_, io_, what, [this, ticket](size_t count) {
      state_.out->outcomes.push_back({ticket, ec::none, {{"conversations", count}}});
    });
  };
  if (x.since != 0)
    return contacts_.when_known(order);
  state_.account->profile = {};
  state_.account->data.clear();
  io_.commit(state_.account_row(), [this, order] { contacts_.forget_remarks(order); });
}

/// Format 9 has no notes of them, and their conversations do not know who has asked whom.
void erasing::wipe_greetings(record::wipe what) {
  std::vector<record::outbox> rows;
  contacts_.any([&](const record::contact& x) {
    if (x.state == wire::contact_state::asking && !x.greeting.empty()) {
      what.addressee = x.user;
      rows.push_back(wipes_in({direct_conversation(state_.id, x.user)}, what).front());
    }
    return false;
  });
  post(state_, io_, std::move(rows));
}

void erasing::execute(uint64_t ticket, const erase_unlisted& x) {
  auto order_page = [this, x](const std::vector<row>& page) {
    std::set<conversation_id> found;
    for (auto& row : page)
      if (auto news = record::decode<record::outbox>(row.value.bytes());
          news && is_news_for(*news, x.user))
        found.insert(news->conversation);
    post(state_, io_, wipes_in({found.begin(), found.end()}, all_words_of(x.user, x.since)));
  };
  io_.read_pages(keys::outbox(shard_of(state_.id)), order_page, [this, ticket] {
    effect mark;
    state_.mark_for_purge(mark);
    io_.commit(std::move(mark),
               [this, ticket] { state_.out->outcomes.push_back({ticket, ec::none}); });
  });
}

/// The ban is durable before the keepers are read: nobody becomes one in between.
void erasing::execute(uint64_t ticket, const erase_file& x) {
  auto file = file_ref::of(x.hash, 0);
  if (!file)
    return state_.out->outcomes.push_back({ticket, ec::malformed});
  auto shard = shard_of(state_.id);
  effect ban;
  ban.put(keys::banned_file(shard, file->id()),
          record::encode(record::counter{static_cast<uint64_t>(state_.now.wall)}));
  record::wipe what{.by = std::string{service_name}, .until = wire::for_ever, .file = x.hash};
  io_.commit(std::move(ban), [this, ticket, what, keepers = keys::keepers(shard, file->id())] {
    order_keepers(ticket, what, keepers);
  });
}

void erasing::order_keepers(uint64_t ticket, const record::wipe& what, key_range keepers) {
  auto count = std::make_shared<size_t>(0);
  auto order_page = [this, what, count](const std::vector<row>& page) {
    std::vector<record::outbox> rows;
    for (auto some : parts_of(page, limits::page_rows)) {
      auto& order = rows.emplace_back().wipe = what;
      for (auto& row : some)
        order.users.push_back(keys::user_at_end(row.key.bytes()));
    }
    *count += page.size();
    post(state_, io_, std::move(rows));
  };
  io_.read_pages(keepers, order_page, [this, ticket, count] { report(ticket, "keepers", *count); });
}

/// Once all that was written is durable, and this node is known to lead.
void erasing::report(uint64_t ticket, std::string_view what, size_t count) {
  io_.commit({}, [this, ticket, what, count] {
    state_.out->outcomes.push_back({ticket, ec::none, {{what, count}}});
  });
}

/// All conversations are searched: a message may name the file that this inbox has not heard of.
void erasing::on(const wipe_order& x) {
  if (x.what->file.empty())
    return copies_.take(x);
  state_.use();
  auto what = *x.what;
  what.users = {state_.id};
  auto picture = state_.account ? avatar_file(state_.account->profile.avatar) : std::nullopt;
  if (picture && picture->hash_bytes() == what.file) {
    state_.account->profile.avatar.clear();
    auto change = state_.account_row();
    state_.mark_for_purge(change);
    io_.commit(std::move(change), [] {});
  }
  order_wipes(state_, io_, what, [this, done = x.confirms](size_t) {
    state_.out->tell_relay(shard_of(done.conversation), done);
  });
}

void erasing::execute(uint64_t ticket, const count_erasures& x) {
  auto count = std::make_shared<size_t>(0);
  auto count_page = [count, x](const std::vector<row>& page) {
    for (auto& row : page)
      *count += counts(row, x);
  };
  io_.read_pages(keys::outbox(shard_of(state_.id)), count_page,
                 [this, ticket, count] { report(ticket, "erasures", *count); });
}

} // namespace parley::core
