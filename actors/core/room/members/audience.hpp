#pragma once

#include "actors/core/mail/actions.hpp"

#include <functional>
#include <vector>

namespace parley::core {

/// The members of a conversation who are online: they are told what happens in it. Members who
/// rest do not subscribe, so they are told as well, and their shards drop it if they are offline.
class audience {
public:
  void add(user_id user);

  /// False if the user was not in it.
  bool remove(user_id user);

  void add_resting(user_id user);
  void remove_resting(user_id user);

  /// To be called after new messages were told, which end all rests.
  void end_rests(std::chrono::microseconds now) {
    if (!resting_.empty())
      expire_resting(now);
  }

  bool has(user_id user) const;

  size_t size() const noexcept {
    return users_.size();
  }

  auto begin() const noexcept {
    return users_.begin();
  }

  auto end() const noexcept {
    return users_.end();
  }

  void tell(conversation_id of, const parley::tell::news& what, actions& out) const;

  /// Tells those for whom `is_told` holds.
  void tell_some(conversation_id of, const show& what, std::vector<parley::tell>& out,
                 const std::function<bool(user_id)>& is_told) const;

private:
  struct resting_member {
    user_id user;
    std::chrono::microseconds until = never;
  };

  void expire_resting(std::chrono::microseconds now);

  std::vector<resting_member> resting_;
  std::vector<user_id> users_; ///< Sorted, so that those of a shard stand together.
};

} // namespace parley::core
