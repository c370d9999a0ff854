#include "actors/core/room/timeline/exactly_once.hpp"
#include "actors/core/access/forbidden.hpp"
#include "schema/limits/messages.hpp"

#include <algorithm>

namespace parley::core {

exactly_once::exactly_once(room_state& room, room_log& log, lookups& reads)
    : room_(room), log_(log), reads_(reads), named_(room, log, reads) {
  // nop
}

bool exactly_once::know(const origin& from, uint64_t counter) {
  if (from.quiet)
    return named_.know(from.user, counter);
  sender_key who{from.user, from.device};
  if (senders_.contains(who))
    return true;
  if (!room_.has_row() || room_.is_live()) {
    senders_[who].last_used = room_.now.steady; // Nothing of them is stored.
    return true;
  }
  if (!asked_) {
    asked_ = who;
    reads_.load({{keys::client_ids(room_.id, from.user, from.device)}},
                [this](const rows& found) { learn(found.results[0]); });
  }
  return false;
}

void exactly_once::learn(const std::vector<row>& results) {
  std::vector<record::client_id> ring;
  for (auto& x : results)
    for (auto& result : record::decode_client_ids(x.value.bytes()))
      ring.push_back(result);
  std::sort(ring.begin(), ring.end(),
            [](const auto& a, const auto& b) { return a.index < b.index; });
  auto& known = senders_[*std::exchange(asked_, std::nullopt)];
  for (auto& result : ring)
    known.ids.add(result);
  known.last_used = room_.now.steady;
  forget_oldest(senders_, limits::client_id_devices, log_.durable());
}

client_ids::finding exactly_once::check(const origin& from, uint64_t counter, uint64_t previous,
                                        uint64_t digest) {
  if (from.quiet)
    return named_.check(from.user, counter, digest);
  auto& known = senders_[{from.user, from.device}];
  known.last_used = room_.now.steady;
  return known.ids.check(counter, previous, digest);
}

bool exactly_once::is_new(const waiting_request& x, uint64_t counter, uint64_t previous,
                          uint64_t digest) {
  if (!room_.conversation) {
    log_.refuse(x, ec::unknown_conversation);
    return false;
  }
  return has_no_result(x, counter, previous, digest);
}

bool exactly_once::has_no_result(const waiting_request& x, uint64_t counter, uint64_t previous,
                                 uint64_t digest) {
  auto [verdict, found] = check(*x.from, counter, previous, digest);
  switch (verdict) {
    case client_ids::verdict::fresh:
      return true;
    case client_ids::verdict::duplicate:
      if (found.refused == ec::forbidden) // Only the code is stored.
        log_.refuse(
          x, forbidden("this repeats a request that was forbidden",
                       "send it with a new counter or Idempotency-Key to have it checked again"));
      else if (found.refused != ec::none)
        log_.refuse(x, found.refused);
      else
        log_.answer(x, wire::sent{room_.id, found.seq, found.time, true, 0, found.rewritten});
      room_.out->count(counted::repeated);
      room_.trace(passed::repeated, *x.from, found.seq, room_.now.wall);
      return false;
    case client_ids::verdict::conflict:
      log_.refuse(x, ec::conflict);
      return false;
    case client_ids::verdict::too_old:
      log_.refuse(x, ec::client_id_too_old);
      return false;
    case client_ids::verdict::out_of_order:
      log_.refuse(x, ec::out_of_order);
      return false;
  }
  return false;
}

bool exactly_once::has_digest(user_id user, uint64_t name, uint64_t digest) {
  auto [verdict, found] = named_.check(user, name, digest);
  return verdict == client_ids::verdict::duplicate && found.digest == digest;
}

void exactly_once::store(const waiting_request& x, uint64_t counter, uint64_t digest,
                         decltype(wire::message::body) body, bool seen, bool rewritten,
                         shown_in where) {
  auto& now = room_.now;
  auto change = std::get_if<wire::revision>(&body);
  auto content = change != nullptr ? &change->content : std::get_if<wire::content>(&body);
  auto expires = content != nullptr ? content->expires() : 0;
  auto& stored = log_.store(*x.from, counter, std::move(body), 0, where);
  auto seq = stored.seq;
  if (x.read_at.count() != 0)
    room_.trace(passed::received, *x.from, seq, now.wall - (now.steady - x.read_at).count());
  room_.trace(passed::numbered, *x.from, seq, now.wall);
  if (!seen)
    seq = 0;
  remember(*x.from, {0, counter, seq, stored.ordinal, room_.last_time, digest, ec::none, rewritten,
                     where != shown_in::timeline});
  log_.answer(x, wire::sent{room_.id, seq, room_.last_time, false, expires, rewritten});
}

void exactly_once::refuse(const waiting_request& x, uint64_t counter, uint64_t digest,
                          const complaint& why) {
  auto code = why.code;
  auto known =
    room_.members.find(x.from->user) != nullptr || x.from->is_service() || code == ec::refused;
  if (known && !room_.is_live() && !retry_after(code))
    remember(*x.from, {0, counter, 0, 0, room_.now.wall, digest, code});
  log_.refuse(x, why);
}

void exactly_once::remember(const origin& from, record::client_id result) {
  if (from.quiet)
    return named_.add(from, result);
  auto& known = senders_[{from.user, from.device}];
  result.index = known.ids.next_index();
  known.ids.add(result);
  auto& pending = log_.building();
  known.last_append = pending.number;
  pending.results[{from.user, from.device}].push_back(result);
  pending.bytes_to_come += weight_of_row(0);
}

void exactly_once::remember_live(const origin& from, uint64_t counter, uint64_t digest) {
  if (from.quiet)
    return named_.add_live(from.user, {0, counter, 0, 0, room_.last_time, digest});
  auto& ids = senders_[{from.user, from.device}].ids;
  ids.add({ids.next_index(), counter, 0, 0, room_.last_time, digest});
  forget_oldest(senders_, limits::client_id_devices, log_.durable());
}

void exactly_once::forget_digests(const std::vector<seq_t>& messages, std::span<row> results) {
  auto forget = [&messages](record::client_id& x) {
    auto gone = std::count(messages.begin(), messages.end(), x.seq) != 0;
    if (gone)
      x.digest = 0;
    return gone;
  };
  for (auto& row : results) {
    auto found = record::decode_client_ids(row.value.bytes());
    if (std::count_if(found.begin(), found.end(), forget) == 0)
      continue;
    row.value = record::encode(found);
    log_.put_again(row.key, row.value);
  }
  for (auto& [who, x] : senders_)
    x.ids.for_each(forget);
  named_.for_each(forget);
}

seq_t exactly_once::find(device_id device, uint64_t counter) const {
  for (auto& [who, x] : senders_)
    if (who.second == device)
      if (auto result = x.ids.find(counter))
        return result->seq;
  return named_.find(counter);
}

} // namespace parley::core
