#include "actors/core/room/moderation/room_pace.hpp"
#include "schema/limits/rich.hpp"

namespace parley::core {

const record::member* room_pace::bound_member(const origin& who) const {
  if (room_.is_moderated_by(who))
    return nullptr;
  if (room_.is_watcher(who))
    return room_.allows(who, permission::skip_pace) == ec::none ? nullptr
                                                                : room_.members.find(who.user);
  auto member = room_.members.current(who.user);
  return member != nullptr && (room_.standing_of(*member).can & set_of(permission::skip_pace)) == 0
           ? member
           : nullptr;
}

bool room_pace::lets_write(const waiting_request& x) {
  auto member = bound_member(*x.from);
  if (member == nullptr || member->vouched || room_.conversation->newcomers == 0)
    return true;
  std::chrono::microseconds wait = std::chrono::seconds{room_.conversation->newcomers};
  auto left = member->since + wait.count() - room_.now.trusted();
  if (left > 0)
    log_.postpone(x, left, "new members must wait before they can write here");
  return left <= 0;
}

bool room_pace::takes_turn(const waiting_request& x) {
  std::chrono::seconds every{room_.conversation->slow};
  if (every.count() == 0 || bound_member(*x.from) == nullptr)
    return true;
  auto now = room_.now.steady;
  auto [last, fresh] = sent_at_.try_emplace(x.from->user, now);
  if (auto left = last->second + every - now; !fresh && left.count() > 0) {
    log_.postpone(x, left.count(), "this room is in slow mode");
    return false;
  }
  last->second = now;
  needed_until_ = std::max(needed_until_, now + every);
  return true;
}

/// The copies of a broadcast would use up the quota for as long as they are delivered.
bool room_pace::is_within_quota(const waiting_request& x) {
  if (x.confirms.version != 0)
    return true;
  auto wait = room_.tenant_policy.take_message(room_.now.steady).count();
  if (wait != 0)
    log_.postpone(
      x, wait,
      over_quota("max_messages_per_minute", room_.tenant_policy.quotas().messages_per_minute));
  return wait == 0;
}

bool room_pace::lets_mention_all(const waiting_request& x) {
  auto now = room_.now.steady;
  auto is_privileged = bound_member(*x.from) == nullptr;
  auto& last = is_privileged ? privileged_mention_ : any_mention_;
  auto is_early = now < last.next_at;
  if (is_early && !last.is_recalled) {
    log_.postpone(x, (last.next_at - now).count(),
                  "all members can be mentioned at most once in "
                    + std::to_string(limits::mention_all_every.count()) + " seconds");
    return false;
  }
  if (!lets_send(x))
    return false;
  any_mention_ = last = {now + limits::mention_all_every, is_early ? 0 : room_.head + 1};
  needed_until_ = std::max(needed_until_, last.next_at);
  return true;
}

void room_pace::skip(std::chrono::microseconds time) {
  for (auto& [user, at] : sent_at_)
    at -= time;
  any_mention_.next_at -= time;
  privileged_mention_.next_at -= time;
}

} // namespace parley::core
