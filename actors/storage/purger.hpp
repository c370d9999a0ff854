#pragma once

#include "actors/directory.hpp"
#include "actors/storage/erasure_rounds.hpp"
#include "persistence/store_purge.hpp"
#include "schema/admin.hpp"

#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <deque>
#include <filesystem>
#include <memory>
#include <string>
#include <vector>

namespace parley {

/// Takes what was erased off the disk of this node. Purges that wait are made together. The rows
/// are overwritten by then; Raft's logs, the store's files and the bytes of a file still have it.
///
///   ask the leaders how far they are -> cut the logs there -> delete uploads and files
///   -> purge the store
///
/// An admin query gets its outcome when the purge is over. It asks again with the same id until
/// then, and afterwards is answered at once.
///
/// Lifecycle: detached, one per node; dies before the store. It keeps nothing on disk: after a
/// restart the next question begins the purge anew.
struct purger_state {
  static constexpr const char* name = "purger";

  explicit purger_state(purger_actor::pointer self) : self(self), rounds(self) {
    // nop
  }

  void ask(const peer_message& x);
  void add(const rows& applied);
  void add(const outcome& of_file);
  void go_on();

  purger_actor::pointer self;
  directory_ptr dir;
  std::shared_ptr<const store> disk;
  std::filesystem::path data_dir;
  erasure_rounds rounds;

private:
  enum class stage : uint8_t {
    asking_leaders,
    cutting_logs,
    deleting_uploads,
    deleting_file,
    rewriting
  };

  struct purge {
    admin::ask_erasure what;
    uint64_t ticket = 0; ///< Of the last question.
    std::string result = "erased";
    bool has_banned_file = false; ///< It is still to be deleted.
    std::string text{};           ///< Why it failed, or a warning.
  };

  void take_next();
  void ask_leaders();
  void cut_logs();
  void delete_file();
  void rewrite();
  void end(const status& result);
  void answer(const purge& x) const;
  fact list_backups() const;
  void look_again();

  std::deque<purge> waiting_;
  size_t running_ = 0;    ///< So many of the first ones are at `stage_`.
  size_t files_done_ = 0; ///< So many of those have no file left to delete.
  std::deque<purge> ended_;
  stage stage_ = stage::asking_leaders;
  std::unique_ptr<store_purge> rewriting_;
  std::chrono::microseconds began_at_{};
};

/// Spawned detached by the composition root.
purger_actor::behavior_type purger(self_of<purger_actor, purger_state> self, directory_ptr dir,
                                   std::shared_ptr<const store> disk, const std::string& data_dir);

} // namespace parley
