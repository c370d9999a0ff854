#include "actors/core/room/additions/polls.hpp"

#include "actors/core/room/additions/plain_refusal.hpp"
#include "actors/core/timeline/shown_rows.hpp"

#include <algorithm>

namespace parley::core {

namespace {

/// The event of the vote is to be stored next.
void count_vote(const room_state& room, record::tally& tally, record::reacted& own,
                std::vector<uint64_t> chosen) {
  for (auto option : own.chosen)
    --tally.counts[option];
  for (auto option : chosen)
    ++tally.counts[option];
  tally.voters = tally.voters + !chosen.empty() - !own.chosen.empty();
  own.chosen = std::move(chosen);
  own.voted = room.head + 1;
}

void replace_vote(const room_state& room, subjects& known, const subjects::reactor_key& who,
                  std::vector<uint64_t> chosen) {
  count_vote(room, known.find(who.first)->now.tally, known.find(who)->now, std::move(chosen));
  known.write(who);
}

void tell_of_vote(const room_state& room, room_log& log, const origin& from, seq_t poll,
                  const std::vector<uint64_t>& chosen) {
  if (room.rules.format < record::format_with_lifecycle)
    return;
  fact options{"options", fact::list{chosen.size()}};
  for (auto option : chosen)
    options.facts.emplace_back("option", option);
  log.tell_webhooks(event_type::poll_voted, from.name, {{"seq", poll}, std::move(options)});
}

wire::event tally_event(seq_t poll, wire::tally shown) {
  return {
    .members{}, .target = poll, .tally = std::make_shared<const wire::tally>(std::move(shown))};
}

void store_tally(const room_state& room, room_log& log, subjects& known, const origin& from,
                 seq_t poll) {
  auto& tally = known.find(poll)->now.tally;
  tally.seq = room.head + 1;
  known.write(poll);
  auto own = known.find({poll, from.user});
  auto shown = tally_of(tally, own != nullptr ? own->now.chosen : std::vector<uint64_t>{});
  log.store_aside(from, tally_event(poll, std::move(shown)));
}

} // namespace

bool polls::ready(const waiting_request& x, const wire::vote& body) {
  return known_.know(body.seq, x.from->user);
}

bool polls::ready(const waiting_request& x, const wire::end_poll& body) {
  return known_.know(body.seq, x.from->user);
}

void polls::decide(const waiting_request& x, const wire::vote& body) {
  if (rates_.admits(x))
    answer(x, body.seq, vote(*x.from, body));
  known_.forget_some();
}

void polls::decide(const waiting_request& x, const wire::end_poll& body) {
  if (rates_.admits(x))
    answer(x, body.seq, end(*x.from, body.seq));
  known_.forget_some();
}

/// A poll that passes has a count for each option afterwards.
complaint polls::check_poll(const origin& from, seq_t seq) {
  auto of = known_.message_for(from, seq);
  if (of == nullptr)
    return ec::unknown_message;
  if (of->poll.options == 0)
    return {ec::malformed, "this message is not a poll"};
  if (room_.is_sealed())
    return would_be_plain("votes");
  of->now.tally.counts.resize(of->poll.options);
  return ec::none;
}

complaint polls::vote(const origin& from, const wire::vote& body) {
  if (auto wrong = first_of({room_.allows(from, permission::react), check_poll(from, body.seq)});
      wrong != ec::none)
    return wrong;
  auto& of = *known_.find(body.seq);
  auto chosen = body.options;
  std::ranges::sort(chosen);
  chosen.erase(std::unique(chosen.begin(), chosen.end()), chosen.end());
  if (!chosen.empty() && chosen.back() >= of.poll.options)
    return {ec::malformed, "'options' of this poll must be 0 to "
                             + std::to_string(of.poll.options - 1) + ", not "
                             + std::to_string(chosen.back())};
  if (chosen.size() > of.poll.votes)
    return {ec::too_many, "each member can choose at most " + std::to_string(of.poll.votes)
                            + " of the options of this poll"};
  if (chosen == known_.find({body.seq, from.user})->now.chosen)
    return ec::none;
  if (of.now.tally.ended || (of.poll.ends != 0 && of.poll.ends <= room_.now.trusted()))
    return {ec::too_late, "the poll has ended"};
  tell_of_vote(room_, log_, from, body.seq, chosen);
  replace_vote(room_, known_, {body.seq, from.user}, std::move(chosen));
  store_tally(room_, log_, known_, from, body.seq);
  return ec::none;
}

complaint polls::end(const origin& from, seq_t seq) {
  if (auto wrong = check_poll(from, seq); wrong != ec::none)
    return wrong;
  auto& of = *known_.find(seq);
  auto needed = of.by == from.user ? permission::write : permission::recall_others;
  if (auto wrong = room_.allows(from, needed); wrong != ec::none)
    return wrong;
  if (!std::exchange(of.now.tally.ended, true))
    store_tally(room_, log_, known_, from, seq);
  return ec::none;
}

void polls::answer(const waiting_request& x, seq_t seq, const complaint& outcome) {
  if (outcome != ec::none)
    return log_.refuse(x, outcome);
  log_.answer(x,
              tally_of(known_.find(seq)->now.tally, known_.find({seq, x.from->user})->now.chosen));
}

void import_vote(const room_state& room, room_log& log, const origin& from, seq_t poll,
                 std::vector<uint64_t> chosen, record::tally& tally, record::reacted& own) {
  std::ranges::sort(chosen);
  count_vote(room, tally, own, std::move(chosen));
  tally.seq = room.head + 1;
  log.store_aside(from, tally_event(poll, tally_of(tally, own.chosen)));
}

void erase_vote(room_state& room, room_log& log, subjects& known, seq_t record) {
  auto& event = *known.find(record);
  auto poll = known.find(event.stands_at);
  auto own = known.find({event.stands_at, event.by});
  if (poll == nullptr || poll->is != subject::message || own == nullptr || own->now.voted != record)
    return;
  replace_vote(room, known, {event.stands_at, event.by}, {});
  store_tally(room, log, known, on_behalf_of(service_name), event.stands_at);
}

} // namespace parley::core
