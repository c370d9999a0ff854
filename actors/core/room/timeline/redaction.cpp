#include "actors/core/room/timeline/redaction.hpp"

#include "actors/core/room/members/direct_chat.hpp"
#include "actors/core/room/timeline/file_names.hpp"
#include "actors/core/room/timeline/thread_mentions.hpp"
#include "actors/core/timeline/gone_messages.hpp"
#include "actors/core/timeline/present.hpp"
#include "actors/core/timeline/term_rows.hpp"
#include "actors/core/timeline/visibility.hpp"
#include "schema/codec.hpp"
#include "schema/rows/message_row.hpp"

#include <algorithm>

namespace parley::core {

namespace {

/// The row that has the result of a message with a name, if it has one: of the day of the message,
/// or of one beside it if the clock was set.
void add_named_result(conversation_id room, const wire::message& x, std::vector<query>& out) {
  auto day = day_of(x.time);
  for (int beside = -1; beside <= 1; ++beside)
    out.push_back({keys::with_prefix(
      keys::named_result(room, x.sender, static_cast<day_t>(day + beside), x.counter))});
}

/// A record's place in a row, which may have several.
struct located_record {
  key at;
  std::vector<frame> records;
  size_t index = 0;
};

std::optional<located_record> locate_record(const std::map<key, frame>& rows, conversation_id room,
                                            seq_t seq) {
  auto behind = rows.upper_bound(keys::message(room, seq));
  if (behind == rows.begin())
    return std::nullopt;
  auto& [at, row] = *std::prev(behind);
  located_record result{at, messages_of(row), seq - keys::seq_at_end(at.bytes())};
  if (result.index >= result.records.size()) // A damaged row has only those before the damage.
    return std::nullopt;
  return result;
}

} // namespace

redaction::redaction(room_state& room, room_log& log, lookups& reads, exactly_once& results,
                     subjects& known, push_notes& notes)
    : room_(room), log_(log), reads_(reads), results_(results), subjects_(known), notes_(notes) {
  // nop
}

// -- what it needs ----------------------------------------------------------------------------

bool redaction::know(std::span<const seq_t> targets) {
  std::vector<subjects::reactor_key> wanted;
  for (auto target : targets)
    wanted.emplace_back(target, user_id{});
  if (!subjects_.know(std::exchange(wanted, {})))
    return false;
  std::vector<seq_t> standing;
  for (auto target : targets) {
    auto of = subjects_.find(target);
    if (of == nullptr || of->is == subject::nothing)
      continue;
    standing.push_back(target);
    if (of->stands_at != 0)
      wanted.emplace_back(of->stands_at, of->by);
    if (of->thread != 0)
      wanted.emplace_back(of->thread, user_id{});
  }
  if (standing.empty())
    return true;
  if (!subjects_.know(wanted))
    return false;
  if (!rows_ && log_.is_settled())
    load(standing);
  return rows_ != nullptr;
}

bool redaction::know_versions(seq_t target) {
  if (rows_ || reads_.hold_up() || !log_.is_settled())
    return rows_ != nullptr;
  std::vector<query> queries;
  for (auto seq : with_edits(target))
    queries.push_back({.range = keys::messages(room_.id, seq, seq), .whole = true});
  reads_.load(std::move(queries), [this, drop = edit_to_drop(target)](const rows& found) {
    known_rows known;
    known.edit_to_drop = drop;
    for (auto& result : found.results)
      for (auto& row : result)
        known.messages.emplace(row.key, row.value);
    load_results({drop}, std::move(known));
  });
  return false;
}

/// Returns the oldest edit that is not the last one a former member has seen, or else the oldest.
seq_t redaction::edit_to_drop(seq_t target) {
  auto& edits = subjects_.find(target)->now.edits;
  std::set<seq_t> last_seen;
  if (room_.members.last_change() > edits.front())
    for (auto& [user, member] : room_.members.members()) {
      auto is_seen = [&x = member](seq_t seq) { return is_in_stay(x, seq); };
      if (member.left == 0 || !is_seen(target))
        continue;
      if (auto last = std::find_if(edits.rbegin(), edits.rend(), is_seen); last != edits.rend())
        last_seen.insert(*last);
    }
  auto unseen = std::ranges::find_if(edits, [&](seq_t seq) { return !last_seen.contains(seq); });
  return unseen != edits.end() ? *unseen : edits.front();
}

std::vector<seq_t> redaction::with_edits(seq_t target) {
  std::vector<seq_t> result{target};
  std::ranges::copy(subjects_.find(target)->now.edits, std::back_inserter(result));
  return result;
}

void redaction::load(const std::vector<seq_t>& targets) {
  std::set<seq_t> all;
  std::vector<seq_t> replies;
  std::vector<query> queries;
  for (auto target : targets) {
    queries.push_back({keys::reacted(room_.id, target)});
    queries.push_back(query::of_row(keys::gone(room_.id, target)));
    std::ranges::copy(with_edits(target), std::inserter(all, all.end()));
  }
  for (auto target : targets)
    if (auto root = subjects_.find(target)->thread; root != 0) {
      queries.push_back({.range = keys::replies(room_.id, root, 0, target - 1), .last = true});
      replies.push_back(target);
    }
  for (auto seq : all)
    queries.push_back({.range = keys::messages(room_.id, seq, seq), .whole = true});
  reads_.load(std::move(queries), [this, targets, replies, all](const rows& found) {
    known_rows known;
    auto next = found.results.begin();
    for (auto target : targets) {
      known.reacted[target] = *next++;
      for (auto& row : *next++)
        known.gone[row.key] = gone_bits(row);
    }
    for (auto reply : replies) {
      auto& before = *next++;
      known.reply_before[reply] = before.empty() ? 0 : keys::seq_at_end(before[0].key.bytes());
    }
    for (; next != found.results.end(); ++next)
      for (auto& row : *next)
        known.messages.emplace(row.key, row.value);
    load_results(all, std::move(known));
  });
}

/// The results of the sends of these messages have digests of them.
void redaction::load_results(const std::set<seq_t>& messages, known_rows rows) {
  std::set<sender_key> senders;
  std::vector<query> queries;
  std::vector<query> bitmaps;
  for (auto& [at, row] : rows.messages)
    for (auto& bytes : messages_of(row)) {
      auto stored = wire::decode_server(bytes);
      auto& message = std::get<wire::message>(stored->body);
      if (rows.reacted.contains(message.seq)) // It is a target, and not one of their edits.
        add_bitmap_queries(room_, message, bitmaps);
      if (messages.contains(message.seq))
        if (senders.emplace(message.sender, message.device); message.counter != 0)
          add_named_result(room_.id, message, queries);
    }
  for (auto& [user, device] : senders)
    queries.push_back({keys::client_ids(room_.id, user, device)});
  if (queries.empty()) {
    rows_ = std::make_unique<known_rows>(std::move(rows));
    return;
  }
  auto take = [this, first_bitmap = queries.size(),
               rows = std::move(rows)](const parley::rows& found) mutable {
    for (size_t i = 0; i < found.results.size(); ++i)
      for (auto& row : found.results[i])
        if (i < first_bitmap)
          rows.results.push_back(row);
        else
          rows.bitmaps[row.key] = term_rows::bits_in(row);
    rows_ = std::make_unique<known_rows>(std::move(rows));
  };
  queries.insert(queries.end(), bitmaps.begin(), bitmaps.end());
  reads_.load(std::move(queries), std::move(take));
}

// -- what it does -----------------------------------------------------------------------------

bool redaction::can_redact(seq_t target) {
  auto of = subjects_.find(target);
  return of != nullptr && of->is != subject::nothing && rows_ && rows_->reacted.contains(target);
}

void redaction::mark_gone(seq_t target) {
  if (auto of = subjects_.find(target); of->is != subject::message || of->apart
                                        || room_.rules.format < record::format_with_gone_messages)
    return;
  auto at = keys::gone(room_.id, target);
  log_.put_again(at, record::encode(record::counter{rows_->gone[at] |= gone_bit(target)}));
}

void redaction::redact(seq_t target, wire::tombstone left) {
  auto& of = *subjects_.find(target);
  erase_words(target, left);
  mark_gone(target);
  log_.note_revision(target);
  log_.note_row_change();
  if (std::ranges::any_of(of.now.annotations, &record::annotation::picture))
    log_.rows().erase(keys::picture(room_.id, target));
  if (of.is == subject::message && (left.by != 0 || !of.now.empty())) {
    of.now = {.recalled = left.by,
              .replies = of.now.replies,
              .last_reply = of.now.last_reply,
              .metered = of.now.metered};
    subjects_.write(target);
  }
  if (of.thread != 0)
    leave_thread(target, of.thread);
  if (std::erase(room_.conversation->pins, target) != 0)
    log_.put_conversation();
  if (room_.is_direct())
    forget_knock(room_, log_, of.by); // Its greeting is a copy of a message.
  of.is = subject::nothing;
  of.last_append = log_.last();
}

redaction::references redaction::references_of(std::span<const seq_t> versions) const {
  references result;
  for (auto seq : versions)
    if (auto found = locate_record(rows_->messages, room_.id, seq)) {
      auto stored = wire::decode_server(found->records[found->index]);
      auto& message = std::get<wire::message>(stored->body);
      note_files(message, result.files);
      note_mentions(message, result.mentioned);
      result.texts.push_back(searched_text(message));
    }
  return result;
}

void redaction::put_tombstones(const std::vector<seq_t>& versions, wire::tombstone left) {
  std::set<key> changed;
  for (auto seq : versions)
    if (auto found = locate_record(rows_->messages, room_.id, seq)) {
      auto& bytes = found->records[found->index];
      auto stored = wire::decode_server(bytes);
      auto& message = std::get<wire::message>(stored->body);
      message.body = left;
      auto erased = wire::encode_answer(0, message);
      log_.note_size(seq, bytes.size_bytes(), erased.size_bytes());
      bytes = std::move(erased);
      rows_->messages.at(found->at) = join_messages(found->records);
      changed.insert(found->at);
    }
  for (auto& at : changed)
    log_.put_again(at, rows_->messages.at(at));
  if (room_.rules.forget_digests)
    results_.forget_digests(versions, rows_->results);
}

void redaction::erase_file_terms(seq_t target) {
  for (auto term : file_terms(wire::file_filter::any))
    log_.rows().erase(keys::posting(room_.id, term, target));
}

void redaction::erase_words(seq_t target, wire::tombstone left) {
  auto all = with_edits(target);
  auto [mentioned, files, texts] = references_of(all);
  erase_terms(room_, log_, target, texts, rows_->bitmaps);
  if (!files.empty())
    erase_file_terms(target);
  for (auto& row : rows_->reacted[target]) {
    log_.rows().erase(row.key);
    log_.flush_if_complete();
  }
  for (auto user : mentioned)
    log_.rows().erase(keys::mention(room_.id, user, target));
  if (auto& of = *subjects_.find(target); of.is == subject::message) {
    notes_.on_redacted(target, mentioned, of.thread != 0);
    if (of.apart)
      move_thread_mentions(room_, log_, {of.thread, target, of.by}, mentioned, {});
  }
  put_tombstones(all, left);
  if (!files.empty())
    put_namings(room_, log_, subjects_.find(target)->by,
                left.expired ? log_.next_version() : left.by, std::move(files));
}

void redaction::drop_edit(seq_t target) {
  auto& of = *subjects_.find(target);
  std::vector<seq_t> edit{rows_->edit_to_drop};
  std::erase(of.now.edits, rows_->edit_to_drop);
  auto dropped = references_of(edit);
  auto kept = references_of(with_edits(target));
  erase_edit_terms(room_, log_, target, dropped.texts, kept.texts);
  if (!dropped.files.empty() && kept.files.empty())
    erase_file_terms(target);
  put_tombstones(edit, {wire::tombstone_kind::hidden});
  put_namings(room_, log_, of.by, log_.next_version(), std::move(dropped.files));
  subjects_.write(target);
}

void redaction::leave_thread(seq_t reply, seq_t root) {
  log_.rows().erase(keys::reply(room_.id, root, reply));
  auto before = rows_->reply_before.at(reply);
  for (auto& [other, before_other] : rows_->reply_before)
    if (before_other == reply)
      before_other = before;
  auto of = subjects_.find(root);
  if (of == nullptr || of->now.replies == 0)
    return;
  --of->now.replies;
  if (of->now.last_reply == reply)
    of->now.last_reply = before;
  subjects_.write(root);
  log_.note_revision(root);
}

void redaction::finish() {
  rows_.reset();
  subjects_.forget_some();
}

} // namespace parley::core
