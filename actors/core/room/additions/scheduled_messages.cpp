#include "actors/core/room/additions/scheduled_messages.hpp"

#include "actors/core/access/forbidden.hpp"
#include "actors/core/room/additions/plain_refusal.hpp"
#include "actors/core/room/moderation/forgetting.hpp"
#include "actors/core/room/timeline/room_tasks.hpp"
#include "actors/core/timeline/present.hpp"
#include "schema/client/body_digest.hpp"
#include "schema/codec.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/limits/additions.hpp"
#include "schema/limits/requests.hpp"

#include <algorithm>

namespace parley::core {

namespace {

using wire::scheduled_state;

wire::scheduled shown_scheduled(conversation_id in, uint64_t id, const record::scheduled& x) {
  return {in, id, x.at, x.state, x.message, x.seq, x.refusal, x.reason};
}

/// A request over HTTP has the same name on each device.
uint64_t scheduled_id(const origin& from, uint64_t counter) {
  auto device = from.quiet ? 0 : from.device.value;
  return digest_of("scheduled", key{}.id(from.user).number(device).number(counter).bytes()) | 1;
}

/// Names the send and the events of a waiting message. Its id is not enough, because an idempotency
/// key can be used again once the outcome is forgotten. A restore changes neither input.
uint64_t firing_id(uint64_t id, const record::scheduled& x) {
  return digest_of("firing", key{}.number(id).number(static_cast<uint64_t>(x.due)).bytes()) | 1;
}

/// Returns the send by which a scheduled message begins a direct chat. Its result has a name, so it
/// takes no place among those that the device counts.
waiting_request as_first_send(waiting_request x, const wire::schedule& body) {
  auto from = *x.from;
  from.quiet = true;
  x.from = std::make_shared<const origin>(std::move(from));
  x.what.body = wire::send{{}, body.user, body.counter, 0, body.content};
  return x;
}

const wire::send& send_in(const waiting_request& x) {
  return std::get<wire::send>(x.what.body);
}

/// The record has the digest of what was asked as its counter, so the digest goes with the words.
bool is_repeat_of(const record::scheduled& known, const wire::schedule& x) {
  frame bytes{known.message};
  auto message = written(bytes);
  return known.at == x.at && (!message || message->counter == digest_of(x.content));
}

bool is_event_about(user_id user, const row& x) {
  auto event = decode_stored_event(x.value.bytes());
  auto names_user =
    event
    && (event->type == event_type::timer_unread || event->type == event_type::timer_refused
        || event->type == event_type::poll_voted)
    && !event->what.empty();
  auto name = names_user ? std::get_if<std::string>(&event->what.front().value) : nullptr;
  return name != nullptr && user_of(*name) == user;
}

} // namespace

// -- what a request needs ---------------------------------------------------------------------

bool scheduled_messages::know_rows(user_id user) {
  if (!found_ && log_.is_settled() && !reads_.hold_up())
    reads_.load({{keys::scheduled(room_.id, user)}}, [this](const rows& found) {
      found_ = std::make_unique<rows_by_id>();
      for (auto& x : found.results[0])
        if (auto row = record::decode<record::scheduled>(x.value.bytes()))
          found_->emplace(keys::seq_at_end(x.key.bytes()), *std::move(row));
    });
  return found_ != nullptr;
}

record::scheduled* scheduled_messages::find(uint64_t id) const {
  auto at = found_->find(id);
  return at == found_->end() ? nullptr : &at->second;
}

bool scheduled_messages::ready(const waiting_request& x, const wire::schedule& body) {
  auto user = x.from->user;
  if (!know_rows(user))
    return false;
  if (!room_.conversation) {
    auto first = as_first_send(x, body);
    return sends_.ready(first, send_in(first));
  }
  auto row = is_due_timer(x) ? find(body.counter) : nullptr;
  if (row == nullptr || row->state != scheduled_state::waiting)
    return true;
  if (!checks_.know_user(user, user))
    return false;
  auto due = as_due_send(*row, body.counter);
  return due.refusal != ec::none || sends_.ready(due.send, send_in(due.send));
}

bool scheduled_messages::ready(const waiting_request& x, const wire::unschedule&) {
  return know_rows(x.from->user);
}

bool scheduled_messages::ready(const waiting_request& x, const wire::list_scheduled&) {
  return know_rows(x.from->user);
}

// -- requests ---------------------------------------------------------------------------------

void scheduled_messages::decide(const waiting_request& x, const wire::schedule& body) {
  if (is_due_timer(x))
    return fire(x, body.counter);
  if (auto id = scheduled_id(*x.from, body.counter); auto known = find(id))
    return is_repeat_of(*known, body) ? log_.answer(x, shown_scheduled(room_.id, id, *known))
                                      : log_.refuse(x, ec::conflict);
  if (body.at > room_.now.trusted() + std::chrono::microseconds{limits::timer_ahead_max}.count())
    return log_.refuse(x, {ec::malformed, "'at' must be at most a year ahead"});
  if (!rates_.admits(x))
    return;
  if (auto first = as_first_send(x, body);
      room_.conversation || sends_.create_direct(first, send_in(first), true))
    add(x, body);
}

void scheduled_messages::add(const waiting_request& x, const wire::schedule& body) {
  auto& from = *x.from;
  if (auto wrong = room_.allows(from, needed_to_send(body.content)); wrong != ec::none)
    return log_.refuse(x, wrong);
  if (room_.is_sealed())
    return log_.refuse(x, would_be_plain("scheduled messages"));
  if (room_.is_live())
    return log_.refuse(x, forbidden("a live room stores nothing, so it has no scheduled messages",
                                    "use an ordinary room"));
  auto content = body.content;
  auto judged = room_.judges(from) ? room_.judge(from, content) : judged_text{};
  auto message = wire::encode_answer(
    0, wire::message{
         room_.id, 0, 0, body.at, from.user, from.name, {}, digest_of(body.content), content});
  if (auto wrong = judged.refused ? judged.refusal() : check_space(message.size_bytes());
      wrong != ec::none)
    return log_.refuse(x, wrong);
  auto id = scheduled_id(from, body.counter);
  record::scheduled row{.at = body.at, .message = std::string{message.bytes()}, .role = from.role};
  put(from.user, id, row);
  log_.answer(x, shown_scheduled(room_.id, id, row));
}

complaint scheduled_messages::check_space(size_t bytes) const {
  size_t count = 0;
  for (auto& [id, row] : *found_) {
    count += !row.message.empty();
    bytes += row.message.size();
  }
  if (count >= limits::scheduled_per_conversation || bytes > limits::page_bytes)
    return {ec::too_many, "a user has at most " + std::to_string(limits::scheduled_per_conversation)
                            + " scheduled messages of together "
                            + std::to_string(limits::page_bytes) + " bytes in a conversation"};
  if (found_->size() >= limits::scheduled_remembered)
    return {ec::too_many, "a user schedules at most " + std::to_string(limits::scheduled_remembered)
                            + " messages a week in a conversation"};
  return ec::none;
}

void scheduled_messages::decide(const waiting_request& x, const wire::unschedule& body) {
  if (!rates_.admits(x))
    return;
  auto row = find(body.id);
  if (row == nullptr)
    return log_.refuse(x, {ec::no_request, "the user has no such scheduled message here"});
  if (row->state == scheduled_state::sent)
    return log_.refuse(x, {ec::too_late, "the scheduled message has been sent"});
  if (row->state != scheduled_state::cancelled) {
    *row = {
      .at = row->at, .due = row->due, .state = scheduled_state::cancelled, .metered = row->metered};
    put(x.from->user, body.id, *row);
  }
  log_.answer(x, shown_scheduled(room_.id, body.id, *row));
}

void scheduled_messages::decide(const waiting_request& x, const wire::list_scheduled&) {
  if (!rates_.admits(x))
    return;
  wire::scheduled_page page;
  for (auto& [id, row] : *found_)
    if (!row.message.empty())
      page.scheduled.push_back(shown_scheduled(room_.id, id, row));
  std::ranges::sort(page.scheduled, {},
                    [this](auto& one) { return std::pair{one.at, find(one.id)->due}; });
  log_.answer(x, std::move(page));
}

/// Writes the row with the task that its state needs, and tells the user's devices.
void scheduled_messages::put(user_id user, uint64_t id, record::scheduled& row) {
  constexpr std::chrono::microseconds kept = limits::scheduled_outcome_kept;
  if (row.due != 0)
    log_.timers().erase({row.due, id}, log_.rows());
  auto now = room_.now.trusted();
  row.due = row.state == scheduled_state::waiting ? std::max(row.at, now) : now + kept.count();
  for (auto& [other_id, other] : *found_) // Messages for the same time keep their order.
    if (other.at == row.at && other.state == row.state && other.state == scheduled_state::waiting)
      row.due = std::max(row.due, other.due + 1);
  log_.put_task({row.due, id, {record::task_kind::scheduled, user}});
  put_scheduled_row(log_, keys::scheduled(room_.id, user, id), row);
  log_.building().shows.push_back(
    {room_.id, {user}, show{wire::encode_answer(0, shown_scheduled(room_.id, id, row))}});
}

// -- when it is due ---------------------------------------------------------------------------

/// The before-send hook was asked when the message was scheduled.
scheduled_messages::due_send scheduled_messages::as_due_send(const record::scheduled& row,
                                                             uint64_t id) const {
  frame bytes{row.message};
  auto message = written(bytes).value_or(wire::message{});
  auto account = checks_.status_of(message.sender, message.sender_name);
  account.role = row.role;
  account.tenant_closed = room_.tenant_policy.why_closed();
  auto [refusal, from] = make_caller({credential::type::stored}, account, room_.tenant);
  from.quiet = true;
  from.verdict = verdict::allowed;
  seq_t unseen_from = room_.rules.format >= record::format_with_list_index ? 1 : 0;
  return {
    refusal == ec::revoked ? ec::locked : refusal,
    message.sender_name,
    {std::make_shared<const origin>(std::move(from)),
     {id,
      wire::send{
        room_.id, {}, firing_id(id, row), 0, std::get<wire::content>(message.body), unseen_from},
      bytes}}};
}

void scheduled_messages::fire(const waiting_request& x, uint64_t id) {
  auto user = x.from->user;
  auto row = find(id);
  if (row == nullptr || row->state != scheduled_state::waiting || room_.is_forgotten(user)) {
    end_repeats(log_, x, id);
    if (row != nullptr && row->due <= room_.now.trusted())
      erase_scheduled(log_, keys::scheduled(room_.id, user, id), *row);
    return;
  }
  auto due = as_due_send(*row, id);
  if (due.refusal != ec::none)
    log_.refuse(due.send, due.refusal);
  else
    sends_.decide(due.send, send_in(due.send));
  auto bytes = log_.take_answer();
  auto outcome = std::move(wire::decode_server(bytes)->body);
  if (auto stored = std::get_if<wire::sent>(&outcome)) {
    *row = {.at = row->at,
            .due = row->due,
            .state = scheduled_state::sent,
            .seq = stored->seq,
            .metered = row->metered};
  } else {
    auto& why = std::get<wire::error>(outcome);
    if (why.retryable)
      return;
    row->state = scheduled_state::refused;
    row->refusal = name_of(why.code);
    row->reason = why.text;
    log_.tell_webhooks(event_type::timer_refused, due.sender,
                       {fact{"scheduled", in_hex(device_id{id})}, fact{"refusal", row->refusal}},
                       firing_id(id, *row));
  }
  end_repeats(log_, x, id);
  put(user, id, *row);
}

void put_scheduled_row(room_log& log, const key& at, record::scheduled& row) {
  row.metered = log.meter_beside(row.metered, row.message.size());
  log.rows().put(at, record::encode(row));
}

void erase_scheduled(room_log& log, const key& at, const record::scheduled& row) {
  std::ignore = log.meter_beside(row.metered, 0);
  log.rows().erase(at);
}

void forget_in_scheduled(room_state&, room_log& log, const record::wipe& what, const row& x) {
  auto row = record::decode<record::scheduled>(x.value.bytes()).value_or(record::scheduled{});
  auto at = x.key.bytes();
  auto sender = keys::user_at_end(at.substr(0, owner_bytes + sizeof(user_id)));
  if (std::ranges::count(what.users, sender) != 0) {
    erase_scheduled(log, x.key, row);
    log.timers().erase({row.due, keys::seq_at_end(at)}, log.rows());
  } else if (frame message{row.message};
             what.forget && take_name_out(message, what.users.front())) {
    row.message = message.bytes();
    put_scheduled_row(log, x.key, row);
  }
}

void forget_in_event(room_state&, room_log& log, const record::wipe& what, const row& x) {
  if (is_event_about(what.users.front(), x))
    log.rows().erase(x.key);
}

} // namespace parley::core
