#pragma once

#include "schema/frame.hpp"
#include "schema/ids.hpp"
#include "schema/option_value.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

// The records of restores and takeovers in backup.capnp, as plain values.

namespace parley {

/// The shipments of one incarnation that a restore replays.
struct restore_leg {
  uint64_t incarnation = 0;
  uint64_t after = 0; ///< The beat that the first one continues.
  uint64_t last = 0;  ///< The beat of the last one.
  uint64_t beat = 0;  ///< Entries with a lower beat are applied.

  friend bool operator==(const restore_leg&, const restore_leg&) = default;
};

/// How a state is rebuilt from a target: one backup, and the changes of each timeline since.
struct restore_path {
  uint64_t author = 0;     ///< The incarnation that made the backup.
  time_us backup_time = 0; ///< 0: the target does not have the state.
  std::vector<restore_leg> legs{};

  friend bool operator==(const restore_path&, const restore_path&) = default;
};

/// Records in a target that an incarnation has become the live one.
struct timeline_record {
  std::string deployment{};
  uint64_t parent = 0;
  time_us moment = 0;  ///< The parent's state that the incarnation was restored from.
  time_us began = 0;   ///< All earlier timelines were fenced by then.
  restore_path path{}; ///< Leads to the state of `moment`.
};

/// A revocation or an erasure that a restore to an earlier moment has undone.
struct review_finding {
  /// DO NOT RENUMBER: it is on disk.
  enum class kind : uint8_t {
    api_key,
    operator_key,
    password,
    device,
    lock,
    service_token,
    closed_account,
    erased_file,
    erased_messages,
    deleted_tenant,
    narrowed_key,
    webhook,
    suspended_tenant,
    cancelled_deletion,
    erased_account,
  };

  kind what = kind::api_key;
  std::string user{};
  std::string name{};
  std::string hash{};       ///< Of the secret that works again.
  std::string later_hash{}; ///< Of the password that replaced it. Of an erasure: the file's
                            ///< SHA-256, or the encoded order.
  time_us until = 0;        ///< The end of a lock, or since when a user's words were erased.
  uint16_t lost_scopes = 0; ///< Of a narrowed key.
  std::string shown_user{}; ///< If `user` is a derived name: the id, as operators write it.

  friend auto operator<=>(const review_finding&, const review_finding&) = default; // NOLINT
};

struct access_review {
  std::vector<review_finding> findings{};
  std::vector<std::string> gaps{};      ///< Each names a period of which findings may be missing.
  std::vector<std::string> abandoned{}; ///< Each names a timeline and a period of its changes.
};

/// What a node keeps of the restore that filled its store.
struct restore_note {
  time_us moment = 0;         ///< The note is void unless the incarnation was restored from it.
  std::string target{};       ///< Where the data came from. Empty: a single-node backup.
  uint64_t last_timeline = 0; ///< The highest number that was claimed there at that time.
  restore_path path{};
  access_review review{};
  time_us named_time = 0;  ///< The time that the operator asked for; 0: none.
  option_values options{}; ///< Those that the backup has recorded.
  time_us restored_at = 0; ///< When the restore ended.
};

frame encode(const timeline_record& x);
frame encode(const restore_note& x);

std::optional<timeline_record> decode_timeline(std::string_view bytes);
std::optional<restore_note> decode_restore_note(std::string_view bytes);

} // namespace parley
