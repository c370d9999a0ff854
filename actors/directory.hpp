#pragma once

#include "actors/contracts.hpp"
#include "actors/core/base/clock_watch.hpp"
#include "actors/core/cluster/copy_turns.hpp"
#include "actors/core/cluster/load_source.hpp"
#include "actors/core/cluster/read_view.hpp"
#include "actors/core/inbox/logins/login_rules.hpp"
#include "actors/core/inbox/logins/token_keys.hpp"
#include "actors/core/inbox/people/stranger_rules.hpp"
#include "actors/core/mail/actions.hpp"
#include "actors/core/policy/policy_board.hpp"
#include "actors/core/room/members/writing.hpp"
#include "actors/core/room/room_rules.hpp"
#include "actors/core/session/address_limits.hpp"
#include "actors/core/session/key_ring.hpp"
#include "actors/core/session/session_commons.hpp"
#include "actors/core/telemetry/http_meters.hpp"
#include "actors/core/telemetry/preview_meters.hpp"
#include "actors/core/telemetry/push_meters.hpp"
#include "actors/core/telemetry/tracer.hpp"
#include "actors/core/telemetry/webhook_meters.hpp"
#include "actors/core/web/web_rules.hpp"
#include "actors/file_board.hpp"
#include "actors/health_board.hpp"
#include "actors/io_thread.hpp"
#include "actors/journal_gauges.hpp"
#include "actors/open_queries.hpp"
#include "actors/peer_book.hpp"
#include "actors/settings_board.hpp"
#include "actors/trouble_board.hpp"
#include "persistence/backup/change_backlog.hpp"
#include "schema/cluster_settings.hpp"
#include "schema/id_text.hpp"
#include "schema/limits/connections.hpp"
#include "schema/limits/safety.hpp"
#include "schema/text/utc.hpp"

#include <algorithm>
#include <array>
#include <atomic>
#include <chrono>
#include <deque>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

namespace parley {

class changed_keys;
class http_client;
class preview_client;
struct admin_endpoint;

/// Where everybody is: the actors that live as long as the node. Filled by the
/// composition root before the first connection and constant from then on. And what all clients of
/// the node have in common.
struct directory : core::session_commons {
  /// This node among those of its cluster.
  node_id self{1};

  /// What this node shows others on links: the data that its cluster began with, as in
  /// record::node_identity, and the id of its incarnation, which may be undrawn or unknown.
  std::atomic<uint64_t> founded_with{0};
  std::atomic<uint64_t> incarnation_id{parley::incarnation::original};
  std::atomic<uint64_t> parent_incarnation{parley::incarnation::unknown};

  /// Makes the node part of an incarnation. Call it once, with an id that is drawn.
  void begin_incarnation(parley::incarnation x) {
    token_keys.secret = derive_secret(x.token_secret, in_hex(x.id));
    token_keys.incarnation = x.id_bytes();
    incarnation_id = x.id;
    incarnation = std::make_shared<const parley::incarnation>(std::move(x));
  }

  /// Returns nothing until the node knows its incarnation. The times come from the settings.
  std::optional<parley::standing> standing() const {
    auto own = incarnation.load();
    auto identity = deployment.load();
    if (!own || !identity)
      return std::nullopt;
    auto known = settings.get();
    return parley::standing{*identity, *own, known ? known->operations.restored_from : 0,
                            known ? known->operations.takeover.done : 0};
  }

  /// The options that all nodes should have alike.
  std::atomic<std::shared_ptr<const std::vector<shared_setting>>> shared_settings{
    std::make_shared<const std::vector<shared_setting>>()};

  /// The number that each of this node's cluster keys shows on links. Null: it has none.
  std::atomic<std::shared_ptr<const std::vector<uint64_t>>> link_keys;

  /// The answer to `parleyctl secrets`.
  std::atomic<std::shared_ptr<const facts>> secrets{std::make_shared<const facts>()};

  trouble_board troubles;
  mutable health_board health;

  /// Answers the questions that other nodes pass on, once the node has started.
  std::atomic<std::weak_ptr<admin_endpoint>> operators;

  /// Whom it serves over HTTP and WebSocket, at the port for all clients and at the one for
  /// proxies.
  core::web_rules web;
  core::web_rules web_behind_proxy;

  /// The only writer of this node's store.
  journal_actor journal;

  /// Who commits what belongs to a shard: the journal itself, or in a cluster
  /// the shard's replica.
  std::array<journal_actor, shard_count> journals;

  std::vector<history_actor> history;
  std::vector<hasher_actor> hashers;
  std::array<shard_actor, shard_count> shards;

  /// Who serves clients; at most limits::io_threads.
  std::deque<io_thread> io_threads;

  /// The other nodes of the cluster.
  peer_book peers;

  /// This node's replicas, by group. Empty on a node of its own.
  std::vector<replica_actor> replicas;

  /// Who knows the cluster map, and who loads what is not here. Nobody on a
  /// node of its own.
  controller_actor controller;
  fetcher_actor fetcher;

  /// What replicas know, for those who read.
  struct group_view {
    std::atomic<bool> held{false};    ///< The rows are here, if not quite the latest.
    std::atomic<bool> awaited{true};  ///< They are not, and may be wanted here.
    std::atomic<bool> current{false}; ///< They are held, and have caught up since the start.
    std::atomic<uint64_t> leader{0};
    std::atomic<uint64_t> own_term{0}; ///< The term in which this node leads; 0 if it does not.
    std::atomic<uint64_t> purged_before{0}; ///< The purger wants earlier entries out of the log.
    std::atomic<uint64_t> lag{0};           ///< As in core::replica::lag.
    core::shared_read_view reads;
  };
  std::array<group_view, group_count> groups;
  std::shared_ptr<core::copy_turns> copy_turns = std::make_shared<core::copy_turns>();

  /// The changes that continuous backup has not shipped, and its beat.
  std::shared_ptr<change_backlog> backlog = std::make_shared<change_backlog>();

  /// The rows that the next cluster backup must read. Null: nothing is tracked.
  std::shared_ptr<changed_keys> changed_rows;

  /// Clients wait in the listeners' queues until a takeover has recorded its timeline.
  std::atomic<bool> holds_clients{false};

  /// Why they wait there for a check of the fence, after a long downtime. Null: they do not.
  std::atomic<std::shared_ptr<const std::string>> fence_unchecked;

  /// Rooms and inboxes in memory, as each shard says.
  struct awake_here {
    std::atomic<uint32_t> rooms{0};
    std::atomic<uint32_t> inboxes{0};
  };
  std::array<awake_here, shard_count> awake;

  /// Clients are sent away, and none is taken any more.
  std::atomic<bool> draining{false};

  /// Where clients reach this node: HOST:PORT; empty if nobody knows.
  std::string advertised;

  /// The other nodes for a client that speaks, or will speak, for `user`: best
  /// first.
  std::vector<std::string>
  other_client_addresses(user_id user, session_id session,
                         peer_book::kind_of_address kind = &node_info::clients) const {
    auto leader = user ? groups[shard_of(user).value].leader.load() : 0;
    return peers.client_addresses(node_id{leader}, session.value, kind);
  }

  /// Where clients reach the node that leads the shard of `user`; empty if it is
  /// this one, or is not known.
  std::string home_of(user_id user, peer_book::kind_of_address kind = &node_info::clients) const {
    return user ? peers.client_address_of(node_id{groups[shard_of(user).value].leader.load()}, kind)
                : "";
  }

  bool is_leader_of(shard_id x) const {
    return replicas.empty() || groups[x.value].leader == self.value;
  }

  /// How many groups this node leads that another could lead.
  size_t leads_for_others() const {
    if (!peers.any_stays())
      return 0;
    return static_cast<size_t>(
      std::count_if(groups.begin(), groups.end(),
                    [this](const group_view& x) { return x.leader.load() == self.value; }));
  }

  /// Format of this node's rows.
  std::atomic<uint16_t> format{record::format_version};

  /// What the operator allows.
  file_rules files;

  /// Who keeps the files of this node, and on how many nodes those of each shard's users must
  /// be before an upload is answered: 0 on a node of its own.
  file_replicator_actor file_replicator;
  std::array<std::atomic<uint32_t>, shard_count> file_copies{};

  /// Which files this node lacks, and which nodes may have them.
  parley::file_board file_board;

  /// Who takes what was erased off this node's disk.
  purger_actor purger;

  /// Who is told of events and asked before sends, and who does that here.
  settings_board settings;

  /// The tenants' states and word lists that the rooms and inboxes of this node have read.
  core::policy_board policies;

  /// Takes settings that were read from a current copy. Returns true if they turn search on or off.
  bool learn_settings(const settings_ptr& x) {
    std::lock_guard guard{learning_settings};
    settings.offer(x);
    auto newest = settings.get();
    if (!newest)
      return false;
    rights_version = newest->rights.version;
    issuers = std::shared_ptr<const issuer_ends>{newest, &newest->issuers};
    return app_has_search.exchange(newest->app.search) != newest->app.search;
  }

  std::mutex learning_settings; ///< Keeps the copies above in the order of their versions.
  dispatcher_actor dispatcher;
  screener_actor screener;
  std::shared_ptr<http_client> http;
  parley::webhook_meters webhook_meters;

  /// Returns `retry` from the start of a cluster's node until it has read the settings.
  status settings_known() const {
    if (replicas.empty() || settings.is_known())
      return {};
    return {ec::retry, "this node has not read the cluster's settings yet"};
  }

  /// Returns this node's copy of the operators' settings, which stand in `webhooks`.
  parley::operations operations() const {
    auto known = settings.get();
    return known ? known->operations : parley::operations{};
  }

  /// Sends push notifications. Their apps stand in `webhooks`.
  notifier_actor notifier;
  parley::push_meters push_meters;

  /// Takes push notifications in the place of their providers, on a node for development.
  std::function<void(const push_job&)> capture_push;

  /// Fetches link previews. Null: the node makes none.
  std::shared_ptr<preview_client> previews;
  parley::preview_meters preview_meters{};

  parley::http_meters http_meters;

  /// How many devices of a kind, and for how long.
  login_rules logins;
  core::token_keys token_keys;

  /// Checks JSON Web Tokens. Null: the node takes none.
  std::shared_ptr<key_ring> issuer_keys;

  /// How long messages are kept, unless their room lets them go sooner.
  core::retention_rules keep;

  /// By shard, if this node leads it: when its first API key expires; 0: none does.
  std::array<std::atomic<time_us>, shard_count> key_expiries{};

  /// How long a case is kept after its decision.
  std::chrono::seconds keep_reports = limits::decided_case_for;

  /// How many new people a user may reach in a day.
  stranger_rules strangers;

  /// Who may write to whom in direct chats.
  parley::writing writing = parley::writing::anyone;

  /// Open client connections, and how many there may be.
  std::atomic<size_t> connections{0};
  size_t connections_max = limits::connections;

  /// Where they come from.
  core::address_limits address_limits;

  /// Messages that operators follow, and who waits for what a room or inbox says.
  parley::tracer tracer;
  open_queries queries;

  /// How the last write of the journal ended.
  std::atomic<ec> last_write{ec::none};
  parley::journal_gauges journal_gauges;

  /// Whether the wall clock is to be believed.
  core::clock_watch clock;

  /// Passwords that wait for a hasher.
  std::atomic<size_t> hashes_waiting{0};

  /// The reader for a writer's loads: always the same, so they stay in order.
  const history_actor& history_of(writer_id x) const {
    return history[x.value % history.size()];
  }

  /// Returns the actor that takes a load on behalf of `x`.
  loading_actor reader_of(const load& what, writer_id x) const {
    if (replicas.empty())
      return history_of(x);
    auto from = core::source_of(what, groups[what.group.value].reads,
                                [this](group_id y) { return groups[y.value].current.load(); });
    if (from == core::load_source::replica)
      return replicas[what.group.value];
    return from == core::load_source::store ? loading_actor{history_of(x)} : loading_actor{fetcher};
  }

  const shard_actor& shard(shard_id x) const {
    return shards[x.value];
  }

  /// An id that no other room, inbox or outbox relay of this node's life has.
  writer_id next_writer() {
    return {writers_.fetch_add(1, std::memory_order_relaxed)};
  }

  /// Before the first session: what other nodes still say to the sessions of an
  /// earlier start must not reach those of this one.
  void number_sessions_of(uint64_t start) {
    sessions_ = start << session_start_shift;
  }

  /// In the I/O thread of this index.
  session_id next_session(size_t thread) {
    auto count = sessions_.fetch_add(1, std::memory_order_relaxed);
    return make_session(self, count * limits::io_threads + thread);
  }

  /// The index of the I/O thread of a session of this node. Of an earlier start,
  /// which may have had more threads, it is one in which there is no such session.
  size_t thread_of(session_id x) const {
    return x.value % limits::io_threads % io_threads.size();
  }

private:
  std::atomic<uint64_t> writers_{1};
  std::atomic<uint64_t> sessions_{1};

  /// Sessions of one start; with the I/O thread's index they are 32 bits of 48, and
  /// 16 are left for the start.
  static constexpr unsigned session_start_shift = 28;
};

using directory_ptr = std::shared_ptr<directory>;

inline room_rules rules_of_rooms(const directory& x) {
  return {.search = x.has_search(),
          .forget_digests = x.agreed_format >= record::format_without_digests,
          .notices = x.notices,
          .upgrading = x.agreed_format < record::format_with_safety,
          .backends = x.agreed_format >= record::format_with_apps,
          .search_prefixes = x.search_prefixes && x.agreed_format >= record::format_with_apps,
          .sealing = x.sealing,
          .writes_fail = x.last_write != ec::none,
          .writing = x.writing,
          .keep = x.keep,
          .keep_reports = x.keep_reports,
          .format = x.agreed_format,
          .previews = x.previews != nullptr};
}

template <class Self>
std::chrono::microseconds steady_now_of(Self* self) {
  return duration_cast<std::chrono::microseconds>(self->clock().now().time_since_epoch());
}

/// Returns the time for a step. The steady time is virtual under the test coordinator.
template <class Self>
moment now_of(Self* self, time_us skipped = skipped_time) {
  return {real_clock() + skipped, steady_now_of(self)};
}

/// And what is to be believed of it, where something may end.
template <class Self>
moment now_of(Self* self, directory& dir, time_us skipped = skipped_time) {
  auto now = now_of(self, skipped);
  now.leap = dir.clock.leap(now.wall - skipped, now.steady);
  now.postponed = std::max<time_us>(dir.health.postponement() - now.leap, 0);
  return now;
}

} // namespace parley
