#pragma once

#include "actors/core/mail/mail.hpp"

#include <optional>
#include <set>
#include <string>

namespace parley::core {

/// The names and titles that some wipes have taken, and rows without them.
class erased_words {
public:
  void add(const wipe_order& x);

  /// Takes back one add() of the same order.
  void remove(const wipe_order& x);

  // What is to become of the row: nothing if it stays, no bytes if it goes.
  std::optional<frame> of_notice(const row& x) const;
  std::optional<frame> of_event(const row& x) const;

private:
  bool has_name(std::string_view x) const;

  std::multiset<user_id> users_;
  std::multiset<conversation_id> titles_;
  std::multiset<conversation_id>
    senders_; ///< Rooms that are deleted, and know no senders any more.
};

} // namespace parley::core
