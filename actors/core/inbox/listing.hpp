#pragma once

#include "actors/core/inbox/inbox_io.hpp"

namespace parley::core {

/// All accounts and rooms, for services, and all cases, for moderators: the inbox of nobody reads
/// those of its shard, and says where the next one begins.
class listing {
public:
  listing(inbox_state& state, inbox_io& io) : state_(state), io_(io) {
    // nop
  }

  void decide(const waiting_request& x, const wire::list_accounts& body);
  void decide(const waiting_request& x, const wire::list_rooms& body);
  void decide(const waiting_request& x, const wire::list_chats& body);
  void execute(uint64_t ticket, const list_cases& x);

private:
  void list_conversations(const waiting_request& x, const wire::list_rooms& body, bool direct);

  inbox_state& state_;
  inbox_io& io_;
};

} // namespace parley::core
