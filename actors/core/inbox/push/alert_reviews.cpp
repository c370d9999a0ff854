#include "actors/core/inbox/push/alert_reviews.hpp"

#include "actors/core/inbox/list/list_needs.hpp"
#include "actors/core/inbox/push/push_content.hpp"
#include "schema/limits/engine.hpp"
#include "schema/limits/push.hpp"

#include <algorithm>

namespace parley::core {

void alert_reviews::take(const missed_messages& x) {
  auto& known = waiting_[x.conversation];
  known.notes = {std::max(known.notes.seq, x.what.seq),
                 std::max(known.notes.ring, x.what.ring ? x.what.seq : 0), x.what.crowded};
  known.due = std::max(known.due, x.what.due);
  if (std::ranges::count(known.versions, x.version) == 0)
    known.versions.push_back(x.version);
}

void alert_reviews::expect(conversation_id id) {
  if (auto running = running_.find(id); running != running_.end())
    running->second = true;
  auto x = book_.find(id);
  auto now = state_.now.trusted();
  if (x == nullptr || (x->review_at != 0 && x->review_at <= now))
    return;
  if (state_.writes_fail) {
    waiting_.try_emplace(id);
    return;
  }
  x->review_at = now;
  book_.write(id);
}

void alert_reviews::expect_all() {
  for (auto& [id, is_outdated] : running_)
    is_outdated = true;
  book_.review_all();
}

void alert_reviews::go_on() {
  auto has_place = [this] { return running_.size() < limits::reviews_at_once; };
  for (auto at = waiting_.begin(); at != waiting_.end() && has_place();)
    if (running_.contains(at->first)) {
      ++at;
    } else {
      start(at->first, at->second);
      at = waiting_.erase(at);
    }
  for (auto& [due, id] : book_.schedule().reviews()) {
    if (due > state_.now.trusted() || !has_place())
      break;
    if (!running_.contains(id))
      start(id, {});
  }
}

void alert_reviews::start(conversation_id id, const cause& why) {
  running_[id] = false;
  list_needs missing{state_, true};
  missing.add_entry(id);
  if (missing.empty() || !state_.list.indexed)
    return read(id, why);
  store_.activate(std::move(missing.entries), [this, id, why] { read(id, why); });
}

void alert_reviews::read(conversation_id id, const cause& why) {
  running_[id] = false;
  auto known = book_.find(id);
  io_.load_elsewhere(
    conversation_excerpt::queries(id, state_.id, state_.list.at(id).box,
                                  known != nullptr ? *known : record::alerted{}, why.notes),
    [this, id, why](const rows& found) { finish(id, why, found); }, true);
}

void alert_reviews::finish(conversation_id id, cause why, const rows& found) {
  auto is_outdated = running_.extract(id).mapped();
  if (!tokens_.any())
    return io_.commit({}, [this, id, why] { confirm(id, why.versions); });
  if (found.code != ec::none)
    return postpone(id);
  conversation_excerpt seen{found};
  auto& listed = state_.list.at(id);
  if (seen.is_member && listed.box.left != 0)
    return postpone(id); // The note has overtaken the row that lets the user in.
  if (seen.head.seq < why.notes.seq
      && state_.now.trusted()
           < why.due + std::chrono::microseconds{limits::outbox_repeat_max}.count())
    return postpone(id); // The node that has answered no longer leads.
  if (seen.is_member && seen.read > listed.box.read_seq
      && std::exchange(why.notes.own, seen.read) == 0 && seen.find(seen.read) == nullptr)
    return start(id, why);
  if (seen.first > listed.box.read_seq + 1 && seen.first <= seen.head.seq
      && std::exchange(why.notes.first, seen.first) != seen.first
      && seen.find(seen.first) == nullptr)
    return start(id, why);
  for (auto& [seq, message] :
       seen.messages) // Without a device online, nothing else tells of these.
    if (message.sender == state_.id && message.counter != 0 && !message.apart
        && !message.keeps_unread && listed.box.left == 0)
      cursors_.note_own(id, listed, seq, message.ordinal);
  if (seen.member && seen.member->own && listed.box.left == 0)
    cursors_.note_own(id, listed, seen.member->own->seen, seen.member->own->seen_ordinal);
  auto& x = book_.at(id);
  auto crowded =
    why.notes.crowded.value_or(x.uncounted ? seen.is_crowded(state_.settings) : x.crowded);
  if (auto need = alert_rules{state_, people_, listed.box, seen, crowded}.review(x, why.notes))
    for (auto& device : tokens_.all().devices)
      if (tokens_.token_for(device.id, kind_of_push(x, *need)) != nullptr)
        book_.add_lack(id, device.id, *need);
  if (is_outdated)
    x.review_at = state_.now.trusted();
  book_.write(id, [this, id, why] { confirm(id, why.versions); });
}

/// The relay repeats the notes.
void alert_reviews::postpone(conversation_id id) {
  if (auto x = book_.find(id); x != nullptr && x->review_at != 0) {
    x->review_at =
      state_.now.trusted() + std::chrono::microseconds{limits::ask_again_after}.count();
    book_.write(id);
  }
}

void alert_reviews::confirm(conversation_id id, const std::vector<uint64_t>& versions) {
  for (auto version : versions)
    state_.out->tell_relay(shard_of(id), outbox_confirmed{id, version, state_.id});
}

// -- for operators ----------------------------------------------------------------------------

void alert_reviews::explain(uint64_t ticket, conversation_id id) {
  if (state_.list.find(id) == state_.list.end())
    return state_.out->outcomes.push_back({ticket, ec::unknown_conversation});
  auto answer = [this, ticket, id](const rows& found) {
    if (found.code != ec::none)
      return state_.out->outcomes.push_back({ticket, found.code});
    conversation_excerpt seen{found};
    auto& box = state_.list.at(id).box;
    auto why = alert_rules{state_, people_, box, seen, seen.is_crowded(state_.settings)}
                 .why_not(seen.head)
                 .reason;
    if (seen.head.seq <= box.read_seq && seen.head.sender != state_.id && box.left == 0)
      why = "the user has read it";
    else if (why.empty())
      why = tokens_.why_no_device();
    state_.out->outcomes.push_back(
      {ticket, ec::none, {{"seq", seen.head.seq}, {"notifies", why.empty()}, {"reason", why}}});
  };
  io_.load_elsewhere(conversation_excerpt::queries(id, state_.id, state_.list.at(id).box,
                                                   {.uncounted = true}, {UINT64_MAX - 1}),
                     answer, true);
}

} // namespace parley::core
