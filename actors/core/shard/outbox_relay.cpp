#include "actors/core/shard/outbox_relay.hpp"

#include "schema/backoff.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/delivery.hpp"
#include "schema/limits/engine.hpp"
#include "schema/limits/push.hpp"

#include <algorithm>

namespace parley::core {

namespace {

user_id addressee_of(const record::token_claim& x) {
  return x.what == record::token_claim::verb::drop ? x.user : nobody_in(shard_of(x.token));
}

} // namespace

outbox_relay::outbox_relay(shard_id shard, writer_id writer, uint64_t epoch)
    : shard_(shard), writer_(writer), epoch_(epoch),
      tokens_(writer.value << 32) { // An answer to an earlier life is none to this one.
  // nop
}

void outbox_relay::start(actions& out) {
  out.loads.push_back({shard_, 0, {{keys::outbox(shard_)}}});
}

void outbox_relay::step(relay_event event, moment now, actions& out) {
  now_ = now;
  out_ = &out;
  std::visit([this](auto& x) { on(std::move(x)); }, event);
}

void outbox_relay::step(const rows& event, moment now, actions& out) {
  now_ = now;
  out_ = &out;
  if (auto waiting = loads_.extract(event.token); !waiting.empty())
    return waiting.mapped()(event);
  take_up(event);
}

void outbox_relay::on(const outbox_unsure& x) {
  load_rows({keys::outbox(conversation_id{x.of.high, x.of.low})},
            [this](const rows& found) { take_up(found); });
}

void outbox_relay::take_up(const rows& found) {
  if (found.code != ec::none)
    return; // The rows stay; the next start takes them up.
  for (auto& x : found.results[0])
    if (auto row = record::decode<record::outbox>(x.value.bytes()))
      on(outbox_added{*std::move(row), {}, 0});
}

void outbox_relay::on(outbox_added&& x) {
  row_key key{x.row.conversation, x.row.version};
  if (!x.row.wiped.empty() && !has_space_for(x.row) && !rows_.contains(key))
    return leave_on_disk(keys::outbox(key.first, key.second));
  auto [at, added] = rows_.try_emplace(key);
  auto& mine = at->second;
  if (added) {
    for (auto& member : x.row.members)
      mine.missing.insert(member.user);
    if (x.row.keeper)
      mine.missing.insert(x.row.keeper);
    for (auto& contact : x.row.contacts)
      mine.missing.insert(contact.user);
    for (auto& user : x.row.absence.users)
      mine.missing.insert(user.id);
    if (x.row.closing)
      mine.missing.insert(x.row.closing);
    mine.missing.insert(x.row.invited.begin(), x.row.invited.end());
    mine.missing.insert(x.row.ordered.begin(), x.row.ordered.end());
    mine.missing.insert(x.row.note.users.begin(), x.row.note.users.end());
    if (x.row.claim.user)
      mine.missing.insert(addressee_of(x.row.claim));
    for (auto room : x.row.wiped)
      mine.missing.insert(as_confirmer(room));
    mine.missing.insert(x.row.holders.begin(), x.row.holders.end());
    if (x.row.wiped.empty() && x.row.holders.empty())
      mine.missing.insert(x.row.wipe.users.begin(), x.row.wipe.users.end());
    wiping_ += x.row.wiped.empty() ? 0 : mine.missing.size();
    mine.row = std::move(x.row);
  }
  mine.room_waits = mine.room_waits || x.room_waits;
  if (x.request != 0) {
    mine.answer_to = x.to;
    mine.request = x.request;
    mine.pending = x.pending;
    mine.answer_at = now_.steady + limits::pending_after;
  }
  if (!added)
    return;
  if (mine.row.note.fan_out)
    return add_fan_out(key);
  if (mine.row.walk.service)
    next_broadcast(key.first);
  else if (std::chrono::microseconds early{mine.row.note.due - now_.trusted()}; early.count() > 0)
    mine.repeat_at =
      now_.steady + std::min<std::chrono::microseconds>(early, limits::push_delay_max);
  else
    deliver(mine);
}

void outbox_relay::on(const outbox_confirmed& x) {
  auto at = rows_.find({x.conversation, x.version});
  if (at == rows_.end())
    return;
  auto& row = at->second;
  if (row.missing.erase(x.user) == 0)
    return;
  if (!row.row.wiped.empty() && --wiping_ < limits::wipes_per_relay / 2)
    read_wipes(); // A conversation that cannot confirm holds up no others.
  if (row.row.note.after)
    note_fan_out_progress(row);
  if (!row.missing.empty() || row.row.note.fan_out)
    return;
  if (row.row.walk.service)
    return page_done(row);
  answer(row, row.pending);
  if (row.room_waits)
    out_->rooms.push_back({x.conversation, outbox_delivered{x.version}});
  finish(at->first);
  read_wipes();
  for (at = rows_.lower_bound({x.conversation, x.version});
       at != rows_.end() && at->first.first == x.conversation; ++at)
    if (at->second.tries == 0 && !at->second.row.holders.empty())
      deliver(at->second);
}

void outbox_relay::save_progress(const record::outbox& x) {
  effect progress;
  progress.put(keys::outbox(x.conversation, x.version), record::encode(x));
  out_->appends.push_back({shard_, epoch_, writer_, ++appends_, std::move(progress)});
}

void outbox_relay::finish(row_key of) {
  delivered_[of] = 0;
  rows_.erase(of);
  erase_rows();
}

void outbox_relay::erase_rows() {
  erase_at_ = never;
  effect done;
  done.frees = true;
  for (auto& [key, append] : delivered_)
    if (append == 0) {
      append = appends_ + 1;
      done.erase(keys::outbox(key.first, key.second));
    }
  if (!done.rows.empty())
    out_->appends.push_back({shard_, epoch_, writer_, ++appends_, std::move(done)});
}

void outbox_relay::step(const committed& event, writer_id fresh, moment now, actions& out) {
  now_ = now;
  out_ = &out;
  std::erase_if(delivered_,
                [&event](const auto& x) { return x.second != 0 && x.second <= event.upto; });
  if (event.code == ec::none)
    return;
  writer_ = fresh;
  appends_ = 0;
  for (auto& [key, append] : delivered_)
    append = 0;
  erase_at_ = now.steady + limits::outbox_repeat_after;
}

void outbox_relay::on(const tick& x) {
  for (auto& [key, row] : rows_) {
    if (now_.steady >= row.answer_at)
      answer(row, true);
    if (x.skipped && row.tries == 0 && !row.row.note.users.empty())
      row.repeat_at = now_.look_at_timer(row.row.note.due);
    if (now_.steady >= row.repeat_at)
      deliver(row);
    if (now_.steady >= row.next_page_at)
      read_page(key);
  }
  if (now_.steady >= erase_at_)
    erase_rows();
  if (now_.steady >= read_wipes_at_)
    read_wipes();
  if (now_.steady >= read_members_at_)
    read_members();
}

void outbox_relay::deliver(delivery& x) {
  if (x.row.walk.service)
    return dispatch_page(x);
  if (!x.row.holders.empty() && x.tries == 0 && may_be_copied(x.row))
    return;
  for (auto& member : x.row.members)
    if (x.missing.contains(member.user))
      out_->inboxes.push_back(
        {member.user, membership_change{x.row.conversation, x.row.version, x.row.kind, member,
                                        x.row.tags, x.row.sealed, x.row.picture, x.row.as_of}});
  if (x.row.keeper)
    out_->inboxes.push_back(
      {x.row.keeper, naming_change{x.row.conversation, x.row.version, x.row.namings}});
  for (auto& contact : x.row.contacts)
    if (x.missing.contains(contact.user))
      out_->inboxes.push_back(
        {contact.user, contact_news{x.row.conversation, x.row.version, contact.what}});
  if (x.row.closing)
    out_->inboxes.push_back({x.row.closing, closing_due{x.row.conversation, x.row.version}});
  for (auto& user : x.row.absence.users)
    if (x.missing.contains(user.id)) {
      absence_note note{x.row.conversation, x.row.version, x.row.kind, x.row.absence};
      note.what.users = {user};
      out_->inboxes.push_back({user.id, std::move(note)});
    }
  for (auto user : x.row.invited)
    if (x.missing.contains(user) && !waits_for_earlier(x.row, user))
      out_->inboxes.push_back({user, invitation_news{x.row.version, x.row.invitation}});
  deliver_push_rows(x);
  if (!x.row.ordered.empty())
    deliver_job_order(x);
  if (!x.row.wipe.by.empty())
    order_wipe(x);
  repeat_later(x);
}

/// A waking room may have added a row again that is no longer on disk. Its change of a list must
/// not come behind the order to forget the conversation.
void outbox_relay::deliver_job_order(const delivery& x) {
  auto changes_lists = [](const auto& y) { return !y.second.row.members.empty(); };
  using enum record::job_order::verb;
  auto what = x.row.order.what;
  if ((what == forget_conversation || what == forget_chat)
      && std::any_of(rows_.lower_bound({x.row.conversation, 0}),
                     rows_.upper_bound({x.row.conversation, UINT64_MAX}), changes_lists))
    return;
  for (auto to : x.missing) {
    job_news news{{x.row.conversation, x.row.version, to}, x.row.order};
    if (what == end_conversation || what == delete_conversation || what == erase_conversation)
      out_->rooms.push_back({same_bits<conversation_id>(to), std::move(news)});
    else
      out_->inboxes.push_back({to, std::move(news)});
  }
}

void outbox_relay::send_note(const record::outbox& x, user_id to) {
  record::push_note note{x.note.seq, x.note.due, x.note.ring, x.note.crowded};
  note.fan_out = static_cast<bool>(x.note.after);
  out_->inboxes.push_back({to, missed_messages{x.conversation, x.version, std::move(note)}});
}

/// Rows about one token go in order: a claim behind its release would stay for ever.
void outbox_relay::deliver_push_rows(const delivery& x) {
  auto& row = x.row;
  for (auto user : row.note.users)
    if (x.missing.contains(user))
      send_note(row, user);
  auto is_alike = [&row](const auto& y) { return y.second.row.claim.token == row.claim.token; };
  if (row.claim.user
      && std::none_of(rows_.lower_bound({row.conversation, 0}),
                      rows_.lower_bound({row.conversation, row.version}), is_alike))
    out_->inboxes.push_back(
      {addressee_of(row.claim), token_news{row.conversation, row.version, row.claim}});
}

/// An inbox keeps nothing of an invitation that has ended, so it could not tell a late repeat.
bool outbox_relay::waits_for_earlier(const record::outbox& x, user_id guest) const {
  auto invites = [](const record::outbox& y) {
    return !y.invited.empty() && !y.invitation.is_note;
  };
  auto is_open = [&](const auto& y) {
    return invites(y.second.row) && y.second.missing.contains(guest);
  };
  return invites(x)
         && std::any_of(rows_.lower_bound({x.conversation, 0}),
                        rows_.lower_bound({x.conversation, x.version}), is_open);
}

/// Whether an earlier row is still on its way, from which an inbox may copy what is erased.
bool outbox_relay::may_be_copied(const record::outbox& x) const {
  auto is_news = [](const auto& y) {
    auto& row = y.second.row;
    return row.wipe.by.empty() && !row.closing && row.note.empty() && row.ordered.empty();
  };
  return std::any_of(rows_.lower_bound({x.conversation, 0}),
                     rows_.lower_bound({x.conversation, x.version}), is_news);
}

void outbox_relay::repeat_later(delivery& x) {
  x.repeat_at = now_.steady
                + backoff(limits::outbox_repeat_after, x.tries++, limits::outbox_repeat_max,
                          limits::resend_jitter, random_number());
}

void outbox_relay::answer(delivery& x, bool pending) {
  x.answer_at = never;
  auto seq = x.row.contacts.empty() && x.row.ordered.empty() ? x.row.version : 0; // Of the event.
  if (auto request = std::exchange(x.request, 0); request != 0)
    out_->answer(x.answer_to, request,
                 wire::encode_answer(request, wire::change{x.row.conversation, seq, pending}));
}

std::chrono::microseconds outbox_relay::next_deadline() const {
  auto next = std::min({erase_at_, read_wipes_at_, read_members_at_});
  for (auto& [key, row] : rows_)
    next = std::min({next, row.answer_at, row.repeat_at, row.next_page_at});
  return next;
}

} // namespace parley::core
