#include "actors/core/room/additions/addition_rates.hpp"

#include "schema/limits/additions.hpp"

namespace parley::core {

bool addition_rates::admits(const waiting_request& x) {
  return take(x, x.from->user,
              per_second(x.from->is_trusted() ? limits::backend_additions_per_second
                                              : limits::additions_per_second));
}

bool addition_rates::admits_signal(const waiting_request& x) {
  return take(x, x.from->user, per_second(limits::signals_per_second, 2))
         && take(x, {}, per_second(limits::room_signals_per_second, 2));
}

bool addition_rates::take(const waiting_request& x, user_id by, const rate& of) {
  auto now = room_.now.steady;
  if (used_.size() > sweep_at_) {
    std::erase_if(used_, [now](const auto& y) { return y.second.forgotten_at() <= now; });
    sweep_at_ = 2 * used_.size();
  }
  if (used_[{by, x.what.body.index()}].take(of, now))
    return true;
  log_.postpone(x, of.every.count(),
                "a conversation takes " + std::to_string(std::chrono::seconds{1} / of.every)
                  + " such requests a second" + (by ? " from each user" : ""));
  return false;
}

} // namespace parley::core
