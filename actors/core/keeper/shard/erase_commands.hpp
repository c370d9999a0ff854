#pragma once

#include "actors/core/writer/writer_io.hpp"

namespace parley::core {

/// A shard's part when an operator erases all of a user, or a file. Each order is an outbox row, so
/// a new leader goes on with it:
///
///   erase_file --> shard's keeper --wipe_order--> the inbox of each user who has it --> rooms
///                  bans it                                                               ^
///   erase_unlisted --> shard's keeper, from the shard's outbox --------------------------+
///   then erase_user --> the user's inbox ------------------------------------------------+
class erase_commands {
public:
  erase_commands(writer_state& state, writer_io& io) : state_(state), io_(io) {}

  void execute(uint64_t ticket, const erase_unlisted& x);
  void execute(const command& order, const erase_file& x);
  void execute(uint64_t ticket, const count_erasures& x);
  void execute(uint64_t ticket, const repeat_wipe& x);

private:
  void order_keepers(uint64_t ticket, const record::wipe& what, key_range keepers);
  void report(uint64_t ticket, std::string_view what, size_t count);

  writer_state& state_;
  writer_io& io_;
};

} // namespace parley::core
