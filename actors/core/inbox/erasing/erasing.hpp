#pragma once

#include "actors/core/inbox/erasing/held_copies.hpp"
#include "actors/core/inbox/inbox_io.hpp"
#include "actors/core/inbox/people/user_contacts.hpp"

#include <functional>
#include <vector>

namespace parley::core {

/// The order to erase all that a user has written since then.
record::wipe all_words_of(user_id user, time_us since);

/// Numbers outbox rows of this inbox, and puts them into `change`. They stand in the user's shard,
/// under the user's id, which no conversation has. What is given tells the relay of them; call it
/// once they are durable.
std::function<void()> put_outbox(inbox_state& state, std::vector<record::outbox> rows,
                                 effect& change);

/// Notes a conversation that may have the name or the words of the user, and is not in the list:
/// it dropped out, the user only asked, was invited, kept out or banned, or is about to send a file
/// there. Nothing is noted once the account is closed, so its deletion finds all notes on the disk.
void note_unlisted(inbox_state& state, conversation_id id, effect& change);

/// Orders a wipe (core/room/wipes.hpp) in all conversations of the user, listed and unlisted. When
/// the orders are durable, `then` gets their number.
void order_wipes(inbox_state& state, inbox_io& io, const record::wipe& what,
                 std::function<void(size_t)> then);

/// An operator erases all of a user, or a file. Each step is an outbox row, so a new leader goes
/// on with it:
///
///   erase_file --> inbox of nobody --wipe_order--> each keeper's inbox --wipe_order--> rooms
///                  bans it in its shard                                     ^
///   erase_unlisted --> inbox of nobody, from its shard's outbox -------------+
///   then erase_user --> the user's inbox ------------------------------------+
class erasing {
public:
  erasing(inbox_state& state, inbox_io& io, user_contacts& contacts, held_copies& copies);

  void execute(uint64_t ticket, const erase_user& x);

  // Of the inbox of nobody.
  void execute(uint64_t ticket, const erase_unlisted& x);
  void execute(uint64_t ticket, const erase_file& x);
  void execute(uint64_t ticket, const count_erasures& x);

  /// The user has a file that is banned; or this inbox holds copies.
  void on(const wipe_order& x);

private:
  void wipe_greetings(record::wipe what);
  void order_keepers(uint64_t ticket, const record::wipe& what, key_range keepers);
  void report(uint64_t ticket, std::string_view what, size_t count);

  inbox_state& state_;
  inbox_io& io_;
  user_contacts& contacts_;
  held_copies& copies_;
};

} // namespace parley::core
