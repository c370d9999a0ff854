#include "actors/core/room/requests/revision_requests.hpp"

#include "actors/core/room/members/direct_chat.hpp"
#include "actors/core/room/timeline/file_names.hpp"
#include "actors/core/room/timeline/search_index.hpp"
#include "actors/core/room/timeline/stored_content.hpp"
#include "schema/client/body_digest.hpp"
#include "schema/codec.hpp"
#include "schema/limits/messages.hpp"

#include <algorithm>
#include <set>
#include <span>

namespace parley::core {

revision_requests::revision_requests(room_state& room, room_log& log, subjects& known,
                                     redaction& redactions, inbox_checks& checks,
                                     exactly_once& results, room_pace& pace, moderation_log& trail,
                                     push_notes& notes)
    : room_(room), log_(log), subjects_(known), redaction_(redactions), checks_(checks),
      results_(results), pace_(pace), trail_(trail), notes_(notes) {
  // nop
}

// -- what a change needs ------------------------------------------------------------------

bool revision_requests::ready(const waiting_request& x, const wire::revise& body) {
  if (!results_.know(*x.from, body.counter))
    return false;
  if (body.what.kind == wire::revision_kind::recall)
    return redaction_.know({&body.what.target, 1});
  return subjects_.know(body.what.target, is_reaction(body.what.kind) ? x.from->user : user_id{})
         && checks_.know_file(x.from->user, as_edit(*x.from, body.what.content, {}));
}

// -- decisions ------------------------------------------------------------------------------

void revision_requests::decide(const waiting_request& x, const wire::revise& body) {
  revise(x, body);
  redaction_.finish();
}

void revision_requests::revise(const waiting_request& x, const wire::revise& body) {
  auto& from = *x.from;
  auto digest = digest_of(body.what);
  if (!results_.is_new(x, body.counter, body.previous, digest))
    return;
  auto refuse = [&](ec code) { results_.refuse(x, body.counter, digest, code); };
  auto takes_back = body.what.kind == wire::revision_kind::recall; // Also who is muted, or out.
  if (auto code = room_.allows(from, permission::write); code != ec::none && !takes_back)
    return refuse(code);
  if (body.what.kind == wire::revision_kind::edit)
    if (auto code = room_.takes(from, body.what.content); code != ec::none)
      return refuse(code);
  if (auto code = room_.verdict_on(x); code != ec::none)
    return refuse(code);
  auto at = subjects_.find(body.what.target);
  if (at == nullptr || !room_.may_refer_to(from, body.what.target) || !at->takes(body.what.kind))
    return refuse(ec::unknown_message);
  if (!takes_back && !pace_.lets_write(x))
    return;
  auto& of = *at;
  auto what = body.what;
  if (auto code = takes_back ? may_recall(from, of) : ec::none;
      code != ec::none || (takes_back && !redaction_.can_redact(what.target)))
    return refuse(code != ec::none ? code : ec::retry);
  if (auto other = room_.other_than(from.user);
      room_.relation.blocked() && other != from.user && room_.members.find(from.user) != nullptr)
    follow_block(room_, log_, other, {from.user, from.name}); // If it is of format 9.
  if (takes_back) {
    log_.flush();
    what = recall(from, what.target);
  } else if (auto code = is_reaction(what.kind) ? react(from, what, of) : edit(from, what, of);
             code != ec::none) {
    return refuse(code);
  } else {
    subjects_.write(what.target);
  }
  results_.store(x, body.counter, digest, std::move(what),
                 room_.members.current(from.user) != nullptr || from.is_service());
  if (takes_back)
    log_.flush(); // What is redacted weighs enough for an append.
}

bool revision_requests::recall_by_order(const origin& by, std::span<const seq_t> targets) {
  if (!redaction_.know(targets))
    return false;
  for (auto target : targets) {
    if (!redaction_.can_redact(target))
      continue;
    if (!subjects_.find(target)->now.edits.empty())
      log_.flush(); // The rows of its edits may weigh enough for an append.
    log_.store(by, 0, recall(by, target));
    log_.flush_if_complete();
  }
  log_.flush();
  redaction_.finish();
  return true;
}

ec revision_requests::edit(const origin& from, wire::revision& what, subject& of) {
  if (of.by != from.user)
    return ec::forbidden;
  if (room_.now.trusted() > of.time + std::chrono::microseconds{limits::edit_within}.count())
    return ec::too_late;
  if (of.now.edits.size() >= limits::edits_per_message)
    return ec::too_many;
  auto extra = what.content.extra.get();
  if (extra != nullptr && extra->reply_to != 0 && !room_.may_refer_to(from, extra->reply_to))
    return ec::unknown_message;
  if (of.attachments != 0 && !what.content.is_text())
    return ec::malformed;
  what.content = as_edit(from, what.content, of);
  if (of.attachments == 0 && what.content.is_text() && what.content.body.empty())
    return ec::bad_text;
  if (auto code = checks_.may_name(from.user, what.content); code != ec::none)
    return code;
  put_terms(room_, log_, what.target, what.content);
  put_naming(room_, log_, from.user, what.content);
  of.now.edits.push_back(room_.head + 1);
  return ec::none;
}

ec revision_requests::may_recall(const origin& from, const subject& of) const {
  constexpr std::chrono::microseconds within = limits::recall_within;
  if (of.by == from.user)
    return room_.now.trusted() > of.time + within.count() ? ec::too_late : ec::none;
  auto may =
    room_.allows(from, permission::recall_others) == ec::none && room_.outranks(from, of.by);
  return may ? ec::none : ec::forbidden;
}

/// Gives the record that tells of it, which has to be stored next.
wire::revision revision_requests::recall(const origin& from, seq_t target) {
  auto& of = *subjects_.find(target);
  auto was = of.is;
  wire::revision result{.target = target, .thread = of.thread};
  redaction_.redact(target, {wire::tombstone_kind::recalled, room_.head + 1});
  if (was == subject::message)
    notes_.on_recall();
  if (was == subject::reaction && take_away(target, of)) {
    result.message = of.stands_at;
  } else if (was == subject::words_of_event && of.text == room_.conversation->announcement) {
    room_.conversation->announcement.clear();
    log_.put_conversation();
  }
  if (auto author = room_.members.find(of.by);
      !room_.is_direct() && author && of.by != from.user && from.session)
    trail_.add(from, {wire::event_kind::recalled, {author->name}});
  return result;
}

/// The reaction that this record has put, unless it is gone already.
bool revision_requests::take_away(seq_t record, const subject& reaction) {
  auto message = subjects_.find(reaction.stands_at);
  auto known = subjects_.find({reaction.stands_at, reaction.by});
  if (message == nullptr || known == nullptr || message->is != subject::message)
    return false;
  auto& mine = known->now;
  auto at = static_cast<size_t>(std::ranges::find(mine.with, reaction.text) - mine.with.begin());
  if (at == mine.with.size() || (mine.records[at] != 0 && mine.records[at] != record))
    return false;
  wire::revision what{reaction.stands_at, wire::revision_kind::unreact, {}, reaction.text};
  (void)react({.user = reaction.by}, what, *message);
  subjects_.write(reaction.stands_at);
  return true;
}

ec revision_requests::react(const origin& from, wire::revision& what, subject& of) {
  auto& mine = *subjects_.find({what.target, from.user});
  auto& with = mine.now.with;
  auto& all = of.now.reactions;
  auto had = std::find(with.begin(), with.end(), what.reaction);
  auto same = [&what](const auto& x) { return x.what == what.reaction; };
  auto counted = std::find_if(all.begin(), all.end(), same);
  auto adds = what.kind == wire::revision_kind::react;
  if (adds == (had != with.end()))
    return ec::unchanged;
  if (adds) {
    auto full = counted == all.end() && all.size() >= limits::reactions_per_message;
    if (full || with.size() >= limits::reactions_per_member)
      return ec::too_many;
    if (counted == all.end())
      counted = all.insert(all.end(), {std::string{what.reaction}, 0});
    with.emplace_back(what.reaction);
    mine.now.records.push_back(room_.head + 1);
    counted->add_record(room_.head + 1);
    what.count = ++counted->count;
  } else {
    auto record = mine.now.records.begin() + (had - with.begin());
    std::erase(counted->records, *record);
    mine.now.records.erase(record);
    with.erase(had);
    what.count = --counted->count;
    if (counted->count == 0)
      all.erase(counted);
  }
  auto at = keys::reacted(room_.id, what.target, from.user);
  if (with.empty())
    log_.rows().erase(at);
  else
    log_.rows().put(at, record::encode(mine.now));
  mine.last_append = log_.last();
  mine.last_used = room_.now.steady;
  return ec::none;
}

// -- for oneself ----------------------------------------------------------------------------

void revision_requests::decide(const waiting_request& x, const wire::hide& body) {
  for (auto seq : body.seqs)
    if (!room_.sees(*x.from, seq))
      return log_.refuse(x, ec::unknown_message);
  for (auto seq : body.seqs)
    log_.rows().put(keys::hidden(room_.id, x.from->user, seq), record::encode(record::counter{1}));
  notes_.on_hidden(x.from->user);
  log_.answer(x, wire::done{});
  auto news = wire::encode_answer(0, wire::hidden{room_.id, body.seqs});
  log_.building().shows.push_back({room_.id, {x.from->user}, show{std::move(news)}});
}

} // namespace parley::core
