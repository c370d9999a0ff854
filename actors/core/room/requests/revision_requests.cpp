#include "actors/core/room/requests/revision_requests.hpp"

#include "actors/core/access/forbidden.hpp"
#include "actors/core/room/additions/annotations.hpp"
#include "actors/core/room/additions/polls.hpp"
#include "actors/core/room/members/direct_chat.hpp"
#include "actors/core/room/members/membership.hpp"
#include "actors/core/room/timeline/file_names.hpp"
#include "actors/core/room/timeline/search_index.hpp"
#include "actors/core/room/timeline/thread_mentions.hpp"
#include "schema/client/body_digest.hpp"
#include "schema/client/content.hpp"
#include "schema/client/mentions.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/messages.hpp"

#include <algorithm>
#include <set>
#include <span>

namespace parley::core {

namespace {

bool is_too_late(const origin& author, time_us age, std::chrono::microseconds limit) {
  return !author.is_service() && age > limit.count();
}

} // namespace

revision_requests::revision_requests(room_state& room, room_log& log, lookups& reads,
                                     subjects& known, redaction& redactions, inbox_checks& checks,
                                     exactly_once& results, room_pace& pace, moderation_log& trail,
                                     push_notes& notes, late_writes& late)
    : room_(room), log_(log), reads_(reads), subjects_(known), redaction_(redactions),
      checks_(checks), results_(results), pace_(pace), trail_(trail), notes_(notes), late_(late) {
  // nop
}

// -- what a change needs ------------------------------------------------------------------

bool revision_requests::ready(const waiting_request& x, const wire::revise& body) {
  if (!results_.know(*x.from, body.counter) || !late_.know(x.from->user, body.unseen_from))
    return false;
  if (body.what.kind == wire::revision_kind::recall)
    return redaction_.know({&body.what.target, 1});
  if (is_reaction(body.what.kind))
    return subjects_.know(body.what.target, x.from->user);
  auto& content = body.what.content;
  return subjects_.know(body.what.target) && know_last_version(body.what.target)
         && (content.has_attachments() || checks_.know_file(x.from->user, content))
         && (!drops_edit(*x.from, body.what.target) || redaction_.know_versions(body.what.target));
}

/// A service's edit beyond the limit replaces an old one.
bool revision_requests::drops_edit(const origin& from, seq_t target) {
  auto of = subjects_.find(target);
  return from.is_service() && of != nullptr && of->by == from.user
         && of->now.edits.size() >= limits::edits_per_message
         && room_.rules.format >= record::format_with_large_rooms;
}

/// Returns true if the message is known as it is now, or if there is none. Reads it if not.
bool revision_requests::know_last_version(seq_t target) {
  auto of = subjects_.find(target);
  if (of == nullptr || of->is != subject::message)
    return true;
  auto last = of->now.edits.empty() ? target : of->now.edits.back();
  if (edited_ && edited_->seq == last)
    return true;
  if (last > room_.committed_head || reads_.hold_up())
    return false;
  std::vector<query> queries{{keys::messages(room_.id, target, target)}};
  if (last != target)
    queries.push_back({keys::messages(room_.id, last, last)});
  reads_.load(std::move(queries), [this, last](const rows& found) {
    auto record = [&found](size_t i) {
      return i < found.results.size() && !found.results[i].empty() ? found.results[i][0].value
                                                                   : frame{};
    };
    edited_ = {last, {record(0), record(1)}};
  });
  return false;
}

// -- decisions ------------------------------------------------------------------------------

void revision_requests::decide(const waiting_request& x, const wire::revise& body) {
  revise(x, body);
  edited_.reset();
}

void revision_requests::revise(const waiting_request& x, const wire::revise& body) {
  auto& from = *x.from;
  auto digest = digest_of(body.what);
  if (!results_.is_new(x, body.counter, body.previous, digest))
    return;
  auto refuse = [&](const complaint& why) { results_.refuse(x, body.counter, digest, why); };
  auto takes_back = body.what.kind == wire::revision_kind::recall; // Also who is muted, or out.
  auto needed = set_of(is_reaction(body.what.kind) ? permission::react : permission::edit)
                | (body.what.content.as_file() != nullptr ? set_of(permission::attach) : 0);
  if (auto wrong = room_.allows(from, needed); wrong != ec::none && !takes_back)
    return refuse(wrong);
  if (body.what.kind == wire::revision_kind::edit)
    if (auto code = room_.takes(from, body.what.content); code != ec::none)
      return refuse(code);
  if (auto code = room_.verdict_on(x); code != ec::none)
    return refuse(code);
  auto at = subjects_.find(body.what.target);
  auto is_own =
    at != nullptr && at->by == from.user && !room_.is_direct() && room_.keeps(body.what.target);
  auto row = room_.members.find(from.user);
  auto wrote_as_watcher = is_own && row != nullptr && !is_in_stay(*row, body.what.target)
                          && !room_.conversation->type.empty();
  if (at == nullptr || !(wrote_as_watcher || room_.may_refer_to(from, body.what.target))
      || !at->takes(body.what.kind))
    return refuse(ec::unknown_message);
  if (!takes_back && !pace_.lets_write(x))
    return;
  auto& of = *at;
  auto what = body.what;
  what.keeps_file = false;
  auto judged = judge(from, what);
  if (judged.refused)
    return refuse(judged.refusal());
  if (auto wrong = takes_back ? may_recall(from, of) : ec::none;
      wrong != ec::none || (takes_back && !redaction_.can_redact(what.target)))
    return refuse(wrong != ec::none ? wrong : ec::retry);
  if (auto other = room_.other_than(from.user);
      room_.relation.blocked() && other != from.user && room_.members.find(from.user) != nullptr)
    follow_block(room_, log_, other, {from.user, from.name}); // If it is of format 9.
  if (takes_back) {
    log_.flush();
    what = recall(from, what.target);
  } else if (auto wrong = is_reaction(what.kind) ? react(from, what, of) : edit(from, what, of);
             wrong != ec::none) {
    return refuse(wrong);
  } else {
    subjects_.write(what.target);
    log_.note_revision(what.target);
    if (!is_reaction(what.kind))
      log_.note_row_change();
  }
  results_.store(x, body.counter, digest, std::move(what),
                 room_.members.current(from.user) != nullptr || from.is_service()
                   || room_.is_watcher(from),
                 judged.rewritten != nullptr,
                 of.apart ? shown_in::thread : late_.decide(from.user, body.unseen_from, false));
  if (takes_back)
    log_.flush(); // What is redacted weighs enough for an append.
}

/// A reaction is not rewritten: it is counted with the same ones of others.
judged_text revision_requests::judge(const origin& from, wire::revision& what) {
  if (!room_.judges(from))
    return {};
  if (what.kind == wire::revision_kind::edit)
    return room_.judge(from, what.content);
  if (what.kind != wire::revision_kind::react)
    return {};
  auto result = room_.judge(from, what.reaction, limits::text_bytes);
  return {.refused = result.refused || result.rewritten};
}

bool revision_requests::recall_by_order(const origin& by, std::span<const seq_t> targets) {
  if (!redaction_.know(targets))
    return false;
  for (auto target : targets) {
    if (!redaction_.can_redact(target))
      continue;
    if (subjects_.find(target)->is == subject::vote) {
      redaction_.redact(target, {});
      erase_vote(room_, log_, subjects_, target);
      log_.flush_if_complete();
      continue;
    }
    if (!subjects_.find(target)->now.edits.empty())
      log_.flush(); // The rows of its edits may weigh enough for an append.
    log_.store(by, 0, recall(by, target));
    log_.flush_if_complete();
  }
  log_.flush();
  redaction_.finish();
  return true;
}

complaint revision_requests::edit(const origin& from, wire::revision& what, subject& of) {
  if (of.by != from.user)
    return forbidden("only its author can edit a message", "reply to it instead");
  if (is_too_late(from, room_.now.trusted() - of.time, limits::edit_within))
    return ec::too_late;
  if (of.now.edits.size() >= limits::edits_per_message && !drops_edit(from, what.target))
    return ec::too_many;
  auto& before = edited_->message;
  auto quote_of = [](const wire::content& x) { return x.extra ? x.extra->reply_to : 0; };
  if (auto quote = quote_of(what.content);
      quote != 0 && quote != quote_of(before.content()) && !room_.may_refer_to(from, quote))
    return ec::unknown_message;
  if (auto wrong = before.check(what); wrong != ec::none)
    return wrong;
  auto is_added = [known = wire::refs_of(before.content())](const file_ref& x) {
    return std::ranges::find(known, x) == known.end();
  };
  if (what.content.as_sealed() != nullptr
      && std::ranges::any_of(wire::refs_of(what.content), is_added))
    if (auto wrong = room_.allows(from, permission::attach); wrong != ec::none)
      return wrong;
  auto silent =
    what.content.alert() == wire::alert::none || before.content().alert() == wire::alert::none;
  what = before.as_stored(from, what);
  if (what.keeps_file && room_.rules.format < record::format_with_captions)
    return {ec::unsupported, "a caption for a file needs disk format 12 on all nodes"};
  if (auto code = checks_.may_name(from.user, what.content); code != ec::none)
    return code;
  if (drops_edit(from, what.target)) {
    redaction_.drop_edit(what.target);
    log_.flush(); // The new edit may put the terms again.
  }
  put_terms(room_, log_, what.target, what.content);
  if (wire::first_link(what.content.body) != wire::first_link(before.content().body))
    remove_annotation(room_, log_, from, what.target, of, wire::link_preview);
  put_naming(room_, log_, from.user, what.content);
  if (of.apart)
    move_thread_mentions(room_, log_, {of.thread, what.target, from.user},
                         users_mentioned_in(before.content()), users_mentioned_in(what.content));
  else
    move_mentions(from.user, before.content(), what, silent);
  if (room_.is_sealed())
    forget_commits(room_, log_, from.user);
  of.now.edits.push_back(room_.head + 1);
  return ec::none;
}

/// The rows of mentions have the seq of the message, so they count while that is unread.
void revision_requests::move_mentions(user_id by, const wire::content& before,
                                      const wire::revision& edit, bool silent) {
  if (before.extra && before.extra->mention_all)
    return;
  std::vector<user_id> changed;
  auto now = users_mentioned_in(edit.content);
  std::ranges::set_symmetric_difference(users_mentioned_in(before), now,
                                        std::back_inserter(changed));
  for (auto user : changed)
    if (auto at = keys::mention(room_.id, user, edit.target); !now.contains(user))
      log_.rows().erase(at);
    else if (user != by && room_.members.current(user))
      log_.rows().put(at, record::encode(record::mention{by, silent}));
  notes_.on_mentions_edited(std::move(changed));
}

complaint revision_requests::may_recall(const origin& from, const subject& of) const {
  auto is_own = of.by == from.user;
  auto wrong = room_.allows(from, is_own ? permission::recall_own : permission::recall_others);
  if (wrong == ec::forbidden)
    return wrong;
  if (is_own)
    return is_too_late(from, room_.now.trusted() - of.time, limits::recall_within) ? ec::too_late
                                                                                   : ec::none;
  if (wrong == ec::not_member && from.is_service())
    return forbidden("a service recalls others' messages only in a room that it manages",
                     "use an API key with the scopes 'send' and 'rooms'");
  return wrong == ec::none && room_.outranks(from, of.by)
           ? ec::none
           : forbidden(
               "you can recall only the messages of members of a lower rank, in a room that is not dissolved",
               "hide or report the message instead");
}

/// Gives the record that tells of it, which has to be stored next.
wire::revision revision_requests::recall(const origin& from, seq_t target) {
  auto& of = *subjects_.find(target);
  auto was = of.is;
  wire::revision result{.target = target, .thread = of.thread};
  redaction_.redact(target, {wire::tombstone_kind::recalled, room_.head + 1});
  if (was == subject::message)
    notes_.on_recall();
  pace_.on_recall(target);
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
  log_.note_revision(reaction.stands_at);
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
  subjects_.write({what.target, from.user});
  return ec::none;
}

// -- for oneself ----------------------------------------------------------------------------

bool revision_requests::ready(const waiting_request& x, const wire::hide& body) {
  std::vector<subjects::reactor_key> wanted;
  for (auto seq : body.seqs)
    if (room_.sees(*x.from, seq))
      wanted.emplace_back(seq, user_id{});
  return subjects_.know(wanted);
}

void revision_requests::decide(const waiting_request& x, const wire::hide& body) {
  for (auto seq : body.seqs)
    if (!room_.sees(*x.from, seq))
      return log_.refuse(x, ec::unknown_message);
  auto user = x.from->user;
  for (auto seq : body.seqs)
    subjects_.put_hidden(user, seq);
  drop_thread_mentions(room_, log_, user,
                       [&body](auto& y) { return std::ranges::count(body.seqs, y.seq) != 0; });
  std::optional<uint64_t> revisions;
  if (room_.conversation && room_.rules.format >= record::format_with_list_index)
    revisions = room_.conversation->revisions;
  room_.members.note_hidden(user, body.seqs, revisions, log_.rows());
  log_.note_row_change(user);
  notes_.on_hidden(x.from->user);
  log_.answer(x, wire::done{});
  auto news = wire::encode_answer(0, wire::hidden{room_.id, body.seqs});
  log_.building().shows.push_back({room_.id, {x.from->user}, show{std::move(news)}});
}

} // namespace parley::core
