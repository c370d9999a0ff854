#include "actors/core/room/requests/send_requests.hpp"

#include "actors/core/access/field_rules.hpp"
#include "actors/core/access/forbidden.hpp"
#include "actors/core/room/members/direct_chat.hpp"
#include "actors/core/room/members/membership.hpp"
#include "actors/core/room/refusals.hpp"
#include "actors/core/room/size_limits.hpp"
#include "actors/core/room/timeline/file_names.hpp"
#include "actors/core/room/timeline/search_index.hpp"
#include "actors/core/room/timeline/stored_content.hpp"
#include "schema/client/body_digest.hpp"
#include "schema/client/mentions.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/messages.hpp"
#include "schema/limits/people.hpp"
#include "schema/limits/rooms.hpp"

#include <algorithm>

namespace parley::core {

namespace {

/// An import is not held to this, because earlier releases took such polls.
bool has_distinct_options(const wire::poll& x) {
  auto is_blank = [](std::string_view y) {
    return y.find_first_not_of(" \t\r\n") == std::string_view::npos;
  };
  return std::ranges::none_of(x.options, [&](std::string_view y) {
    return is_blank(y) || std::ranges::count(x.options, y) != 1;
  });
}

} // namespace

send_requests::send_requests(room_state& room, room_log& log, inbox_checks& checks,
                             exactly_once& results, absentees& away, push_notes& notes,
                             const audience& online, room_pace& pace, threads& replies,
                             late_writes& late)
    : room_(room), log_(log), checks_(checks), results_(results), away_(away), notes_(notes),
      online_(online), pace_(pace), threads_(replies), late_(late) {
  // nop
}

// -- messages -------------------------------------------------------------------------------

bool send_requests::ready(const waiting_request& x, const wire::send& body) {
  auto from = x.from->user;
  if (!room_.conversation && !body.user.empty()) {
    if (!know_addressee(*x.from, body.user))
      return false;
  } else if (has_shut_view()) {
    for (auto& [user, member] : room_.members.members())
      if (member.waits_from != 0 && !checks_.know_user(user, from))
        return false;
  }
  return results_.know(*x.from, body.counter) && late_.know(from, body.unseen_from)
         && (!body.content.extra
             || (threads_.know(*x.from, body.content)
                 && (room_.is_live() || checks_.know_file(from, body.content))));
}

bool send_requests::know_addressee(const origin& from, std::string_view name) {
  auto known = from.is_service() || checks_.know_host(from.user, {name});
  return checks_.know_users({name}, from.user) && known;
}

void send_requests::decide(const waiting_request& x, const wire::send& body, bool had_turn) {
  if (!room_.conversation && !body.user.empty() && !create_direct(x, body))
    return;
  auto digest = digest_of(body.content);
  if (!results_.is_new(x, body.counter, body.previous, digest))
    return;
  auto refuse = [&](const complaint& why) { results_.refuse(x, body.counter, digest, why); };
  if (auto wrong = room_.allows(*x.from, needed_to_send(body.content)); wrong != ec::none)
    return refuse(wrong);
  if (auto code = room_.takes(*x.from, body.content); code != ec::none)
    return refuse(code);
  if (room_.has_epoch_of_other_kind(x.from->user))
    return refuse(ec::stale_keys);
  if (auto code = room_.verdict_on(x); code != ec::none)
    return refuse(code);
  if (!room_.judges(*x.from))
    return store(x, body, {digest, had_turn});
  auto judged = body;
  auto verdict = room_.judge(*x.from, judged.content);
  if (verdict.refused)
    return refuse(verdict.refusal());
  store(x, judged, {digest, had_turn, verdict.rewritten != nullptr});
}

void send_requests::store(const waiting_request& x, const wire::send& body, as_sent sent) {
  auto [digest, had_turn, rewritten] = sent;
  auto extra = body.content.extra.get();
  if (extra != nullptr)
    if (auto wrong = check_extra(*x.from, body.content); wrong != ec::none) {
      threads_.forget_some();
      return results_.refuse(x, body.counter, digest, wrong);
    }
  if (!had_turn && !(extra && extra->mention_all ? pace_.lets_mention_all(x) : pace_.lets_send(x)))
    return;
  if (room_.is_live())
    return say_live(x, body, sent);
  put_terms(room_, log_, room_.head + 1, body.content);
  if (has_shut_view() || room_.relation.blocked())
    look_after_views(x, body.content);
  auto apart = room_.keeps_apart(body.content);
  if (extra != nullptr) {
    if (room_.is_sealed())
      forget_commits(room_, log_, x.from->user);
    if (!apart)
      put_mentions(*x.from, *extra);
    put_naming(room_, log_, x.from->user, body.content);
    if (extra->thread != 0) {
      threads_.add_reply(*x.from, body.content);
      notes_.on_reply(*x.from, threads_.followers(extra->thread));
      threads_.forget_some();
    }
  }
  if (!apart)
    away_.note(*x.from, body.content);
  if (room_.rules.previews && x.confirms.version == 0) // A broadcast would fetch for each user.
    ask_for_preview(body.content);
  notes_.on_message(*x.from, body.content);
  auto expires = room_.conversation->is_disappearing() ? log_.put_expiry(x.from->user) : 0;
  results_.store(x, body.counter, digest, as_stored(*x.from, body.content, expires), true,
                 rewritten,
                 apart ? shown_in::thread : late_.decide(x.from->user, body.unseen_from, true));
}

void send_requests::ask_for_preview(const wire::content& x) {
  auto link = x.is_text() ? wire::first_link(x.body) : "";
  if (!link.empty() && room_.rules.format >= record::format_with_additions)
    log_.building().previews.push_back({room_.id, room_.head + 1, room_.tenant, std::string{link}});
}

/// Returns why the sender may not send what stands around this content.
complaint send_requests::check_extra(const origin& from, const wire::content& x) {
  auto& extra = *x.extra;
  if (extra.reply_to != 0 && !room_.may_refer_to(from, extra.reply_to))
    return ec::unknown_message;
  if (extra.poll && room_.is_live())
    return forbidden("a live room stores nothing, so it has no polls", "use an ordinary room");
  if (extra.poll && !has_distinct_options(*extra.poll))
    return {ec::malformed, "the options of a poll must differ, and none may be blank"};
  if (extra.mention_all && !room_.may_mention_all(from))
    return refusals::lacks(permission::mention_all);
  if (extra.thread != 0)
    if (auto wrong = threads_.check_reply(from, extra.thread); wrong != ec::none)
      return wrong;
  return room_.is_live() ? ec::none : checks_.may_name(from.user, x);
}

bool send_requests::create_direct(const waiting_request& x, const wire::send& body,
                                  bool is_scheduled) {
  if (auto code = room_.takes(*x.from, body.content); code != ec::none) {
    log_.refuse(x, code);
    return false;
  }
  auto to = admit_direct(x, body.user);
  if (!to || ((room_.settings || room_.has_words()) && !passes_hook(x, body)))
    return false;
  make_direct(room_, log_, *x.from, *to,
              !is_scheduled && is_welcome(*x.from, to->first) ? waiting::none : waiting::addressee);
  return true;
}

std::optional<person> send_requests::admit_direct(const waiting_request& x,
                                                  std::string_view given) {
  auto& from = *x.from;
  auto refuse = [&](ec code, std::string_view culprit = {}) {
    log_.refuse(x, code, culprit);
    return std::nullopt;
  };
  auto name = normalize_name(given);
  if (!name)
    return refuse(ec::bad_name);
  person to{user_of(*name), *name};
  person own{from.user, from.name};
  if (from.lacks(user_right::begin_chats)) {
    log_.refuse(x, access::check_right(from, user_right::begin_chats));
    return std::nullopt;
  }
  if (!checks_.admits(x, log_) || !checks_.may_name_users(x, log_))
    return std::nullopt;
  if (!checks_.of(to.first).exists)
    return refuse(ec::unknown_user);
  if (!checks_.may_reach(x, to, log_))
    return std::nullopt;
  if (auto code = room_.may_write(from, to.first); code != ec::none)
    return refuse(code);
  for (auto& [id, called] : {to, own})
    if (checks_.of(id).chats_full && !(from.is_service() && id == from.user))
      return refuse(ec::too_many_conversations, called);
  return to;
}

/// A first message that the before-send hook or a word list refuses makes no chat, but its result
/// is kept.
bool send_requests::passes_hook(const waiting_request& x, const wire::send& body) {
  auto digest = digest_of(body.content);
  if (!results_.has_no_result(x, body.counter, body.previous, digest))
    return false;
  complaint code = room_.verdict_on(x);
  if (auto content = body.content; code == ec::none && room_.judges(*x.from))
    code = room_.judge(*x.from, content).refusal();
  if (code == ec::refused)
    log_.put_conversation();
  if (code != ec::none)
    results_.refuse(x, body.counter, digest, code);
  return code == ec::none;
}

bool send_requests::has_shut_view() const noexcept {
  return room_.members.size() != room_.members.members().size() && room_.is_direct();
}

/// Whether the settings of `to` let this user write.
bool send_requests::is_welcome(const origin& from, user_id to) const {
  auto theirs = room_.relation.as_seen_by(contact_relation::side_of(to, from.user)).state;
  return checks_.of(to).write == wire::audience::everybody || from.is_service() || to == from.user
         || theirs == wire::contact_state::contact || theirs == wire::contact_state::asking;
}

/// Before a message is numbered in a direct chat in which somebody is kept out.
void send_requests::look_after_views(const waiting_request& x, const wire::content& what) {
  person own{x.from->user, x.from->name};
  auto to = room_.other_than(own.first);
  person other{to, room_.members.find(to)->name};
  let_through(room_, log_, own.first, other);
  if (to == own.first)
    return;
  forget_knock(room_, log_, to);
  if (room_.members.find(to)->waits_from == 0)
    return follow_block(room_, log_, to, own); // A block of format 9 has not shut the view yet.
  if (is_welcome(*x.from, to)) {
    forget_knock(room_, log_, own.first);
    return let_through(room_, log_, to, own);
  }
  auto before = room_.relation;
  auto greeting = what.is_text() ? cut_to(what.body, limits::greeting_bytes) : std::string_view{};
  if (checks_.of(to).write == wire::audience::contacts
      && room_.relation.knock(contact_relation::side_of(own.first, to), greeting,
                              room_.now.trusted()))
    tell_contacts(room_, log_, {x, false, checks_.of(own.first).young}, other, before);
}

/// Puts those of the next message. One row, that of nobody, stands for all members.
void send_requests::put_mentions(const origin& from, const wire::content_extra& x) {
  if (x.mention_all)
    return log_.rows().put(
      keys::mention(room_.id, {}, room_.head + 1),
      record::encode(record::mention{from.user, x.alert == wire::alert::none}));
  for (auto given : wire::mentioned_in(x)) {
    auto name = normalize_name(given);
    auto user = name ? user_of(*name) : user_id{};
    if (user != from.user && room_.members.current(user))
      log_.rows().put(keys::mention(room_.id, user, room_.head + 1),
                      record::encode(record::mention{from.user, x.alert == wire::alert::none}));
  }
}

void send_requests::decide(const waiting_request& x, const wire::typing&) {
  if (!room_.participant(x.from->user))
    return log_.refuse(x, ec::not_member);
  // At once: nobody relies on it.
  room_.out->answer(x.from->session, x.what.number,
                    wire::encode_answer(x.what.number, wire::done{}));
  if (is_limited::typing(online_) || room_.allows_writing(*x.from) != ec::none)
    return;
  if (typing_.size() > limits::typing_members)
    typing_.clear();
  auto now = room_.now.steady;
  auto [at, added] = typing_.try_emplace(x.from->user, now);
  if (!added && now < at->second + limits::typing_every)
    return;
  at->second = now;
  auto news = wire::encode_answer(0, wire::typing{room_.id, x.from->user, x.from->name});
  if (room_.members.current(x.from->user)) // Not of a view that is shut.
    online_.tell_some(room_.id, show{std::move(news), true}, room_.out->tells,
                      [this, by = x.from->user](user_id to) {
                        auto member = room_.members.find(to);
                        return to != by && member != nullptr && room_.shows_members_to(*member)
                               && !room_.are_apart(by, to);
                      });
}

// -- broadcasts -----------------------------------------------------------------------------

bool send_requests::ready(const waiting_request& x, const wire::broadcast& body) {
  return results_.know(*x.from, body.counter);
}

void send_requests::decide(const waiting_request& x, const wire::broadcast& body) {
  if (!room_.conversation) {
    room_.conversation =
      record::conversation{wire::conversation_kind::room, {}, false, room_.now.wall};
    log_.put_conversation();
  }
  auto digest = digest_of(body.content);
  if (!results_.is_new(x, body.counter, body.previous, digest))
    return;
  outbox_added news{{room_.id, room_.head + 1, room_.conversation->kind, {}}, {}, 0};
  news.row.walk = {x.from->user, x.from->name, {}, {}, x.from->tenant};
  log_.put_outbox(std::move(news));
  results_.store(x, body.counter, digest, as_stored(*x.from, body.content));
}

// -- live rooms -----------------------------------------------------------------------------

/// Answered at once: there is nothing to wait for.
void send_requests::say_live(const waiting_request& x, const wire::send& body, as_sent sent) {
  if (!wire::files_of(body.content).empty())
    return log_.refuse(
      x, forbidden("a live room stores nothing, so it has no files", "use an ordinary room"));
  room_.last_time = std::max(room_.last_time, room_.now.wall);
  results_.remember_live(*x.from, body.counter, sent.digest);
  room_.out->answer(x.from->session, x.what.number,
                    wire::encode_answer(x.what.number, wire::sent{room_.id, 0, room_.last_time,
                                                                  false, 0, sent.rewritten}));
  if (!flow_.take(online_.size(), room_.now.steady))
    return;
  tell_dropped();
  wire::message what{room_.id,
                     0,
                     0,
                     room_.last_time,
                     x.from->user,
                     x.from->name,
                     x.from->sender(),
                     body.counter,
                     as_stored(*x.from, body.content)};
  auto bytes = wire::encode_answer(0, wire::live_message{std::move(what)});
  online_.tell(room_.id, show{std::move(bytes), false, true}, *room_.out);
}

void send_requests::tick() {
  if (room_.now.steady >= flow_.deadline())
    tell_dropped();
}

void send_requests::tell_dropped() {
  if (auto count = flow_.take_dropped(); count != 0)
    online_.tell(room_.id,
                 show{wire::encode_answer(0, wire::dropped{room_.id, count}), false, true},
                 *room_.out);
}

} // namespace parley::core
