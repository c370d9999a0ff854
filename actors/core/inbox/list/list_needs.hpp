#pragma once

#include "actors/core/inbox/inbox_state.hpp"

#include <vector>

namespace parley::core {

/// What has to be read of an indexed list before events can be handled.
class list_needs {
public:
  list_needs(const inbox_state& state, bool has_push_token)
      : state_(state), has_push_token_(has_push_token) {
    // nop
  }

  void add(const inbox_event& x);

  /// The conversation must be active, if it exists.
  void add_entry(conversation_id id);

  bool empty() const noexcept {
    return entries.empty() && lookups.empty() && !unread && !all;
  }

  std::vector<conversation_id> entries;
  std::vector<conversation_id> lookups; ///< Only their existence matters.
  bool unread = false;
  bool all = false;

private:
  void add_lookup(conversation_id id);
  void add(const origin& from, const request& x);
  void add(const check_user& x);
  void add(const command& x);

  const inbox_state& state_;
  bool has_push_token_;
};

} // namespace parley::core
