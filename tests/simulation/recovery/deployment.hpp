#pragma once

#include "persistence/backup/change_backlog.hpp"
#include "persistence/backup/cluster/fence_check.hpp"
#include "persistence/backup/cluster/shard_layout.hpp"
#include "persistence/backup/cluster/shipper.hpp"
#include "persistence/memory_store.hpp"
#include "tests/simulation/recovery/simulated_bucket.hpp"

namespace parley::simulation {

class recovery_world;

/// The numbers of the messages in a store, which rise in the order of their writing.
using message_list = std::vector<uint64_t>;

message_list messages_in(const row_view& rows);

/// One incarnation: its disk, and what its clients and operators were told. While it runs it takes
/// messages, ships them, makes and prunes backups, and checks its fence, each on a fiber. One store
/// stands for all nodes; a cluster differs by having terms.
class deployment {
public:
  deployment(recovery_world& world, standing self, std::unique_ptr<memory_store> rows,
             shared_keys keys, bool has_terms);

  void start();
  void kill();

  /// Another node leads shard 0 from now on. It has the same backlog.
  void elect();

  bool is_running() const noexcept {
    return process_ && process_->is_running;
  }

  bool is_serving() const noexcept {
    return is_running() && !is_taking_over();
  }

  void cut_off(bool yes);

  standing self;
  std::unique_ptr<memory_store> rows;
  shared_keys keys;
  const bool has_terms;
  std::optional<restore_note> note;

  message_list messages;                ///< Restored, and then acknowledged.
  size_t restored = 0;                  ///< Of these.
  std::vector<time_us> acknowledged_at; ///< Of the others.
  size_t shipped = 0;                   ///< So many were restored, or reported as shipped.
  time_us last_backup = 0;
  fibers::duration started_at{};
  time_us ended_at = 0;

private:
  /// What a node loses when it ends.
  struct memory;
  using memory_ptr = std::shared_ptr<memory>;

  bool is_taking_over() const noexcept {
    return self.self.id != incarnation::original && self.took_over == 0;
  }

  void take_messages(memory& own);
  void check_fences(memory& own);
  void count_beats(memory& own);
  void ship(memory& own, uint64_t term);
  void follow_schedule(memory& own);
  status back_up(memory& own, bool is_extra);
  const restore_note* own_note() const;

  recovery_world& world_;
  process_ptr process_;
  memory_ptr memory_;
  uint64_t term_ = 0;
  unsigned starts_ = 0;
  time_us last_regular_backup_ = 0;
};

} // namespace parley::simulation
