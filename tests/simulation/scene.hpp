#pragma once

#include "actors/core/files/file_replicator.hpp"
#include "actors/core/room/room_rules.hpp"
#include "persistence/store.hpp"
#include "schema/command.hpp"
#include "schema/keys.hpp"

#include <chrono>
#include <filesystem>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace parley::simulation {

/// One node or a cluster, as its operator has it.
class scene {
public:
  using addressee = std::variant<user_id, conversation_id>;
  using order_body = command_body;
  using on_outcome = std::function<void(const outcome&)>;
  using on_disk = std::function<void(const store&)>;

  /// A node that has cut its logs.
  struct purging_node {
    const store& disk;
    core::file_replicator& files;
    const std::filesystem::path& directory; ///< Of the files.
  };

  /// False: the node is not done, and calls again.
  using on_purge = std::function<bool(const purging_node&)>;

  virtual ~scene() = default;

  /// From 0 to one less than `sides`.
  virtual uint32_t roll(size_t sides) = 0;
  virtual std::chrono::microseconds time() const = 0;
  virtual time_us wall() const = 0;
  virtual std::vector<shard_id> all_shards() const = 0;

  /// The outcome may never come.
  virtual void order(addressee to, order_body what, on_outcome then) = 0;

  /// Of the nodes that are up.
  virtual void look_at_disks(const on_disk& look) = 0;

  /// Each node calls `finish` before it says `erased`; one that is away, after its return.
  virtual void purge(on_purge finish) = 0;

  /// Restarts all nodes with these rules. Things break for one retention sweep, and for two more
  /// nothing does. Then all disks are compacted.
  virtual void sweep_with(const room_rules& rules) = 0;
};

/// How many things each promise was about: a promise about none proves nothing.
using tally = std::map<std::string, uint64_t>;

/// At which an operator repeats what was not answered.
class pace {
public:
  /// Says so once each time.
  bool is_due(std::chrono::microseconds now) {
    if (now < next_)
      return false;
    next_ = now + std::chrono::milliseconds{700};
    return true;
  }

private:
  std::chrono::microseconds next_{};
};

/// `kind` as in docs/internals/disk.md.
inline key_range rows_of_kind(shard_id shard, char kind) {
  return keys::with_prefix(key{}.byte(shard.value).byte(kind));
}

/// Whether the bytes of a frame, a row or a log entry have this text, and not only a longer one.
inline bool has_text(std::string_view bytes, const std::string& text) {
  return bytes.find(text + '\0') != std::string_view::npos;
}

} // namespace parley::simulation
