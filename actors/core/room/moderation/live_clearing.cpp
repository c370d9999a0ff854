#include "actors/core/room/moderation/live_clearing.hpp"

#include "actors/core/room/members/people.hpp"
#include "actors/core/room/refusals.hpp"
#include "schema/codec.hpp"

#include <algorithm>

namespace parley::core {

void live_clearing::decide(const waiting_request& x, const wire::clear_live& body) {
  people authors;
  std::string_view culprit;
  if (auto code = read_names(body.members, authors, culprit); code != ec::none)
    return log_.refuse(x, code, culprit);
  auto others = authors;
  std::erase_if(others, [&x](const person& y) { return y.first == x.from->user; });
  auto needed = others.empty() ? permission::recall_own : permission::recall_others;
  if (auto wrong = room_.allows(*x.from, needed); wrong != ec::none)
    return log_.refuse(x, wrong);
  if (!room_.is_live())
    return log_.refuse(x, forbidden("this room stores its messages", "recall them instead"));
  for (auto& [user, name] : others)
    if (!room_.outranks(*x.from, user))
      return log_.refuse(x, refusals::not_outranked(name));
  for (auto& [user, name] : authors)
    clear(user, body.time, body.time != 0 ? body.time : wire::for_ever);
  std::erase_if(others, [this](const person& y) { return room_.members.find(y.first) == nullptr; });
  if (!others.empty())
    trail_.add(*x.from, {wire::event_kind::recalled, names_of(others)});
  log_.answer(x, wire::done{});
}

void live_clearing::follow(const record::wipe& x) {
  if (room_.is_live() && x.file.empty())
    for (auto user : x.users)
      clear(user, x.since, x.until);
}

void live_clearing::clear(user_id author, time_us since, time_us until) {
  until = std::min(until, std::max(room_.last_time, room_.now.wall));
  online_.tell_some(room_.id,
                    {wire::encode_answer(0, wire::live_cleared{room_.id, author, since, until})},
                    log_.building().shows, [](user_id) { return true; });
}

} // namespace parley::core
