#pragma once

#include "actors/core/mail/mail.hpp"

#include <chrono>
#include <map>
#include <optional>
#include <string>

namespace parley::core {

/// The names and titles that some wipes have taken, and rows without them.
class erased_words {
public:
  using time = std::chrono::microseconds;

  /// Sets until when the words of this order are erased.
  void keep(const wipe_order& x, time until);

  /// Drops the words whose time has passed.
  void forget_expired(time now);

  /// Returns the number of names and titles. One that several orders erase counts once.
  size_t size() const noexcept {
    return users_.size() + titles_.size();
  }

  // What is to become of the row: nothing if it stays, no bytes if it goes.
  std::optional<frame> of_notice(const row& x) const;

  /// An order that forgets a user only up to some time comes from the deletion of a tenant. The
  /// user's events until then are deleted: rewriting them would bring back rows that the user's
  /// inbox is deleting meanwhile. Later events belong to a new user with the same id.
  std::optional<frame> of_event(const row& x) const;

private:
  bool has_name(std::string_view x) const;

  std::map<user_id, time> users_;
  std::map<user_id, time_us> deleted_at_; ///< Those of `users_` whose tenant was deleted.
  std::map<conversation_id, time> titles_;
  std::map<conversation_id, time> senders_; ///< Deleted rooms, which know no senders any more.
};

} // namespace parley::core
