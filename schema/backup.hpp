#pragma once

#include "schema/file_ref.hpp"
#include "schema/frame.hpp"
#include "schema/ids.hpp"
#include "schema/incarnation.hpp"
#include "schema/option_value.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

// backup.capnp as plain values.

namespace parley {

/// One shard in a cluster backup.
struct shard_backup {
  std::string index{};   ///< The name of its shard_index.
  uint64_t bytes = 0;    ///< Compressed rows, and files.
  uint64_t uploaded = 0; ///< The bytes that the target did not have.
  uint64_t files = 0;
  uint64_t missing_files = 0;
  uint64_t position = 0; ///< The index of the last entry of Raft in its rows; 0: it is not known.
};

struct backup_manifest {
  uint16_t format = 0;
  time_us time = 0;
  std::string deployment{};
  std::string service_token{};
  std::vector<shard_backup> shards{};
  parley::incarnation incarnation{}; ///< The one that made it, without its secret for tokens.
  time_us until = 0;                 ///< No row has a later time. Release 0.3.0 left it at 0.
  uint64_t after = 0; ///< The beat of a shipment whose changes are all in it; 0: there was none.
  uint64_t beat = 0;  ///< No change in it has a higher beat.
  bool extra = false; ///< It was made only so that shipping could resume.
  option_values options{}; ///< Those of the node that wrote it.

  backup_author author() const noexcept {
    return {incarnation.id, incarnation.copy, time};
  }

  /// Adds up one number of all shards.
  uint64_t total(uint64_t shard_backup::* number) const noexcept {
    uint64_t sum = 0;
    for (auto& x : shards)
      sum += x.*number;
    return sum;
  }
};

struct shard_index {
  std::vector<std::string> pieces{};
  std::vector<file_ref> files{};
  std::vector<std::string> deltas{}; ///< Pieces that replace or delete rows of `pieces`.
};

struct backup_piece {
  std::vector<frame> entries{}; ///< For decode_effects().
};

/// All that was acknowledged before `time` has a lower beat than this.
struct beat_moment {
  uint64_t beat = 0;
  time_us time = 0;
};

struct shipped_file {
  file_ref file{};
  std::string name{}; ///< The names of its parts begin with this.
};

/// The changes of all shards since the shipment before, or one node's share of them.
struct shipment {
  uint64_t chain = 0; ///< The beat of the first shipment since which no change is missing.
  std::vector<uint64_t> positions{};  ///< The last change of each shard.
  std::vector<beat_moment> moments{}; ///< The beats that it completes; the last one is its own.
  std::vector<std::string> pieces{};  ///< In the order in which they are applied.
  std::vector<shipped_file> files{};

  // As in a manifest.
  uint16_t format = 0;
  std::string service_token{};
  time_us until = 0;
  option_values options{};
};

/// Says how far continuous backup has come.
struct shipping_state {
  uint64_t beat = 0;                 ///< That of the last shipment in the target; 0: none is known.
  std::vector<uint64_t> positions{}; ///< Those of that shipment.
  time_us shipped = 0;               ///< The newest moment that can be restored; 0: none is known.
  uint64_t lag_ms = 0;               ///< The time since the target last had all changes.
  std::string failure{};             ///< Why nothing newer can be restored.
};

frame encode(const shipment& x);
frame encode(const backup_manifest& x);
frame encode(const shard_index& x);
frame encode(const backup_piece& x);

std::optional<shipment> decode_shipment(std::string_view bytes);
std::optional<backup_manifest> decode_manifest(std::string_view bytes);
std::optional<shard_index> decode_shard_index(std::string_view bytes);
std::optional<backup_piece> decode_piece(std::string_view bytes);

} // namespace parley
