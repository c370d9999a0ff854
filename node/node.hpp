#pragma once

#include "actors/core/cluster/disk_watch.hpp"
#include "actors/core/cluster/readiness.hpp"
#include "actors/core/cluster/shard_outages.hpp"
#include "actors/directory.hpp"
#include "actors/storage/journal.hpp"
#include "node/client_io.hpp"
#include "node/cluster.hpp"
#include "node/figures.hpp"
#include "node/http/http_endpoint.hpp"
#include "node/issuer.hpp"
#include "node/machine.hpp"
#include "node/overload_log.hpp"
#include "node/runtime.hpp"
#include "persistence/files/file_store.hpp"
#include "persistence/store.hpp"

#include <atomic>
#include <chrono>
#include <filesystem>
#include <memory>
#include <optional>
#include <stop_token>
#include <string>
#include <vector>

namespace parley {

struct captures;
class cluster_backups;
class disk_cipher;
class fence_watch;
class file_bucket;
class key_watch;
class restore_job;
struct backup_context;
struct restore_note;

/// One node: opens the store, spawns every actor that lives as long as the
/// node, and listens. The only place that knows them all.
///
/// Starting counts the starts of the store (on a node of its own the epoch of
/// all appends) and, on the first one, makes the service account and leaves its
/// token in `DATA-DIR/service.token`, readable by its owner only. So it does with
/// the key of the admin endpoint, in `DATA-DIR/admin.key`. All nodes of a cluster make
/// the same account.
class node {
public:
  /// Starts a node. On an error, one line for the operator, and the process must end: some of it
  /// may run already. A restored founder calls `before_waiting` once it has its ports, if it must
  /// wait for other founders.
  static status start(const node_options& options, std::unique_ptr<node>& out,
                      std::function<void(const node&)> before_waiting = {});

  ~node();

  node(const node&) = delete;
  node& operator=(const node&) = delete;

  /// The port that it listens on.
  uint16_t port() const {
    return clients_.port();
  }

  uint16_t web_port() const {
    return clients_.proxy_port();
  }

  bool uses_io_uring() const noexcept {
    return uses_io_uring_;
  }

  /// The port of the admin endpoint; 0 if there is none.
  uint16_t admin_port() const noexcept {
    return admin_port_;
  }

  /// The port for monitoring; 0 if there is none.
  uint16_t http_port() const noexcept {
    return http_ ? http_->port() : 0;
  }

  const admin_endpoint_ptr& endpoint() const noexcept {
    return endpoint_;
  }

  size_t connections() const noexcept {
    return dir_->connections.load();
  }

  /// Reads the certificates for clients and operators again, for those who connect from now on. On
  /// an error the one that is in use stays.
  status renew_certificates();

  /// Has the next look_after() load the keys for JSON Web Tokens again.
  void reload_issuer_keys();

  /// Once a second: ends the process if nothing is written any more and nobody knows why. Now
  /// and then it removes old lines of the audit log, loads the keys for JSON Web Tokens, and begins
  /// scheduled backups.
  void look_after();

  /// Stops accepting and sends every client away: to other nodes of the cluster,
  /// or to come back later. What this node leads it hands over.
  void drain();

  /// Whether all of that has happened, as far as there is anybody to take over.
  bool drained() const {
    return connections() == 0 && dir_->leads_for_others() == 0;
  }

  /// Writes what the journal has and closes the store. The actors that are
  /// left hold nothing that must be kept.
  void stop();

private:
  node();

  status open(node_options options);
  void rule_web(const node_options& options);
  status open_disk(const node_options& options);
  status open_object_stores(node_options& options);
  status prepare_serving(const node_options& options);

  /// `ending` must be written with the first start.
  status restore(const node_options& options, effect& ending);
  status load_backup(const node_options& options);
  status check_before_fencing(const node_options& options);
  status fence_and_catch_up(const node_options& options, restore_job& job);
  status check_ignored_restore(const node_options& options, const incarnation& own) const;
  status read_restore_note(const node_options& options);
  std::vector<std::string> differences_from_backup() const;
  status hold_clients_for_takeover();
  void release_clients_in_time();
  backup_context backup_context_for(const node_options& options) const;
  void read_settings();
  status open_network(node_options& options);
  status count_start(const node_options& options, effect change);
  status read_agreed_format();
  status read_deployment(effect& change);
  status read_format(const node_options& options, uint16_t& agreed, effect& change);
  status read_incarnation(const node_options& options, incarnation& own, effect& change);
  status rule_old_tokens(const incarnation& own, uint16_t agreed, effect& change);
  std::string why_undecided() const;
  void look_at_disk();
  void look_at_load();
  void log_outages();
  void move_clients_unless_serving();
  void shrink_if_full();
  status make_service_account(const std::filesystem::path& data_dir,
                              const std::optional<std::string>& before, effect& out);
  void spawn_all(const node_options& options);
  void spawn_engine(const node_options& options);
  void spawn_webhooks(const node_options& options);
  void spawn_notifier(const node_options& options);
  void make_admin_endpoint(const node_options& options);
  void make_backup_jobs(const node_options& options);
  std::optional<shipping_state> shipping() const; ///< Any thread.
  facts describe_shipping() const;
  std::vector<std::string> warnings() const;
  void wait_for_last_shipment() const;
  status bind_admin_port(const node_options& options);
  status open_admin_endpoint(const node_options& options);
  status open_http_endpoint(const node_options& options);
  std::vector<prometheus::MetricFamily> figures() const;
  core::cluster_seen look_at_cluster() const;

  /// Returns an empty text if the node may get clients. With `all`, every shard needs a leader.
  std::string why_not_ready(bool all = false) const;

  status make_trial_certificate(const node_options& options);
  status trust_issuer(const issuer_options& options);

  machine machine_ = look_at_machine();
  std::shared_ptr<store> disk_;
  std::shared_ptr<file_store> files_;
  std::shared_ptr<const disk_cipher> cipher_; ///< Of both; none: they are plain.
  std::shared_ptr<file_bucket> bucket_;       ///< Null without --files.
  shared_keys files_key_;
  shared_keys backup_key_;
  std::stop_source stopping_; ///< Ends the requests to the bucket, and a move of the clock.
  std::optional<runtime> engine_;
  directory_ptr dir_ = std::make_shared<directory>();
  cluster_secrets secrets_;
  cluster_start cluster_start_;
  std::unique_ptr<node_network> network_;
  std::unique_ptr<cluster> cluster_;
  client_io clients_;
  client_tls tls_;
  client_tls admin_tls_;
  std::optional<issuer> issuer_;
  std::atomic<time_us> certificate_ends_{0}; ///< That for clients.
  std::filesystem::path data_dir_;
  admin_endpoint_ptr endpoint_ = std::make_shared<admin_endpoint>();
  std::shared_ptr<captures> captures_; ///< Null without --dev.
  std::shared_ptr<cluster_backups> backups_;
  std::weak_ptr<cluster_backups> weak_backups_;      ///< For other threads.
  std::shared_ptr<const restore_note> restore_note_; ///< Null unless a target was restored.
  std::vector<std::string> option_differences_;      ///< From those of the restored backup.
  time_us restored_at_ = 0;
  std::function<void(const node&)> before_waiting_;
  std::unique_ptr<fence_watch> fence_watch_;
  std::unique_ptr<key_watch> key_watch_;
  admin_listener_actor admin_listener_;
  std::optional<operator_calls> operators_; ///< None: the node takes no orders.
  std::unique_ptr<http_endpoint> http_;
  archiver_actor archiver_;
  journal_watch journal_watch_;
  core::disk_watch disk_watch_;
  bool has_told_of_restore_ = false;
  bool has_fenced_ = false;          ///< This start has fenced the deployment that it replaces.
  std::atomic<bool> is_open_{false}; ///< Until then, the HTTP endpoint only says that it starts.
  std::optional<std::chrono::steady_clock::time_point> holds_clients_until_;
  bool is_prepared_ = false;
  int admin_socket_ = -1;
  std::chrono::steady_clock::time_point started_at_; ///< When it began to look for other nodes.
  mutable core::readiness readiness_;
  std::optional<std::chrono::steady_clock::time_point> move_clients_at_;
  std::chrono::milliseconds max_queue_delay_{};
  overload_log overload_log_;
  core::shard_outages outages_;
  std::chrono::microseconds expire_audit_at_{}; ///< By the steady clock.
  uint64_t epoch_ = 0;                          ///< How often this store was started.
  bool uses_io_uring_ = false;
  uint16_t admin_port_ = 0;
};

} // namespace parley
