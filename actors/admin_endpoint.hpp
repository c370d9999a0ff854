#pragma once

#include "actors/backup_board.hpp"
#include "actors/directory.hpp"
#include "schema/admin/admin_rights.hpp"
#include "schema/identity.hpp"

#include <atomic>
#include <chrono>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

namespace parley {

/// What the sessions at the admin endpoint share. Made by the composition root,
/// constant but for the atomics.
struct admin_endpoint {
  directory_ptr dir;

  /// Those of clients, for a drain.
  std::vector<listener_actor> listeners;

  std::string version;                    ///< Of the program.
  uint64_t starts = 0;                    ///< How often the store was started.
  std::chrono::microseconds started_at{}; ///< By the steady clock.

  /// What the node counts and times of itself. From any thread.
  std::function<facts()> figures;

  /// Reads the certificate of clients again; makes other keys for this endpoint, which are
  /// `keys` from then on.
  std::function<status()> renew_certificate;
  std::function<status()> renew_keys;

  /// The bytes that whoever comes in must know one of.
  struct key_set {
    std::string full;      ///< For everything.
    std::string viewer;    ///< For looking.
    std::string moderator; ///< For reading and deciding cases.

    /// Nothing if it is none of them.
    std::optional<admin::key_kind> kind_of(std::string_view key) const {
      if (same_secret(key, full))
        return admin::key_kind::full;
      if (same_secret(key, viewer))
        return admin::key_kind::viewer;
      if (same_secret(key, moderator))
        return admin::key_kind::moderator;
      return std::nullopt;
    }
  };

  key_set keys() const {
    std::lock_guard guard{mutex_};
    return keys_;
  }

  void set_keys(key_set x) {
    std::lock_guard guard{mutex_};
    keys_ = std::move(x);
  }

  /// Who makes backups, and how the last one stands.
  archiver_actor archiver;
  std::shared_ptr<backup_board> backups = std::make_shared<backup_board>();

  /// Open connections at the endpoint.
  std::atomic<size_t> connections{0};

private:
  mutable std::mutex mutex_;
  key_set keys_;
};

/// How many messages each actor had handled when a session at the endpoint last saw them all:
/// rates are since then.
struct actors_count {
  std::optional<std::chrono::microseconds> at; ///< By the steady clock.
  std::unordered_map<const void*, uint64_t> handled;
};

/// What somebody at the endpoint asks.
struct admin_question {
  frame bytes;      ///< An AdminRequest.
  std::string peer; ///< Where it comes from, for the audit log.
  admin::key_kind key = admin::key_kind::viewer;
  std::shared_ptr<actors_count> counted; ///< Lent until it is answered.
  std::string api_key{};                 ///< SERVICE/KEY, if `key` is one.
};

using admin_endpoint_ptr = std::shared_ptr<admin_endpoint>;

} // namespace parley
