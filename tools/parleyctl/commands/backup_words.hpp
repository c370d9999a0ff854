#pragma once

#include "persistence/objects/object_store.hpp"
#include "schema/ids.hpp"
#include "schema/incarnation.hpp"
#include "schema/limits/disk.hpp"

#include <string>

namespace parley::ctl {

/// The arguments of the `backup` commands.
struct backup_words {
  std::string directory; ///< Or a target in S3.
  std::string to;
  std::string data_key;
  uint64_t number = 0; ///< 0: the last one.
  uint64_t rate = limits::backup_rate >> 20;
  uint32_t keep = 0;
  bool alone = false;
  bool allow_missing_files = false;
  bool yes = false;
  restore_as choice = restore_as::undecided;

  // Only cluster backups have these.
  bool cluster = false;
  bool off = false;
  bool continuous = false;
  bool revoke = false;
  bool accept = false;
  bool repeat_erasures = false;
  uint64_t every = 0;   ///< Seconds.
  uint16_t omitted = 0; ///< As in change_operations.
  time_us before = 0;
  time_us moment = 0;
  std::string backup_key;
  std::string scratch;
  s3_options s3;
};

} // namespace parley::ctl
