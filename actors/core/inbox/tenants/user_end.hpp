#pragma once

#include "actors/core/inbox/inbox_io.hpp"
#include "actors/core/inbox/inbox_state.hpp"
#include "actors/core/inbox/push/pushes.hpp"

#include <vector>

namespace parley::core {

/// Deletes an account with its tenant, after all of the tenant's conversations, so that its id can
/// be used again. Only the receipt of an erasure is left. The order comes again until the last step
/// is durable. Meanwhile the inbox does nothing else.
class user_end {
public:
  user_end(inbox_state& state, inbox_io& io, pushes& push) : state_(state), io_(io), pushes_(push) {
    // nop
  }

  void begin(const tenant_news& order);

  bool has_begun() const noexcept {
    return begun_;
  }

  /// Returns true once all is deleted. The inbox's state is then out of date.
  bool is_done() const noexcept {
    return done_;
  }

private:
  void erase_rows(const outbox_confirmed& confirms, const std::vector<key_range>& ranges);
  void erase_account(const outbox_confirmed& confirms);

  inbox_state& state_;
  inbox_io& io_;
  pushes& pushes_;
  bool begun_ = false;
  bool done_ = false;
};

} // namespace parley::core
