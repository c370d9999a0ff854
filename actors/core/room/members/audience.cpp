#include "actors/core/room/members/audience.hpp"

#include "schema/limits/delivery.hpp"

#include <algorithm>

namespace parley::core {

void audience::add(user_id user) {
  auto at = std::lower_bound(users_.begin(), users_.end(), user);
  if (at == users_.end() || *at != user)
    users_.insert(at, user);
}

bool audience::remove(user_id user) {
  auto at = std::lower_bound(users_.begin(), users_.end(), user);
  if (at == users_.end() || *at != user)
    return false;
  users_.erase(at);
  return true;
}

void audience::add_resting(user_id user) {
  remove_resting(user);
  resting_.push_back({user});
}

void audience::remove_resting(user_id user) {
  std::erase_if(resting_, [user](auto& x) { return x.user == user; });
}

void audience::expire_resting(std::chrono::microseconds now) {
  for (auto& x : resting_)
    x.until = std::min(x.until, now + limits::subscribe_within);
  std::erase_if(resting_, [now](auto& x) { return x.until < now; });
}

bool audience::has(user_id user) const {
  return std::binary_search(users_.begin(), users_.end(), user);
}

void audience::tell(conversation_id of, const parley::tell::news& what, actions& out) const {
  if (out.tells.empty())
    out.tells.reserve(std::min(users_.size(), shard_count));
  for (auto at = users_.begin(); at != users_.end();) {
    auto shard = shard_of(*at);
    auto end = std::find_if(at, users_.end(), [shard](user_id x) { return shard_of(x) != shard; });
    out.tells.push_back({of, {at, end}, what});
    at = end;
  }
  for (auto& x : resting_)
    if (!has(x.user))
      out.tells.push_back({of, {x.user}, what});
}

void audience::tell_some(conversation_id of, const show& what, std::vector<parley::tell>& out,
                         const std::function<bool(user_id)>& is_told) const {
  auto first = out.size();
  for (auto user : users_) {
    if (!is_told(user))
      continue;
    if (out.size() == first || shard_of(out.back().to.front()) != shard_of(user))
      out.push_back({of, {}, what});
    out.back().to.push_back(user);
  }
  for (auto& x : resting_)
    if (!has(x.user) && is_told(x.user))
      out.push_back({of, {x.user}, what});
}

} // namespace parley::core
