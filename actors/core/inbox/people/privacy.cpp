#include "actors/core/inbox/people/privacy.hpp"

#include "actors/core/access/forbidden.hpp"
#include "actors/core/base/page.hpp"
#include "actors/core/inbox/erasing/erasing.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/requests.hpp"
#include "schema/limits/safety.hpp"

#include <algorithm>

namespace parley::core {

namespace {

wire::invitation show_invitation(const record::invitation& x) {
  return {x.room, x.title, x.by, x.until, x.members};
}

} // namespace

privacy::privacy(inbox_state& state, inbox_io& io, presence& people, receipt_queue& receipts,
                 pushes& push)
    : state_(state), io_(io), people_(people), receipts_(receipts), pushes_(push) {
  // nop
}

void privacy::decide(const waiting_request& x, const wire::set_privacy& body) {
  if (!state_.account)
    return io_.refuse(x, ec::wrong_credentials);
  auto& now = state_.account->privacy;
  auto before = now;
  switch (body.what) {
    case wire::privacy_change::write:
      now.write = body.who;
      break;
    case wire::privacy_change::add:
      now.add = body.who;
      break;
    case wire::privacy_change::mention:
      now.mention = body.who;
      state_.list.forget_mentions();
      pushes_.before_change_of_all();
      break;
    case wire::privacy_change::receipts:
      now.receipts = body.receipts;
      break;
    case wire::privacy_change::listed:
      if (auto wrong = list_publicly(body.listed); wrong != ec::none)
        return io_.refuse(x, wrong);
      break;
  }
  if (now == before)
    return io_.answer_from_memory(x, now);
  if (now.receipts != before.receipts)
    receipts_.add_all();
  io_.commit_for(x, state_.account_row(), [this, x, now = now] { io_.answer(x, now); });
}

complaint privacy::list_publicly(bool yes) {
  auto& account = *state_.account;
  if (yes == account.privacy.listed)
    return ec::none;
  if (yes && !state_.strangers.directory)
    return forbidden("there is no public directory: the node runs without --directory",
                     "an operator can turn it on");
  if (yes && !account.directory.empty())
    return forbidden("a backend has listed this user in another directory",
                     "only a backend can change that");
  account.directory = yes ? public_directory : "";
  account.privacy.listed = yes;
  return ec::none;
}

void privacy::decide(const waiting_request& x, const wire::ask_privacy&) {
  io_.answer_from_memory(x, state_.privacy());
}

// -- invitations ----------------------------------------------------------------------------

/// Those that hold, by the ids of their rooms. The others are deleted in `change`.
std::vector<record::invitation> privacy::standing(const std::vector<row>& found,
                                                  effect& change) const {
  std::vector<record::invitation> result;
  for (auto& row : found) {
    auto x = record::decode<record::invitation>(row.value.bytes());
    auto listed = x ? state_.list.find(x->room) : state_.list.end();
    auto inside = listed != state_.list.end() && listed->second.box.left == 0;
    if (x && !inside && state_.now.trusted() < x->until && !people_.has_blocked(user_of(x->by)))
      result.push_back(*std::move(x));
    else
      change.erase(row.key);
  }
  return result;
}

void privacy::on(const invitation_news& x) {
  state_.use();
  auto confirm = [this, what = outbox_confirmed{x.what.room, x.version, state_.id}] {
    state_.out->tell_relay(shard_of(what.conversation), what);
  };
  effect note;                             // At once: the account may be closed during a read.
  if (x.what.is_note || x.what.until != 0) // The room has the name also if nothing is shown.
    note_unlisted(state_, x.what.room, note);
  if (x.what.is_note)
    return io_.commit(std::move(note), confirm);
  io_.commit(std::move(note), [] {});
  io_.load({{keys::invitations(state_.id)}}, [this, x, confirm](const rows& found) {
    effect change;
    auto all = standing(found.results[0], change);
    auto known = std::erase_if(all, [&x](auto& y) { return y.room == x.what.room; }) != 0;
    auto at = keys::invitation(state_.id, x.what.room);
    auto comes = x.what.until != 0 && state_.is_open() && !people_.has_blocked(user_of(x.what.by));
    std::ranges::sort(all, std::greater{}, &record::invitation::until);
    for (; comes && all.size() >= limits::invitations_per_user; all.pop_back())
      change.erase(keys::invitation(state_.id, all.back().room));
    if (known && x.what.until == 0)
      state_.mark_for_purge(change);
    if (comes)
      change.put(at, record::encode(x.what));
    else if (x.what.until == 0)
      change.erase(at);
    io_.commit(std::move(change), [this, x, confirm, is_news = comes ? !known : x.what.until == 0] {
      if (is_news)
        state_.show_everywhere({wire::encode_answer(0, show_invitation(x.what))});
      confirm();
    });
  });
}

void privacy::decide(const waiting_request& x, const wire::list_invitations& body) {
  io_.load({{keys::invitations(state_.id)}}, [this, x, body](const rows& found) {
    effect ignored;
    auto all = standing(found.results[0], ignored);
    auto most = std::min(rows_of_page(body.limit), limits::page_rows / 2); // Titles are long.
    wire::invitations_page page;
    for (auto& y : all) {
      page.more = y.room > body.after && page.invitations.size() == most;
      if (y.room > body.after && !page.more)
        page.invitations.push_back(show_invitation(y));
    }
    io_.answer_from_memory(x, std::move(page));
  });
}

} // namespace parley::core
