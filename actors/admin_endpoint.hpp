#pragma once

#include "actors/backup_board.hpp"
#include "actors/core/net/tls.hpp"
#include "actors/dashboard_sessions.hpp"
#include "actors/directory.hpp"
#include "schema/admin/admin_rights.hpp"
#include "schema/identity.hpp"
#include "schema/limits/operators.hpp"
#include "schema/text/utc.hpp"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <functional>
#include <map>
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
  std::string client_address;             ///< HOST:PORT of --listen.
  uint64_t starts = 0;                    ///< How often the store was started.
  std::chrono::microseconds started_at{}; ///< By the steady clock.

  /// What the node counts and times of itself. From any thread.
  std::function<facts()> figures;

  /// Returns the reason that /readyz gives, or an empty text. From any thread.
  std::function<std::string()> not_ready = [] { return ""; };

  /// Returns what an operator should mend or decide. From any thread.
  std::function<std::vector<std::string>()> warnings = [] { return std::vector<std::string>{}; };

  /// Returns the last lines of the log, or of the audit log. From any thread.
  std::function<std::vector<std::string>(bool audit)> last_lines;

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
      if (key.empty())
        return std::nullopt;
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

  /// Begins the name of a caller who has a named key.
  static constexpr std::string_view operator_mark = "operator/";

  /// Returns the holder of a key of this node or of a named operator; nothing for any other key,
  /// and for one that has expired.
  std::optional<admin::caller> identify(std::string_view key, std::string address) const {
    if (auto kind = keys().kind_of(key))
      return admin::caller{std::move(address), *kind};
    auto known = find_operator(key);
    if (!known || known->has_expired(wall_clock()))
      return std::nullopt;
    return admin::caller{std::move(address), admin::kind_of(known->role),
                         std::string{operator_mark} + known->name};
  }

  /// Returns an error if this is an operator's key that has expired.
  status check_expiry(std::string_view key) const {
    auto known = find_operator(key);
    return known && known->has_expired(wall_clock())
             ? status{ec::token_expired, "this operator's key has expired"}
             : status{};
  }

  /// Returns true if the settings lack today's use of this operator's key, and this node has not
  /// tried to add it within limits::read_logged_every.
  bool has_unnoted_use(const std::string& name, moment now) {
    auto all = dir->operations().operators;
    auto known = std::ranges::find(all, name, &operator_key::name);
    if (known == all.end() || day_of(known->last_used) >= day_of(now.wall))
      return false;
    std::lock_guard guard{mutex_};
    std::erase_if(noted_, [now](auto& x) { return now.wall - x.second >= noted_every.count(); });
    return noted_.try_emplace(known->hash, now.wall).second;
  }

  /// The certificate of both ports for operators. Null: they speak plain text.
  std::atomic<std::shared_ptr<core::tls_context>> tls;

  dashboard_sessions dashboard;
  std::atomic<uint16_t> http_port{0}; ///< 0: the node has no port for the dashboard.

  /// Who makes backups, and how the last one stands.
  archiver_actor archiver;
  std::shared_ptr<backup_board> backups = std::make_shared<backup_board>();

  /// The same for backups of the whole cluster (node/backup/). None of these blocks.
  std::function<status(const std::string& target)> check_backup_target;
  std::function<status(const admin::cluster_backup&)> begin_cluster_backup;
  std::function<status()> cancel_cluster_backup = [] { return status{ec::no_request, {}}; };
  std::function<status(const admin::backup_step&, admin::backup_part&)> take_backup_step;
  std::function<facts()> describe_shipping = [] { return facts{}; };
  std::shared_ptr<backup_board> cluster_backups = std::make_shared<backup_board>();

  /// Open connections at the endpoint.
  std::atomic<size_t> connections{0};

  /// Returns true if a list of actors that this caller gets needs a line in the audit log. `top`
  /// asks again and again, so one line stands for all lists in limits::read_logged_every.
  bool is_first_list_of(const admin::caller& by, std::chrono::microseconds now) {
    std::lock_guard guard{mutex_};
    std::erase_if(listed_, [now](auto& x) { return now - x.second >= limits::read_logged_every; });
    return listed_.try_emplace({by.key, by.name}, now).second;
  }

private:
  static constexpr std::chrono::microseconds noted_every = limits::read_logged_every;

  std::optional<operator_key> find_operator(std::string_view key) const {
    auto hash = hash_token(key);
    for (auto& x : dir->operations().operators)
      if (same_secret(x.hash, hash))
        return x;
    return std::nullopt;
  }

  mutable std::mutex mutex_;
  key_set keys_;
  std::map<std::pair<admin::key_kind, std::string>, std::chrono::microseconds> listed_;
  std::map<std::string, time_us> noted_; ///< By the hash of an operator's key.
};

/// The totals of each actor when a session at the endpoint last saw them all: rates are since then.
struct actors_count {
  struct totals {
    uint64_t handled = 0;
    actor_times times{};
  };

  std::optional<std::chrono::microseconds> at; ///< By the steady clock.
  std::unordered_map<const void*, totals> of;
};

/// What somebody at the endpoint asks.
struct admin_question {
  frame bytes; ///< An AdminRequest.
  admin::caller by;
  std::string key{}; ///< The bytes that the caller showed. They never leave this node.
  std::shared_ptr<actors_count> counted = std::make_shared<actors_count>(); ///< Lent to the query.
  uint64_t ticket = 0; ///< Not 0: a node waits for the answer under this ticket.
};

using admin_endpoint_ptr = std::shared_ptr<admin_endpoint>;

} // namespace parley
