#include "actors/core/room/timeline/subjects.hpp"

#include "schema/codec.hpp"
#include "schema/limits/messages.hpp"

namespace parley::core {

namespace {

subject subject_of(const wire::message& x) {
  subject result{.by = x.sender, .time = x.time, .apart = x.apart};
  auto change = std::get_if<wire::revision>(&x.body);
  auto event = std::get_if<wire::event>(&x.body);
  if (auto content = std::get_if<wire::content>(&x.body)) {
    result.is = subject::message;
    result.thread = content->thread();
    if (auto poll = content->as_poll())
      result.poll = {poll->options.size(), std::max(poll->votes, 1u), poll->ends};
  } else if (event != nullptr && event->tally && !event->tally->chosen.empty()) {
    result.is = subject::vote;
    result.stands_at = event->target;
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

} // namespace

void put_revised(const room_state& room, room_log& log, seq_t target, record::revised& x) {
  size_t bytes = 0;
  for (auto& one : x.annotations)
    bytes += one.data.size() + one.picture_bytes;
  x.metered = log.meter_beside(x.metered, bytes);
  log.rows().put(keys::revised(room.id, target), x.empty() ? frame{} : record::encode(x));
}

bool subjects::know(std::span<const reactor_key> wanted) {
  std::vector<reactor_key> missing;
  std::vector<query> queries;
  for (auto& who : wanted) {
    auto [target, reactor] = who;
    if (target < room_.first() || target > room_.head)
      continue; // To be refused.
    if (target > room_.committed_head || reads_.hold_up())
      return false;
    auto known = records_.find(target);
    if (known != records_.end() && (!reactor || reactions_.contains(who))) {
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

void subjects::learn(const reactor_key& who, std::span<const std::vector<row>> found) {
  cached<subject> fresh;
  for (auto& row : found[0])
    if (auto stored = wire::decode_server(row.value))
      static_cast<subject&>(fresh) = subject_of(std::get<wire::message>(stored->body));
  for (auto& row : found[1])
    if (auto now = record::decode<record::revised>(row.value.bytes()))
      fresh.now = *std::move(now);
  // The remembered state may be newer.
  auto now = room_.now.steady;
  records_.emplace(who.first, std::move(fresh)).first->second.last_used = now;
  if (!who.second)
    return;
  auto& known = reactions_[who];
  known.last_used = now;
  if (known.last_append == 0)
    for (auto& row : found[2])
      if (auto reacted = record::decode<record::reacted>(row.value.bytes()))
        known.now = *std::move(reacted);
}

cached<subject>* subjects::find(seq_t target) {
  auto at = records_.find(target);
  return at != records_.end() && room_.keeps(target) ? &at->second : nullptr;
}

subject* subjects::message_for(const origin& who, seq_t target) {
  auto of = find(target);
  return of != nullptr && of->is == subject::message && room_.may_refer_to(who, target) ? of
                                                                                        : nullptr;
}

cached<subjects::reactions>* subjects::find(const reactor_key& who) {
  auto at = reactions_.find(who);
  return at != reactions_.end() ? &at->second : nullptr;
}

void subjects::add(seq_t seq, subject x) {
  records_[seq] = {std::move(x), log_.building().number, room_.now.steady};
}

void subjects::write(seq_t target) {
  auto& x = records_.at(target);
  put_revised(room_, log_, target, x.now);
  x.last_append = log_.last();
}

void subjects::write(const reactor_key& who) {
  auto& x = reactions_.at(who);
  if (auto at = keys::reacted(room_.id, who.first, who.second);
      x.now.with.empty() && x.now.chosen.empty())
    log_.rows().erase(at);
  else
    log_.rows().put(at, record::encode(x.now));
  x.last_append = log_.last();
  x.last_used = room_.now.steady;
}

void subjects::put_hidden(user_id user, seq_t target) {
  auto yes = record::encode(record::counter{1});
  log_.rows().put(keys::hidden(room_.id, user, target), yes);
  if (auto x = find(target); x != nullptr && x->is == subject::message && !x->apart
                             && room_.rules.format >= record::format_with_list_index)
    log_.rows().put(keys::uncounted(room_.id, user, target), yes);
}

void subjects::forget_some() {
  forget_oldest(records_, limits::revised_in_memory, log_.durable());
  forget_oldest(reactions_, limits::revised_in_memory, log_.durable());
}

} // namespace parley::core
