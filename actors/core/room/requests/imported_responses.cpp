#include "actors/core/room/requests/imported_responses.hpp"

#include "actors/core/room/additions/polls.hpp"
#include "schema/client/imported_additions.hpp"
#include "schema/identity.hpp"
#include "schema/limits/messages.hpp"

#include <algorithm>
#include <set>

namespace parley::core {

namespace {

std::vector<subjects::reactor_key> continuing_users(const wire::imported_message& x) {
  std::vector<subjects::reactor_key> result;
  result.reserve(x.seqs());
  for (auto& one : x.reactions)
    result.emplace_back(x.continues, person_of(one.user).first);
  for (auto& one : x.ballots)
    result.emplace_back(x.continues, person_of(one.user).first);
  return result;
}

} // namespace

person person_of(std::string_view given) {
  auto name = *normalize_name(given);
  return {user_of(name), name};
}

origin author_of(const person& x, bool is_closed) {
  return {.user = x.first, .name = is_closed ? std::string{deleted_name} : x.second};
}

void imported_responses::put(seq_t seq, const wire::imported_message& x, subject& of) {
  reactors by_user;
  store(seq, x, of, by_user);
  for (auto& [user, reacted] : by_user)
    log_.rows().put(keys::reacted(room_.id, seq, user), record::encode(reacted));
}

bool imported_responses::know_continued(const wire::imported_message& x) {
  return known_.know(continuing_users(x));
}

imported_responses::reactors
imported_responses::known_reactors(const wire::imported_message& x) const {
  reactors result;
  for (auto& who : continuing_users(x))
    result[who.second] = known_.find(who)->now;
  return result;
}

/// The message is a tombstone if its sender's account was closed.
complaint imported_responses::check_continued(const wire::imported_message& x) const {
  auto of = known_.find(x.continues);
  if (of == nullptr || of->is > subject::message)
    return {ec::unknown_message, "'continues' must be the seq of an earlier message"};
  if (of->is == subject::nothing)
    return ec::none;
  if (auto why = why_wrong_ballots(x.ballots, of->poll.options, of->poll.votes); !why.empty())
    return {ec::malformed, why};
  auto by_user = known_reactors(x);
  for (auto& one : x.ballots)
    if (!by_user[person_of(one.user).first].chosen.empty())
      return {ec::malformed, "a user has two ballots in one poll"};
  std::set<std::string_view> kinds;
  for (auto& counted : of->now.reactions)
    kinds.insert(counted.what);
  for (auto& one : x.reactions) {
    auto& own = by_user[person_of(one.user).first].with;
    if (std::ranges::count(own, one.reaction) != 0)
      return {ec::malformed, "a user has the same reaction twice on one message"};
    own.emplace_back(one.reaction);
    kinds.insert(one.reaction);
    if (own.size() > limits::reactions_per_member)
      return over(limits::reactions_per_member, "reactions of a user on one message");
  }
  if (kinds.size() > limits::reactions_per_message)
    return over(limits::reactions_per_message, "different reactions on one message");
  return ec::none;
}

void imported_responses::put_continued(const wire::imported_message& x) {
  auto by_user = known_reactors(x);
  auto& of = *known_.find(x.continues);
  of.now.tally.counts.resize(of.poll.options); // A tally without votes is not stored.
  store(x.continues, x, of, by_user);
  for (auto& [user, reacted] : by_user) {
    known_.find({x.continues, user})->now = std::move(reacted);
    known_.write({x.continues, user});
  }
  known_.write(x.continues);
  log_.flush();
}

void imported_responses::store(seq_t seq, const wire::imported_message& x, subject& of,
                               reactors& by_user) {
  auto author = [this](std::string_view name) {
    auto user = person_of(name);
    return author_of(user, checks_.of(user.first).closed);
  };
  auto is_gone = [this, &of](const origin& from) {
    return of.is != subject::message || checks_.of(from.user).closed;
  };
  auto where = of.apart ? shown_in::thread : shown_in::timeline;
  for (auto& all = of.now.reactions; auto& one : x.reactions) {
    auto from = author(one.user);
    if (is_gone(from)) {
      log_.store(from, 0, wire::tombstone{}, x.time, where);
      continue;
    }
    auto counted = std::ranges::find(all, one.reaction, &record::revised::reaction::what);
    if (counted == all.end())
      counted = all.insert(counted, {std::string{one.reaction}});
    wire::revision what{seq, wire::revision_kind::react, {}, one.reaction, ++counted->count};
    auto stored = log_.store(from, 0, std::move(what), x.time, where).seq;
    counted->add_record(stored);
    by_user[from.user].with.emplace_back(one.reaction);
    by_user[from.user].records.push_back(stored);
  }
  for (auto& one : x.ballots)
    if (auto from = author(one.user); is_gone(from))
      log_.store(from, 0, wire::tombstone{}, x.time, shown_in::nowhere);
    else
      import_vote(room_, log_, from, seq, one.options, of.now.tally, by_user[from.user]);
}

} // namespace parley::core
