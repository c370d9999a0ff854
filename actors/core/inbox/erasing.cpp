#include "actors/core/inbox/erasing.hpp"

#include "schema/avatar.hpp"
#include "schema/identity.hpp"

#include <algorithm>
#include <span>

namespace parley::core {

namespace {

/// A row of this inbox: in the user's shard, under an id that no conversation has.
record::outbox next_row(inbox_state& state) {
  state.ordered_at = std::max(state.ordered_at + 1, state.now.wall);
  return {{state.id.high, state.id.low},
          static_cast<uint64_t>(state.ordered_at) | keys::outbox_of_time,
          wire::conversation_kind::direct,
          {}};
}

std::function<void()> put_rows(inbox_state& state, std::vector<record::outbox> rows,
                               effect& change) {
  for (auto& row : rows)
    change.put(keys::outbox(row.conversation, row.version), record::encode(row));
  return [&state, rows = std::move(rows)] {
    for (auto& row : rows)
      state.out->tell_relay(shard_of(state.id), outbox_added{row, {}, 0});
  };
}

/// The part of `all` that begins at `from` and fits one row.
template <class T>
std::vector<T> part_of(const std::vector<T>& all, size_t from) {
  auto part = std::span{all}.subspan(from, std::min(limits::page_rows, all.size() - from));
  return {part.begin(), part.end()};
}

} // namespace

std::function<void()> order_wipes(inbox_state& state, const record::wipe& what,
                                  const std::vector<conversation_id>& in, effect& change) {
  std::vector<record::outbox> rows;
  for (size_t from = 0; from < in.size(); from += limits::page_rows) {
    auto& row = rows.emplace_back(next_row(state));
    row.wipe = what;
    row.wiped = part_of(in, from);
  }
  return put_rows(state, std::move(rows), change);
}

std::function<void()> order_farewells(inbox_state& state, const std::vector<user_id>& to,
                                      effect& change) {
  record::contact gone{state.id, std::string{deleted_name}, UINT64_MAX, wire::contact_state::none,
                       state.now.wall};
  std::vector<record::outbox> rows;
  for (size_t from = 0; from < to.size(); from += limits::page_rows) {
    auto& row = rows.emplace_back(next_row(state));
    for (auto user : part_of(to, from))
      row.contacts.push_back({user, gone});
  }
  return put_rows(state, std::move(rows), change);
}

erasing::erasing(inbox_state& state, inbox_io& io) : state_(state), io_(io) {
  // nop
}

void erasing::execute(uint64_t ticket, const erase_user& x) {
  auto in = state_.list.ids();
  effect change;
  if (x.since == 0) {
    state_.account->profile = {};
    change = state_.account_row();
  }
  record::wipe what{std::string{service_name}, {}, {state_.id}, x.since, wire::for_ever};
  auto tell = order_wipes(state_, what, in, change);
  io_.commit(std::move(change), [this, ticket, tell, count = in.size()] {
    tell();
    state_.out->outcomes.push_back({ticket, ec::none, {{"conversations", count}}});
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
    io_.load({{keepers}}, [this, ticket, what](const rows& found) {
      order_keepers(ticket, what, found.results[0]);
    });
  });
}

void erasing::order_keepers(uint64_t ticket, const record::wipe& what,
                            const std::vector<row>& keepers) {
  std::vector<user_id> users;
  users.reserve(keepers.size());
  for (auto& row : keepers)
    users.push_back(keys::user_at_end(row.key.bytes()));
  std::vector<record::outbox> rows;
  for (size_t from = 0; from < users.size(); from += limits::page_rows) {
    auto& row = rows.emplace_back(next_row(state_));
    row.wipe = what;
    row.wipe.users = part_of(users, from);
  }
  effect change;
  auto tell = put_rows(state_, std::move(rows), change);
  io_.commit(std::move(change), [this, ticket, tell, count = users.size()] {
    tell();
    state_.out->outcomes.push_back({ticket, ec::none, {{"keepers", count}}});
  });
}

/// All conversations are searched: a message may name the file that this inbox has not heard of.
void erasing::on(const wipe_order& x) {
  state_.use();
  auto what = *x.what;
  what.users = {state_.id};
  effect change;
  auto picture = state_.account ? avatar_file(state_.account->profile.avatar) : std::nullopt;
  if (picture && picture->hash_bytes() == what.file) {
    state_.account->profile.avatar.clear();
    change = state_.account_row();
  }
  auto tell = order_wipes(state_, what, state_.list.ids(), change);
  io_.commit(std::move(change), [this, tell, done = x.confirms] {
    tell();
    state_.out->tell_relay(shard_of(done.conversation), done);
  });
}

void erasing::execute(uint64_t ticket, const count_erasures&) {
  io_.load({{keys::outbox(shard_of(state_.id))}}, [this, ticket](const rows& found) {
    auto count = std::ranges::count_if(found.results[0], [](const row& x) {
      auto order = record::decode<record::outbox>(x.value.bytes());
      auto frees_file = [](const record::named_file& y) { return !y.named; };
      return order
             && (order->wipe.by == service_name || order->closing
                 || std::ranges::any_of(order->namings, frees_file));
    });
    io_.commit({}, [this, ticket, count] {
      state_.out->outcomes.push_back({ticket, ec::none, {{"erasures", count}}});
    });
  });
}

} // namespace parley::core
