#include "actors/core/inbox/list/conversation_requests.hpp"

#include "actors/core/inbox/delivery/delivery_rule.hpp"
#include "actors/core/inbox/queries/delivery_query.hpp"
#include "actors/core/inbox/queries/wide_probes.hpp"
#include "schema/codec.hpp"
#include "schema/limits/delivery.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

namespace {

bool wants_counts(const waiting_request& x) {
  const auto* mark = std::get_if<wire::read>(&x.what.body);
  return mark != nullptr && mark->compact;
}

wire::server_body state_for(const waiting_request& x, conversation_id id, const list_entry& of) {
  if (wants_counts(x))
    return counts_of(id, of);
  return describe(id, of);
}

} // namespace

void conversation_requests::await_head(const waiting_request& x, conversation_id id,
                                       std::function<void()> then) {
  heads_.when_known({id}, [this, x, id, then = std::move(then)] {
    state_.list.at(id).head_known ? then() : io_.refuse(x, ec::retry);
  });
}

/// A client can know of a message before its inbox does: from history, or from the sender. So the
/// room is also asked if the request names a later message than the inbox knows.
template <class F>
void conversation_requests::with_head(const waiting_request& x, const wire::cursor& named, F then) {
  auto at = state_.list.find(named.conversation);
  if (at == state_.list.end())
    return io_.refuse(x, ec::unknown_conversation);
  auto& [id, known] = *at;
  known.rest_ticket = 0;
  if (state_.devices.empty() || named.seq > known.head || known.outdated)
    heads_.ask({id});
  if (known.head_known)
    then(x);
  else
    await_head(x, id, [x, then] { then(x); });
}

void conversation_requests::decide(const waiting_request& x, const wire::read& body) {
  with_head(x, body.to, [this, to = body.to](const waiting_request& y) { mark_read(y, to); });
}

void conversation_requests::mark_read(const waiting_request& x, const wire::cursor& to) {
  auto id = to.conversation;
  auto& known = state_.list.at(id);
  auto seq = std::min(to.seq, known.visible_head());
  auto was_marked = std::exchange(known.box.settings.unread_from, 0) != 0;
  if (seq <= known.box.read_seq)
    return was_marked ? write_box(x, id) : show_state(x, id);
  if (seq == known.head && known.box.left == 0) // Of a stay that has ended no room has told.
    return move_read_cursor(x, id, seq, known.head_ordinal);
  io_.load({{keys::messages(id, seq, seq)}, query::of_row(keys::conversation(id))},
           [this, x, id, seq](const rows& found) {
             auto& known = state_.list.at(id);
             learn_first(known, found.results[1]);
             if (seq < known.first)
               return read_all_that_expired(x, id);
             if (found.results[0].empty()) {
               heads_.doubt(known);
               return await_head(x, id, [this, x, id, seq] { mark_read(x, {id, seq}); });
             }
             auto stored = wire::decode_server(found.results[0][0].value);
             if (!stored)
               return io_.refuse(x, ec::internal);
             move_read_cursor(x, id, seq, std::get<wire::message>(stored->body).ordinal);
           });
}

/// To somewhere in it; nothing of it can be unread.
void conversation_requests::read_all_that_expired(const waiting_request& x, conversation_id id) {
  auto& known = state_.list.at(id);
  auto first = known.first;
  if (first > known.visible_head())
    return move_read_cursor(x, id, known.visible_head(), known.head_ordinal);
  io_.load({{keys::messages(id, first, first)}}, [this, x, id, first](const rows& found) {
    auto stored =
      found.results[0].empty() ? std::nullopt : wire::decode_server(found.results[0][0].value);
    if (!stored)
      return io_.refuse(x, ec::retry);
    auto& message = std::get<wire::message>(stored->body);
    if (std::holds_alternative<wire::tombstone>(message.body)) // It may or may not have counted.
      return move_read_cursor(x, id, first, message.ordinal);
    auto counts = std::holds_alternative<wire::content>(message.body) && !message.apart;
    move_read_cursor(x, id, first - 1, message.ordinal - counts);
  });
}

void conversation_requests::move_read_cursor(const waiting_request& x, conversation_id id,
                                             seq_t seq, ordinal_t ordinal) {
  auto& known = state_.list.at(id);
  if (seq > known.box.read_seq) {
    if (state_.out->traces())
      state_.out->tracer->note(
        {state_.now.wall, id, seq, passed::read, x.from->name, x.from->device},
        known.box.read_seq + 1);
    known.box.read_seq = seq;
    known.box.read_ordinal = ordinal;
    receipts_.add(id, known);
  }
  write_box(x, id);
}

void conversation_requests::decide(const waiting_request& x,
                                   const wire::change_conversation& body) {
  with_head(x, {body.id, body.seq}, [this, body](const waiting_request& y) {
    auto& known = state_.list.at(body.id);
    auto before = known.box.settings;
    if (auto code = apply(known, body); code != ec::none)
      return io_.refuse(y, code);
    known.box.settings == before ? show_state(y, body.id) : write_box(y, body.id);
  });
}

ec conversation_requests::apply(list_entry& of, const wire::change_conversation& what) const {
  auto& settings = of.box.settings;
  switch (what.what) {
    case wire::conversation_change::pin: {
      auto pinned = [](const auto& x) { return x.second.box.settings.pinned; };
      auto count =
        static_cast<size_t>(std::count_if(state_.list.begin(), state_.list.end(), pinned));
      if (what.yes && !settings.pinned && count >= limits::pins_per_user)
        return ec::too_many_pins;
      settings.pinned = what.yes;
      return ec::none;
    }
    case wire::conversation_change::mute:
      settings.muted_until = what.until;
      return ec::none;
    case wire::conversation_change::hide:
      if (what.yes != of.hidden())
        settings.hidden_below = what.yes ? of.head_ordinal + 1 : 0;
      return ec::none;
    case wire::conversation_change::mark_unread:
      if (what.seq > of.visible_head())
        return ec::unknown_message;
      settings.unread_from = what.seq;
      return ec::none;
    case wire::conversation_change::notify:
      if (what.notify > wire::notify_level::none)
        return ec::unsupported;
      settings.notify = what.notify;
      return ec::none;
  }
  return ec::unsupported;
}

void conversation_requests::put_box(effect& change, conversation_id id) {
  pushes_.before_change(id);
  auto& known = state_.list.at(id);
  known.box.stamp.digest = 0; // Devices may see this state, also if the next change undoes it.
  state_.put_mailbox(change, id);
  list_.expect_end_of_mute(known);
}

void conversation_requests::tell_devices(conversation_id id, session_id except) {
  std::vector<std::pair<session_id, frame>> told;
  for (auto& to : state_.devices)
    if (to.who->session != except && to.cursors_loaded)
      told.emplace_back(to.who->session,
                        wire::encode_answer(0, describe_to(to, id, state_.list.at(id))));
  if (told.empty())
    return;
  // As an answer from memory: more may have changed, and not be durable yet.
  io_.commit({}, [this, told = std::move(told)] {
    for (auto& [session, bytes] : told)
      state_.out->answer(session, 0, bytes);
  });
}

/// Answers when it is durable, and shows all devices what has become of it.
void conversation_requests::write_box(const waiting_request& x, conversation_id id) {
  effect change;
  put_box(change, id);
  auto is_mark = wire::is_any<wire::read>(x.what.body);
  if (is_mark)
    list_.push_counts_soon(id, wants_counts(x) ? x.from->session : session_id{});
  else
    list_.push_soon(id);
  auto answer = [this, x, id] {
    counter_.count({id}, [this, x, id](bool) {
      tell_devices(id, x.from->session);
      if (auto& known = state_.list.at(id); io_.appends() == 0 && known.is_counted())
        io_.answer(x, state_for(x, id, known));
      else
        show_state(x, id);
    });
  };
  io_.commit_for(x, std::move(change), std::move(answer), is_mark);
}

void conversation_requests::show_state(const waiting_request& x, conversation_id id) {
  counter_.count({id}, [this, x, id](bool ok) {
    auto& known = state_.list.at(id);
    if (!ok)
      return io_.refuse(x, ec::retry);
    if (known.is_counted())
      return io_.answer_from_memory(x, state_for(x, id, known));
    heads_.doubt(known);
    await_head(x, id, [this, x, id] { show_state(x, id); });
  });
}

void conversation_requests::decide(const waiting_request& x, const wire::read_all&) {
  if (list_.admits_wide(x))
    store_.activate_unread(state_.listed_tenant(*x.from),
                           [this, x] { list_.when_complete(x, [this, x] { mark_all_read(x); }); });
}

/// The session then marks the threads in the rooms that the answer names.
void conversation_requests::mark_all_read(const waiting_request& x) {
  effect change;
  std::vector<conversation_id> changed;
  auto tenant = state_.listed_tenant(*x.from);
  for (auto& [id, known] : state_.list) {
    auto moves = known.behind() != 0;
    if (known.box.tenant != tenant
        || (std::exchange(known.box.settings.unread_from, 0) == 0 && !moves))
      continue;
    if (moves) {
      known.box.read_seq = known.head;
      known.box.read_ordinal = known.head_ordinal;
      receipts_.add(id, known);
    }
    put_box(change, id);
    list_.push_counts_soon(id);
    changed.push_back(id);
  }
  io_.commit_for(x, std::move(change), [this, x, changed] {
    counter_.count(changed, [this, x, changed](bool) {
      for (auto id : changed)
        tell_devices(id, {});
      probe_conversations(state_, io_, store_, x, {}, state_.list.absent.now());
    });
  });
}

void conversation_requests::decide(const waiting_request& x, const wire::ask_delivery& body) {
  delivery_query{state_, io_, people_, pushes_}.decide(x, body);
}

void conversation_requests::execute(uint64_t ticket, const explain_delivery& x) {
  delivery_query{state_, io_, people_, pushes_}.execute(ticket, x);
}

} // namespace parley::core
