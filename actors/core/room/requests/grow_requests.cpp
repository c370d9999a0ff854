#include "actors/core/room/requests/grow_requests.hpp"

#include "actors/core/access/forbidden.hpp"
#include "schema/client/body_digest.hpp"
#include "schema/codec.hpp"
#include "schema/limits/growing.hpp"

#include <algorithm>

namespace parley::core {

namespace {

/// The digest of a piece. No message has it, so a piece after the end is a conflict. A refusal that
/// is kept with it is repeated to whatever comes under that name.
constexpr uint64_t digest_of_piece = 0;

/// The same request, of a sender whose results have names.
waiting_request with_name(const waiting_request& x) {
  auto from = *x.from;
  from.quiet = true;
  return {std::make_shared<const origin>(std::move(from)), {x.what.number, {}, {}, x.what.probing}};
}

wire::send as_send(const wire::grow& x, wire::content what) {
  return {x.conversation, x.user, x.counter, 0, std::move(what)};
}

/// The content of a message that was not finished, without its text.
wire::content unfinished(bool stopped, seq_t reply_to = 0, seq_t thread = 0) {
  wire::content_extra extra{
    .reply_to = reply_to, .interrupted = true, .stopped = stopped, .thread = thread};
  return {{}, {}, std::make_shared<const wire::content_extra>(std::move(extra))};
}

/// A request that the room makes in the name of a writer, who gets no answer.
waiting_request in_name_of(const origin& writer, wire::client_body body = {}) {
  auto from = writer;
  from.session = {};
  return {std::make_shared<const origin>(std::move(from)), {0, std::move(body), {}}};
}

/// From unfinished_messages.
bool says_writer_is_gone(const waiting_request& x) {
  return x.what.number == 0 && x.from->session;
}

} // namespace

grow_requests::grow_requests(room_state& room, room_log& log, exactly_once& results,
                             const audience& online, room_pace& pace, send_requests& sends,
                             threads& replies)
    : room_(room), log_(log), results_(results), online_(online), pace_(pace), sends_(sends),
      threads_(replies) {
  // nop
}

grow_requests::growing* grow_requests::find(user_id writer, uint64_t counter) {
  auto at = std::ranges::find_if(
    all_, [&](const growing& x) { return x.counter == counter && x.from->user == writer; });
  return at == all_.end() ? nullptr : &*at;
}

// -- writing --------------------------------------------------------------------------------

bool grow_requests::ready(const waiting_request& x, const wire::grow& body) {
  if (says_writer_is_gone(x))
    return true;
  auto named = with_name(x);
  if (room_.conversation && body.step == wire::grow_step::piece)
    return results_.know(*named.from, body.counter) && threads_.know(*x.from, body.content);
  auto known = find(x.from->user, body.counter);
  auto gives_up = body.step == wire::grow_step::interrupt && known != nullptr;
  return sends_.ready(named,
                      as_send(body, gives_up ? unfinished(false, 0, known->thread) : body.content));
}

void grow_requests::decide(const waiting_request& x, const wire::grow& body) {
  if (says_writer_is_gone(x)) {
    auto known = find(x.from->user, body.counter);
    if (known != nullptr && known->from->session == x.from->session && known->ends_at != never)
      known->ends_at = std::min(known->ends_at, room_.now.steady + limits::growing_grace);
  } else if (room_.conversation && find(x.from->user, body.counter) == nullptr
             && results_.has_digest(x.from->user, body.counter, digest_of(unfinished(true)))) {
    log_.answer(x, wire::error{.code = ec::conflict,
                               .text = "a reader has stopped the message",
                               .stopped = true});
  } else if (is_screened(*x.from)) {
    if (results_.has_no_result(with_name(x), body.counter, 0, digest_of(body.content)))
      log_.refuse(
        x, forbidden("only services can stream (grow) messages where a before-send hook or a "
                     "word list applies",
                     "send the whole message at once"));
    remove(x.from->user, body.counter);
  } else if (body.step == wire::grow_step::piece) {
    take_piece(with_name(x), body);
  } else if (body.step == wire::grow_step::end) {
    end(with_name(x), body);
  } else {
    interrupt(with_name(x), body);
  }
}

void grow_requests::take_piece(const waiting_request& x, const wire::grow& body) {
  if (!may_go_on(x, body))
    return remove(x.from->user, body.counter);
  auto text = body.content.body;
  auto known = find(x.from->user, body.counter);
  if (known == nullptr && (body.offset != 0 || text.empty()))
    return log_.answer(x, wire::grown{0});
  known = known != nullptr ? known : begin(x, body);
  if (known == nullptr)
    return;
  if (body.offset <= known->text.size()) {
    auto repeated = std::string_view{known->text}.substr(body.offset, text.size());
    if (!text.starts_with(repeated))
      return log_.refuse(x, ec::conflict, "the piece conflicts with the text streamed so far");
    known->text += text.substr(repeated.size());
  }
  auto now = room_.now.steady;
  known->from = x.from;
  known->ends_at = std::min(now + limits::growing_silence, known->began_at + limits::growing_for);
  log_.answer(x, wire::grown{static_cast<uint32_t>(known->text.size())});
  if (now >= tell_at(*known))
    tell_news(*known);
}

/// Whether the message has not ended, and a send would be allowed. Answers if not.
bool grow_requests::may_go_on(const waiting_request& x, const wire::grow& body) {
  if (!room_.conversation && !body.user.empty() && !sends_.create_direct(x, as_send(body, {})))
    return false;
  if (!results_.is_new(x, body.counter, 0, digest_of_piece))
    return false;
  auto code = room_.allows(*x.from, needed_to_send(body.content));
  if (code == ec::none)
    code = room_.takes(*x.from, body.content);
  if (code != ec::none)
    results_.refuse(x, body.counter, digest_of_piece, code);
  return code == ec::none;
}

/// Null if the request was refused.
grow_requests::growing* grow_requests::begin(const waiting_request& x, const wire::grow& body) {
  auto reply_to = body.content.extra ? body.content.extra->reply_to : 0;
  auto thread = body.content.thread();
  auto wrong = thread != 0 ? threads_.check_reply(*x.from, thread) : ec::none;
  if (reply_to != 0 && !room_.may_refer_to(*x.from, reply_to))
    wrong = ec::unknown_message;
  if (wrong != ec::none)
    results_.refuse(x, body.counter, digest_of_piece, wrong);
  else if (all_.size() >= limits::growing_per_room)
    log_.postpone(x, time{limits::growing_beat}.count(),
                  "too many streaming (growing) messages in this conversation");
  else if (pace_.lets_send(x))
    return &all_.emplace_back(
      growing{x.from, body.counter, reply_to, room_.now.steady, body.stoppable, thread});
  return nullptr;
}

void grow_requests::end(const waiting_request& x, const wire::grow& body) {
  auto known = find(x.from->user, body.counter);
  if (known != nullptr && !body.content.body.starts_with(known->text))
    return log_.refuse(x, ec::conflict,
                       "the final message must begin with the text already streamed");
  sends_.decide(x, as_send(body, body.content), known != nullptr);
  remove(x.from->user, body.counter);
}

void grow_requests::interrupt(const waiting_request& x, const wire::grow& body) {
  auto known = find(x.from->user, body.counter);
  auto is_own = !x.from->session;
  if (is_own
      && (known == nullptr || (known->ends_at != never && known->ends_at > room_.now.steady)))
    return; // Its end or a piece stood before it in the backlog.
  if (known != nullptr)
    store_interrupted(x, *known, false);
  else if (results_.is_new(x, body.counter, 0, digest_of(unfinished(false))))
    log_.refuse(x, ec::unknown_message);
}

void grow_requests::store_interrupted(const waiting_request& x, const growing& what, bool stopped) {
  auto content =
    unfinished(stopped, room_.may_refer_to(*x.from, what.reply_to) ? what.reply_to : 0,
               threads_.check_reply(*x.from, what.thread) == ec::none ? what.thread : 0);
  content.body = what.text;
  sends_.decide(x, {room_.id, {}, what.counter, 0, std::move(content)}, true);
  remove(x.from->user, what.counter);
}

void grow_requests::remove(user_id writer, uint64_t counter) {
  auto known = find(writer, counter);
  if (known == nullptr)
    return;
  auto last = piece_of(*known, known->told, known->told);
  last.over = true;
  tell(*known, last);
  all_.erase(all_.begin() + (known - all_.data()));
}

void grow_requests::drop(const record::wipe& x) {
  if (room_.failed() || !x.seqs.empty() || !x.file.empty())
    return;
  for (auto i = all_.size(); i-- != 0;)
    if (std::ranges::count(x.users, all_[i].from->user) != 0)
      remove(all_[i].from->user, all_[i].counter);
}

// -- time -----------------------------------------------------------------------------------

void grow_requests::tick(fifo<waiting_request>& backlog) {
  auto now = room_.now.steady;
  for (auto i = all_.size(); i-- != 0;)
    if (!may_write(all_[i]))
      remove(all_[i].from->user, all_[i].counter);
  for (auto& x : all_) {
    if (now >= x.ends_at) {
      x.ends_at = never;
      backlog.push_back(
        in_name_of(*x.from, wire::grow{room_.id, {}, x.counter, wire::grow_step::interrupt}));
    }
    if (now < tell_at(x))
      continue;
    if (log_.is_busy())
      x.told_at = now;
    else
      tell_news(x);
  }
}

/// In a large room pieces leave less often, so that they cost no more than a live room may.
grow_requests::time grow_requests::tell_at(const growing& x) const noexcept {
  if (x.told == 0)
    return x.began_at;
  if (x.told == x.text.size())
    return x.told_at + limits::growing_beat;
  time crowd{online_.size() * all_.size() * 1'000'000 / limits::live_deliveries};
  return x.told_at + std::max<time>(limits::growing_pause, crowd);
}

grow_requests::time grow_requests::first_deadline() const noexcept {
  auto result = never;
  for (auto& x : all_)
    result = std::min({result, x.ends_at, tell_at(x)});
  return result;
}

// -- reading --------------------------------------------------------------------------------

/// What readers were not sent yet follows as a piece.
void grow_requests::decide(const waiting_request& x, const wire::read_growing& body) {
  if (room_.participant(x.from->user) == nullptr)
    return log_.refuse(x, ec::not_member);
  auto known = find(body.sender, body.counter);
  if (known == nullptr || !may_read(x.from->user, *known) || !may_write(*known))
    return log_.refuse(x, ec::unknown_message);
  log_.answer(x, piece_of(*known, 0, known->told));
}

complaint grow_requests::may_stop(const origin& from, const growing* what) const {
  if (room_.participant(from.user) == nullptr)
    return ec::not_member;
  if (what == nullptr || !may_read(from.user, *what) || !may_write(*what))
    return ec::unknown_message;
  return what->stoppable
           ? room_.allows_writing(from)
           : forbidden("this message cannot be stopped", "its writer must set 'stoppable'");
}

bool grow_requests::ready(const waiting_request& x, const wire::stop_growing& body) {
  auto known = find(body.sender, body.counter);
  return may_stop(*x.from, known) != ec::none
         || sends_.ready(
           in_name_of(*known->from),
           wire::send{room_.id, {}, body.counter, 0, unfinished(true, 0, known->thread)});
}

/// The digest of the result tells the writer, at its next step, that the message was stopped.
void grow_requests::decide(const waiting_request& x, const wire::stop_growing& body) {
  auto known = find(body.sender, body.counter);
  if (auto code = may_stop(*x.from, known); code != ec::none)
    return log_.refuse(x, code);
  store_interrupted(in_name_of(*known->from), *known, true);
  log_.answer(x, wire::done{});
}

/// Whether a word list or the before-send hook judges this writer's texts. Pieces would get past.
bool grow_requests::is_screened(const origin& from) const {
  auto hook = room_.settings ? room_.settings->before_send() : nullptr;
  return room_.judges(from)
         || (hook != nullptr && question_for(*hook, from, room_.id, wire::send{}));
}

bool grow_requests::may_write(const growing& x) const {
  return room_.allows_writing(*x.from) == ec::none && !is_screened(*x.from) && !room_.is_sealed();
}

/// Who would get the message if it ended now. A block of format 9 has not shut the view yet.
bool grow_requests::may_read(user_id reader, const growing& x) const {
  auto writer = x.from->user;
  auto blocks = reader != writer && room_.is_direct()
                && room_.relation.blocked_by(contact_relation::side_of(reader, writer));
  return !blocks && room_.members.current(reader) != nullptr;
}

wire::piece grow_requests::piece_of(const growing& x, size_t from, size_t to) const {
  return {room_.id,
          x.from->user,
          x.from->name,
          x.counter,
          static_cast<uint32_t>(from),
          std::string_view{x.text}.substr(from, to - from),
          x.reply_to,
          false,
          x.stoppable,
          x.thread};
}

void grow_requests::tell_news(growing& x) {
  tell(x, piece_of(x, x.told, x.text.size()));
  x.told = x.text.size();
  x.told_at = room_.now.steady;
}

/// As of a live room: a session drops it while its client does not read.
void grow_requests::tell(const growing& x, const wire::piece& what) {
  online_.tell_some(room_.id, show{wire::encode_answer(0, what), false, true},
                    log_.building().shows, [&](user_id to) { return may_read(to, x); });
}

} // namespace parley::core
