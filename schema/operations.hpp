#pragma once

#include "schema/ids.hpp"

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

// The operators' settings of webhook.capnp as plain values.

namespace parley {

/// DO NOT RENUMBER: it is on disk.
enum class operator_role : uint16_t { viewer, moderator, admin };

inline constexpr std::array<std::string_view, 3> operator_role_names{"viewer", "moderator",
                                                                     "admin"};

/// A named key that opens the operators' ports of every node.
struct operator_key {
  std::string name{};
  operator_role role = operator_role::viewer;
  std::string hash{}; ///< The result of hash_token(). No node stores the key.
  time_us created = 0;
  time_us expires = 0;   ///< 0: never.
  time_us last_used = 0; ///< Its first use on the last day with one; 0: never.

  bool has_expired(time_us now) const noexcept {
    return expires != 0 && expires <= now;
  }

  friend bool operator==(const operator_key&, const operator_key&) = default;
};

/// Says where a cluster backup goes, and for a schedule how often one is made.
struct backup_plan {
  std::string target{}; ///< A directory that all nodes share, or s3://BUCKET/PREFIX.
  uint64_t every = 0;   ///< Seconds.
  uint32_t keep = 0;    ///< Backups that stay; 0: all.
  uint64_t rate = 0;    ///< Bytes that each node reads in a second; 0: any number.
  bool allow_missing_files = false;
  bool continuous = false; ///< The changes between two backups are shipped, too.

  friend bool operator==(const backup_plan&, const backup_plan&) = default;
};

/// A cluster backup that was made.
struct made_backup {
  std::string target{};
  time_us time = 0;      ///< The backup has all that was acknowledged before.
  uint64_t bytes = 0;    ///< Compressed rows, and files.
  uint64_t uploaded = 0; ///< The bytes that the target did not have.
  uint64_t files = 0;
  uint64_t missing_files = 0;
  uint64_t milliseconds = 0;
  time_us verified = 0; ///< 0: it was not restored for a trial.
  bool extra = false;   ///< As in its manifest.

  friend bool operator==(const made_backup&, const made_backup&) = default;
};

struct job_failure {
  time_us time = 0; ///< 0: the last job succeeded.
  std::string text{};

  friend bool operator==(const job_failure&, const job_failure&) = default;
};

/// How far a restored incarnation has come in replacing its parent.
struct takeover {
  bool asked = false;    ///< An operator has ordered it.
  time_us done = 0;      ///< When the older incarnations were fenced; 0: they are not.
  std::string failure{}; ///< Why the last attempt to fence them failed.

  // The restore has switched these off, and the takeover switches them on again.
  std::vector<webhook_id> paused_webhooks{};
  std::vector<std::string> paused_apps{};
  backup_plan paused_schedule{};

  /// It was ordered after the restore, whose review lacks what the original has done since.
  bool needs_review = false;

  bool is_under_way() const noexcept {
    return asked && done == 0;
  }

  friend bool operator==(const takeover&, const takeover&) = default;
};

/// A restore to `moment` from a target that had a later state, that of `until`.
struct rollback {
  time_us moment = 0;
  time_us until = 0;

  friend bool operator==(const rollback&, const rollback&) = default;
};

/// The settings that a cluster's operators share. They stand in the row of webhooks.
struct operations {
  std::vector<operator_key> operators{};
  backup_plan schedule{};             ///< Without a target there is no schedule.
  std::vector<made_backup> backups{}; ///< The newest one is last.
  time_us verified = 0;               ///< When a backup was last verified.
  job_failure backup_failure{};
  job_failure verify_failure{};
  time_us restored_from = 0; ///< The time of the cluster backup that the data last came from.
  parley::takeover takeover{};
  std::vector<rollback> unreviewed{}; ///< No operator has decided on the access that they revived.
  std::vector<rollback> unrepeated{}; ///< The access is revoked, but erasures are still undone.

  /// Returns the rollbacks that wait for either decision.
  std::vector<rollback> undecided() const {
    auto result = unrepeated;
    result.insert(result.end(), unreviewed.begin(), unreviewed.end());
    return result;
  }

  friend bool operator==(const operations&, const operations&) = default;
};

} // namespace parley
