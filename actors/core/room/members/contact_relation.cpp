#include "actors/core/room/members/contact_relation.hpp"

#include "actors/core/timeline/retention.hpp"
#include "schema/limits/safety.hpp"

#include <algorithm>
#include <chrono>

namespace parley::core {

namespace {

void settle(record::pair::side& x) {
  x = {.blocked = x.blocked, .refused = x.refused, .addressee = x.addressee};
}

bool is_request_of(const record::pair::side& x, user_id from) {
  return x.addressee && x.addressee != from;
}

/// Whether the side that asked knows of its request.
bool is_spoken(const record::pair::side& x) {
  return x.asked != 0 && !x.unspoken;
}

/// Whether the other side does.
bool is_heard(const record::pair::side& x) {
  return x.asked != 0 && !x.unheard;
}

void settle_if_old(record::pair::side& x, time_us now) {
  if (has_run_out(x, now))
    settle(x);
}

} // namespace

void contact_relation::forget_old_greetings(time_us now) {
  for (auto* x : {&now_.lower, &now_.higher})
    if (is_old_greeting(*x, now))
      settle(*x);
}

contact_relation::outcome contact_relation::change(side who, wire::contact_change what,
                                                   std::string_view greeting, time_us now) {
  using change = wire::contact_change;
  settle_if_old(now_.lower, now);
  settle_if_old(now_.higher, now);
  auto& mine = of(who);
  auto& theirs = of(other(who));
  switch (what) {
    case change::request:
      return request(who, greeting, now);
    case change::withdraw:
      if (now_.contacts)
        return {ec::no_request};
      if (!is_spoken(mine))
        return {};
      settle(mine);
      now_.since = now;
      return changed();
    case change::reject:
      if (now_.contacts)
        return {ec::no_request};
      if (!is_heard(theirs))
        return {};
      theirs.unheard = true;
      theirs.refused = now_.since = now;
      return changed();
    case change::accept:
      if (now_.contacts)
        return {};
      return is_heard(theirs) ? befriend(who, now) : outcome{ec::no_request};
    case change::remove:
      if (!now_.contacts)
        return {};
      now_.contacts = false;
      now_.since = now;
      return changed();
    case change::block:
      if (mine.blocked)
        return {};
      mine.blocked = true;
      settle(mine);
      theirs.unheard = theirs.asked != 0;
      if (!now_.contacts)
        now_.since = now;
      return changed();
    case change::unblock:
      if (!mine.blocked)
        return {};
      mine.blocked = false;
      return changed();
    case change::remark:
      break;
  }
  return {ec::unsupported};
}

contact_relation::outcome contact_relation::request(side who, std::string_view greeting,
                                                    time_us now) {
  auto& mine = of(who);
  auto& theirs = of(other(who));
  if (mine.blocked)
    return {ec::blocked};
  if (now_.contacts || is_spoken(mine))
    return {};
  auto wanted = is_spoken(theirs) || is_heard(theirs);
  mine = {now,   std::string{greeting}, false, !wanted && goes_unheard(who, now),
          false, mine.refused};
  return wanted ? befriend(who, now) : changed();
}

bool contact_relation::goes_unheard(side who, time_us now) const {
  constexpr std::chrono::microseconds pause = limits::contact_pause;
  auto refused = of(who).refused;
  return blocked_by(other(who)) || (refused != 0 && now < refused + pause.count());
}

bool contact_relation::knock(side who, std::string_view greeting, time_us now) {
  auto& mine = of(who);
  settle_if_old(mine, now);
  if (now_.contacts || mine.asked != 0 || goes_unheard(who, now))
    return false;
  mine = {now, std::string{greeting}, false, false, true, mine.refused};
  return changed().changed;
}

bool contact_relation::forget_knock(side who) {
  if (!of(who).unspoken)
    return false;
  settle(of(who));
  return changed().changed;
}

user_id contact_relation::addressee_of(user_id from) const {
  for (auto* x : {&now_.lower, &now_.higher})
    if (is_request_of(*x, from))
      return x->addressee;
  return {};
}

user_id contact_relation::forget_greeting(user_id from, time_us since) {
  for (auto* x : {&now_.lower, &now_.higher})
    if (is_request_of(*x, from) && !x->greeting.empty() && x->asked >= since) {
      settle(*x);
      changed();
      return x->addressee;
    }
  return {};
}

/// Who made them contacts has spoken last.
contact_relation::outcome contact_relation::befriend(side last, time_us now) {
  auto result = changed();
  result.befriended = true;
  for (auto from : {other(last), last})
    if (auto& x = of(from); x.asked != 0) {
      if (!x.greeting.empty() && is_spoken(x) && is_heard(x))
        result.hellos.push_back({from, std::move(x.greeting)});
      x = {};
    }
  now_.contacts = true;
  now_.since = now;
  return result;
}

contact_relation::outcome contact_relation::changed() {
  now_.version = std::max(now_.version + 1, first_version);
  return {ec::none, true};
}

record::contact contact_relation::as_seen_by(side who) const {
  using state = wire::contact_state;
  auto& mine = of(who);
  auto& theirs = of(other(who));
  record::contact result{{}, {}, now_.version, state::none, now_.since};
  result.blocked = mine.blocked;
  if (now_.contacts) {
    result.state = state::contact;
  } else if (is_spoken(mine) || is_heard(theirs)) {
    auto& asker = is_spoken(mine) ? mine : theirs;
    result.state = &asker == &mine ? state::asking : state::asked;
    result.since = asker.asked;
    result.greeting = asker.greeting;
  }
  return result;
}

} // namespace parley::core
