#include "actors/core/room/requests/revision_requests.hpp"

#include "actors/core/room/members/direct_chat.hpp"
#include "actors/core/room/timeline/file_names.hpp"
#include "actors/core/room/timeline/forwards.hpp"
#include "actors/core/room/timeline/search_index.hpp"
#include "actors/core/timeline/present.hpp"
#include "schema/client/body_digest.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/rows/message_row.hpp"

#include <algorithm>
#include <set>
#include <span>

namespace parley::core {

namespace {

bool is_reaction(wire::revision_kind x) {
  return x == wire::revision_kind::react || x == wire::revision_kind::unreact;
}

/// The row that has the result of a message with a name, if it has one: of the day of the message,
/// or of one beside it if the clock was set.
void add_named_result(conversation_id room, const wire::message& x, std::vector<query>& out) {
  auto day = day_of(x.time);
  for (int beside = -1; beside <= 1; ++beside)
    out.push_back({keys::with_prefix(
      keys::named_result(room, x.sender, static_cast<day_t>(day + beside), x.counter))});
}

void note_mentions(const wire::message& x, std::vector<key>& out) {
  auto content = std::get_if<wire::content>(&x.body);
  if (content == nullptr || !content->extra)
    return;
  for (auto given : content->extra->mentions)
    if (auto name = normalize_name(given))
      out.push_back(keys::mention(x.conversation, user_of(*name), x.seq));
}

} // namespace

revision_requests::revision_requests(room_state& room, room_log& log, lookups& reads,
                                     inbox_checks& checks, exactly_once& results, room_pace& pace,
                                     moderation_log& trail)
    : room_(room), log_(log), reads_(reads), checks_(checks), results_(results), pace_(pace),
      trail_(trail) {
  // nop
}

// -- what a change needs ------------------------------------------------------------------

bool revision_requests::ready(const waiting_request& x, const wire::revise& body) {
  if (!results_.know(*x.from, body.counter))
    return false;
  if (body.what.kind == wire::revision_kind::recall)
    return know_recalls({&body.what.target, 1});
  reactor_key who{body.what.target, is_reaction(body.what.kind) ? x.from->user : user_id{}};
  return know_subjects({&who, 1}) && checks_.know_file(x.from->user, body.what.content);
}

/// Each message, and how the user has reacted to it, if that is somebody.
bool revision_requests::know_subjects(std::span<const reactor_key> wanted) {
  std::vector<reactor_key> missing;
  std::vector<query> queries;
  for (auto& who : wanted) {
    auto [target, reactor] = who;
    if (target < room_.first() || target > room_.head)
      continue; // To be refused.
    if (target > room_.committed_head || reads_.hold_up())
      return false;
    auto known = subjects_.find(target);
    if (known != subjects_.end() && (!reactor || reactions_.contains(who))) {
      known->second.last_used = room_.now.steady;
      continue;
    }
    missing.push_back(who);
    queries.push_back({keys::messages(room_.id, target, target)});
    queries.push_back({keys::revised(room_.id, target, target)});
    queries.push_back({keys::with_prefix(keys::reacted(room_.id, target, reactor))});
  }
  if (missing.empty())
    return true;
  reads_.load(std::move(queries), [this, missing = std::move(missing)](const rows& found) {
    for (size_t i = 0; i < missing.size(); ++i)
      learn(missing[i], std::span{found.results}.subspan(3 * i, 3));
  });
  return false;
}

void revision_requests::learn(const reactor_key& who, std::span<const std::vector<row>> found) {
  cached<subject> fresh;
  for (auto& row : found[0])
    if (auto stored = wire::decode_server(row.value))
      static_cast<subject&>(fresh) = subject_of(std::get<wire::message>(stored->body));
  for (auto& row : found[1])
    if (auto now = record::decode<record::revised>(row.value.bytes()))
      fresh.now = *std::move(now);
  // What is remembered may be newer.
  auto now = room_.now.steady;
  subjects_.emplace(who.first, std::move(fresh)).first->second.last_used = now;
  if (!who.second)
    return;
  auto& known = reactions_[who];
  known.last_used = now;
  if (known.last_append == 0)
    for (auto& row : found[2])
      if (auto reacted = record::decode<record::reacted>(row.value.bytes()))
        known.now = *std::move(reacted);
}

revision_requests::subject revision_requests::subject_of(const wire::message& x) {
  subject result{.by = x.sender, .time = x.time};
  auto change = std::get_if<wire::revision>(&x.body);
  auto event = std::get_if<wire::event>(&x.body);
  if (std::holds_alternative<wire::content>(x.body)) {
    result.is = subject::message;
  } else if (change != nullptr && is_reaction(change->kind)) {
    result.is = subject::reaction;
    result.stands_at = change->kind == wire::revision_kind::react ? change->target : 0;
    result.text = change->reaction;
  } else if (event != nullptr && !event->text.empty()) {
    result.is = subject::words_of_event;
    result.text = event->text;
  }
  return result;
}

bool revision_requests::can_recall(seq_t target) const {
  auto at = subjects_.find(target);
  return at != subjects_.end() && at->second.is != subject::nothing;
}

bool revision_requests::know_recalls(std::span<const seq_t> targets) {
  std::vector<reactor_key> wanted;
  for (auto target : targets)
    wanted.emplace_back(target, user_id{});
  if (!know_subjects(std::exchange(wanted, {})))
    return false;
  std::vector<seq_t> standing;
  for (auto target : targets)
    if (can_recall(target)) {
      standing.push_back(target);
      if (auto& of = subjects_.at(target); of.stands_at != 0)
        wanted.emplace_back(of.stands_at, of.by);
    }
  return standing.empty() || (know_subjects(wanted) && know_redacted(standing));
}

/// The rows to change when `targets` are recalled, as they are once all that was stored is durable:
/// nothing is stored while a request waits for what it needs.
bool revision_requests::know_redacted(const std::vector<seq_t>& targets) {
  if (redacted_)
    return true;
  if (log_.is_settled())
    load_redacted(targets);
  return false;
}

std::vector<seq_t> revision_requests::with_edits(seq_t target) const {
  std::vector<seq_t> result{target};
  auto& edits = subjects_.at(target).now.edits;
  result.insert(result.end(), edits.begin(), edits.end());
  return result;
}

void revision_requests::load_redacted(const std::vector<seq_t>& targets) {
  std::set<seq_t> all;
  std::vector<query> queries;
  for (auto target : targets) {
    queries.push_back({keys::reacted(room_.id, target)});
    std::ranges::copy(with_edits(target), std::inserter(all, all.end()));
  }
  for (auto seq : all)
    queries.push_back({.range = keys::messages(room_.id, seq, seq), .whole = true});
  reads_.load(std::move(queries), [this, targets, all = std::move(all)](const rows& found) {
    redacted_rows rows;
    for (size_t i = 0; i < targets.size(); ++i)
      rows.reacted[targets[i]] = found.results[i];
    for (auto& x : std::span{found.results}.subspan(targets.size()))
      for (auto& row : x)
        rows.messages.emplace(row.key, row.value);
    load_results(all, std::move(rows));
  });
}

/// The results of the sends of these messages have digests of them.
void revision_requests::load_results(const std::set<seq_t>& messages, redacted_rows rows) {
  std::set<sender_key> senders;
  std::vector<query> queries;
  for (auto& [at, row] : rows.messages)
    for (auto& bytes : messages_of(row)) {
      auto stored = wire::decode_server(bytes);
      auto& message = std::get<wire::message>(stored->body);
      if (messages.contains(message.seq))
        if (senders.emplace(message.sender, message.device); message.counter != 0)
          add_named_result(room_.id, message, queries);
    }
  for (auto& [user, device] : senders)
    queries.push_back({keys::client_ids(room_.id, user, device)});
  if (queries.empty()) {
    redacted_ = std::move(rows);
    return;
  }
  reads_.load(std::move(queries),
              [this, rows = std::move(rows)](const parley::rows& found) mutable {
                for (auto& x : found.results)
                  rows.results.insert(rows.results.end(), x.begin(), x.end());
                redacted_ = std::move(rows);
              });
}

// -- decisions ------------------------------------------------------------------------------

void revision_requests::decide(const waiting_request& x, const wire::revise& body) {
  revise(x, body, std::exchange(redacted_, std::nullopt));
  forget_some();
}

/// Only between requests: what the one at the front has loaded stays.
void revision_requests::forget_some() {
  forget_oldest(subjects_, limits::revised_in_memory, log_.durable());
  forget_oldest(reactions_, limits::revised_in_memory, log_.durable());
}

void revision_requests::revise(const waiting_request& x, const wire::revise& body,
                               std::optional<redacted_rows> rows) {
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
  if (at == subjects_.end() || !room_.may_refer_to(from, at->first)
      || !at->second.takes(body.what.kind))
    return refuse(ec::unknown_message);
  if (!takes_back && !pace_.lets_write(x))
    return;
  auto& of = at->second;
  auto what = body.what;
  if (auto code = takes_back ? may_recall(from, of) : ec::none;
      code != ec::none || (takes_back && !rows))
    return refuse(code != ec::none ? code : ec::retry);
  if (auto other = room_.other_than(from.user);
      room_.relation.blocked() && other != from.user && room_.members.find(from.user) != nullptr)
    follow_block(room_, log_, other, {from.user, from.name}); // If it is of format 9.
  if (takes_back) {
    log_.flush();
    what = recall(from, what.target, *rows);
  } else if (auto code = is_reaction(what.kind) ? react(from, what, of) : edit(from, what, of);
             code != ec::none) {
    return refuse(code);
  } else {
    write(what.target, of);
  }
  results_.store(x, body.counter, digest, std::move(what),
                 room_.members.current(from.user) != nullptr || from.is_service());
  if (takes_back)
    log_.flush(); // What is redacted weighs enough for an append.
}

bool revision_requests::recall_by_order(const origin& by, std::span<const seq_t> targets) {
  if (!know_recalls(targets))
    return false;
  auto rows = std::exchange(redacted_, std::nullopt);
  for (auto target : targets) {
    if (!rows || target < room_.first() || !can_recall(target))
      continue;
    if (!subjects_.at(target).now.edits.empty())
      log_.flush(); // The rows of its edits may weigh enough for an append.
    log_.store(by, 0, recall(by, target, *rows));
    log_.flush_if_complete();
  }
  log_.flush();
  forget_some();
  return true;
}

void revision_requests::write(seq_t target, cached<subject>& of) {
  log_.rows().put(keys::revised(room_.id, target), record::encode(of.now));
  of.last_append = log_.last();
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
  if (auto code = checks_.may_name(from.user, what.content); code != ec::none)
    return code;
  put_terms(room_, log_, what.target, what.content);
  put_naming(room_, log_, from.user, what.content);
  what.content = with_checked_author(from, what.content);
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
wire::revision revision_requests::recall(const origin& from, seq_t target, redacted_rows& rows) {
  auto& of = subjects_.at(target);
  auto by = room_.head + 1;
  wire::revision result{target};
  redact(target, by, rows);
  if (of.is == subject::message) {
    of.now = {{}, by, {}};
    write(target, of);
  } else if (of.is == subject::reaction && take_away(target, of)) {
    result.message = of.stands_at;
  } else if (of.is == subject::words_of_event && of.text == room_.conversation->announcement) {
    room_.conversation->announcement.clear();
    log_.put_conversation();
  }
  if (room_.is_direct())
    forget_knock(room_, log_, of.by); // Its greeting is a copy of a message.
  else if (auto author = room_.members.find(of.by); author && of.by != from.user && from.session)
    trail_.add(from, {wire::event_kind::recalled, {author->name}});
  of.is = subject::nothing;
  of.last_append = log_.last();
  return result;
}

/// The reaction that this record has put, unless it is gone already.
bool revision_requests::take_away(seq_t record, const subject& reaction) {
  auto message = subjects_.find(reaction.stands_at);
  auto known = reactions_.find({reaction.stands_at, reaction.by});
  if (message == subjects_.end() || known == reactions_.end()
      || message->second.is != subject::message)
    return false;
  auto& mine = known->second.now;
  auto at = static_cast<size_t>(std::ranges::find(mine.with, reaction.text) - mine.with.begin());
  if (at == mine.with.size() || (mine.records[at] != 0 && mine.records[at] != record))
    return false;
  wire::revision what{reaction.stands_at, wire::revision_kind::unreact, {}, reaction.text};
  (void)react({.user = reaction.by}, what, message->second);
  write(reaction.stands_at, message->second);
  return true;
}

/// Makes tombstones of the message and its edits, and removes what tells what they said. `rows`
/// follow, for the next recall may change the same ones.
void revision_requests::redact(seq_t target, seq_t by, redacted_rows& rows) {
  auto all = with_edits(target);
  std::set<key> changed;
  std::vector<key> mentions;
  std::vector<record::named_file> files;
  std::vector<std::string> texts;
  for (auto seq : all) {
    auto behind = rows.messages.upper_bound(keys::message(room_.id, seq));
    if (behind == rows.messages.begin())
      continue;
    auto& [at, row] = *std::prev(behind);
    auto messages = messages_of(row); // Of a damaged row, those before the damage.
    auto index = seq - keys::seq_at_end(at.bytes());
    if (index >= messages.size())
      continue;
    auto stored = wire::decode_server(messages[index]);
    auto& message = std::get<wire::message>(stored->body);
    note_file(message, files);
    note_mentions(message, mentions);
    texts.push_back(searched_text(message));
    message.body = wire::tombstone{wire::tombstone_kind::recalled, by};
    messages[index] = wire::encode_answer(0, message);
    row = join_messages(messages);
    changed.insert(at);
  }
  erase_terms(room_, log_, target, texts);
  for (auto& row : rows.reacted[target]) {
    log_.rows().erase(row.key);
    log_.flush_if_complete();
  }
  for (auto& at : mentions)
    log_.rows().erase(at);
  for (auto& at : changed)
    log_.put_again(at, rows.messages.at(at));
  if (room_.rules.forget_digests)
    results_.forget_digests(all, rows.results);
  put_namings(room_, log_, subjects_.at(target).by, by, std::move(files));
}

ec revision_requests::react(const origin& from, wire::revision& what, subject& of) {
  auto& mine = reactions_[{what.target, from.user}];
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
  log_.answer(x, wire::done{});
  auto news = wire::encode_answer(0, wire::hidden{room_.id, body.seqs});
  log_.building().shows.push_back({room_.id, {x.from->user}, show{std::move(news)}});
}

} // namespace parley::core
