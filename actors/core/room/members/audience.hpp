#pragma once

#include "actors/core/mail/actions.hpp"

#include <functional>
#include <variant>
#include <vector>

namespace parley::core {

/// The members of a conversation who are online: they are told what happens in it.
class audience {
public:
  void add(user_id user);

  /// False if the user was not in it.
  bool remove(user_id user);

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

  void tell(conversation_id of, const std::variant<new_messages, show>& what, actions& out) const;

  /// Tells those for whom `is_told` holds.
  void tell_some(conversation_id of, const show& what, std::vector<parley::tell>& out,
                 const std::function<bool(user_id)>& is_told) const;

private:
  std::vector<user_id> users_; ///< Sorted, so that those of a shard stand together.
};

} // namespace parley::core
