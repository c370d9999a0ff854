#pragma once

#include "actors/core/inbox/inbox_io.hpp"

#include <functional>
#include <vector>

namespace parley::core {

/// Outbox rows that order a wipe in these conversations (core/room/wipes.hpp). They are put into
/// `change`; what is given tells the relay of them, once that is durable.
std::function<void()> order_wipes(inbox_state& state, const record::wipe& what,
                                  const std::vector<conversation_id>& in, effect& change);

/// Likewise, rows that take the user out of the lists of all who know them, for good.
std::function<void()> order_farewells(inbox_state& state, const std::vector<user_id>& to,
                                      effect& change);

/// An operator erases all of a user, or a file. Each step is an outbox row, so a new leader goes
/// on with it:
///
///   erase_file --> inbox of nobody --wipe_order--> each keeper's inbox --wipe_order--> rooms
///                  bans it in its shard                                     ^
///   erase_user --> the user's inbox ----------------------------------------+
class erasing {
public:
  erasing(inbox_state& state, inbox_io& io);

  void execute(uint64_t ticket, const erase_user& x);

  // Of the inbox of nobody.
  void execute(uint64_t ticket, const erase_file& x);
  void execute(uint64_t ticket, const count_erasures& x);

  /// The user has a file that is banned.
  void on(const wipe_order& x);

private:
  void order_keepers(uint64_t ticket, const record::wipe& what, const std::vector<row>& keepers);

  inbox_state& state_;
  inbox_io& io_;
};

} // namespace parley::core
