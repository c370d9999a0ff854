#include "actors/core/session/key_ring.hpp"

#include "schema/limits/logins.hpp"

#include <algorithm>
#include <utility>

namespace parley {

jwt_verdict key_ring::check(std::string_view token, std::string_view bearer, time_us now) {
  std::unique_lock lock{mutex_};
  auto keys = keys_;
  lock.unlock();
  if (!keys)
    return {ec::retry, {}, "the node has not got the issuer's keys"};
  auto verdict = check_jwt(token, rules_, *keys, bearer, now);
  if (verdict.missing_key.empty())
    return verdict;
  auto id = std::hash<std::string>{}(verdict.missing_key);
  lock.lock();
  if (wanted_.size() < limits::jwt_keys)
    wanted_.insert(id);
  if (absent_.contains(id) && keys == keys_)
    return verdict;
  return {ec::retry, {}, "the node is loading the issuer's keys, for it lacks the token's (kid)"};
}

void key_ring::order_load() {
  std::lock_guard guard{mutex_};
  is_ordered_ = true;
}

bool key_ring::is_due(time now) {
  if (is_ordered_ || how_ == renewal::on_order)
    return is_ordered_;
  if (now - begun_at_ >= (has_failed_ ? time{limits::jwks_pause} : time{limits::jwks_every}))
    return true;
  if (wanted_.empty() || (demanded_at_ && now - *demanded_at_ < limits::jwks_pause))
    return false;
  demanded_at_ = now;
  return true;
}

bool key_ring::begin_load(time now) {
  std::lock_guard guard{mutex_};
  if (how_ == renewal::automatic && now - loaded_at_ > limits::jwks_hold_for)
    keys_ = nullptr;
  if (is_loading_ || !is_due(now))
    return false;
  is_news_ = std::exchange(is_ordered_, false) || has_failed_;
  is_loading_ = true;
  begun_at_ = now;
  sought_ = std::exchange(wanted_, {});
  return true;
}

bool key_ring::end_load(std::optional<jwt_keys> loaded) {
  std::lock_guard guard{mutex_};
  is_loading_ = false;
  has_failed_ = !loaded;
  if (has_failed_)
    return true;
  auto is_same = keys_ && std::ranges::equal(*keys_, *loaded, {}, &jwt_key::id, &jwt_key::id);
  keys_ = std::make_shared<const jwt_keys>(*std::move(loaded));
  loaded_at_ = begun_at_;
  absent_ = std::move(sought_);
  return is_news_ || !is_same;
}

} // namespace parley
