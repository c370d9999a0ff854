#pragma once

#include "actors/core/inbox/inbox_io.hpp"
#include "actors/core/inbox/people/user_contacts.hpp"
#include "actors/core/writer/writer_jobs.hpp"

#include <vector>

namespace parley::core {

/// Notes a conversation that may have the name or the words of the user, and is not in the list:
/// it dropped out, the user only asked, was invited, kept out or banned, or is about to send a file
/// there. Nothing is noted once the account is closed, so its deletion finds all notes on the disk.
void note_unlisted(inbox_state& state, conversation_id id, effect& change);

/// Returns the steps that order a wipe (core/room/jobs/wipes.hpp) in all conversations of the user,
/// listed and unlisted. Then the cursor's `done` is the number of those conversations.
std::vector<job_step> order_wipes(user_id user, const record::wipe& what);

/// The inbox's part when an operator erases all of a user, or a file
/// (core/keeper/shard/erase_commands.hpp), and when a room's title is erased.
class erasing {
public:
  erasing(inbox_state& state, inbox_io& io, writer_jobs& jobs, user_contacts& contacts)
      : state_(state), io_(io), jobs_(jobs), contacts_(contacts) {}

  void execute(const command& order, const erase_user& x);

  /// The user has a file that is banned, or a title in the list.
  void on(const wipe_order& x);

private:
  job job_for(uint64_t number, const record::wipe& what) const;
  void wipe_greetings(record::wipe what);
  void erase_title(const wipe_order& x);

  inbox_state& state_;
  inbox_io& io_;
  writer_jobs& jobs_;
  user_contacts& contacts_;
};

} // namespace parley::core
