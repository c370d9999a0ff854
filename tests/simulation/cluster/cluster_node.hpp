#pragma once

#include "actors/core/base/clock_watch.hpp"
#include "actors/core/cluster/cluster_health.hpp"
#include "actors/core/cluster/controller.hpp"
#include "actors/core/cluster/disk_watch.hpp"
#include "actors/core/cluster/fetcher.hpp"
#include "actors/core/cluster/link.hpp"
#include "actors/core/cluster/readiness.hpp"
#include "actors/core/cluster/replica.hpp"
#include "tests/simulation/cluster/cluster_world.hpp"
#include "tests/simulation/cluster/simulated_disk.hpp"
#include "tests/simulation/simulated_files.hpp"
#include "tests/simulation/simulated_sessions.hpp"
#include "tests/simulation/simulated_shard.hpp"

#include <bit>
#include <deque>
#include <tuple>
#include <unordered_map>

namespace parley::simulation {

/// One process of a cluster: what actors/*.cpp carry between its parts is
/// carried here by a queue in which hand-overs between the same two stay in
/// order, as CAF promises, and all others mix.
class cluster_node {
public:
  static constexpr bool is_in_cluster = true;

  /// `map` is what its operator says on its first start.
  cluster_node(cluster_world& world, node_id id, const cluster_map& map);

  /// Nothing for a node that was removed.
  void start();

  /// Power loss: what the disk does not have is gone.
  void crash();
  void pause(microseconds for_time);
  void fill_disk(microseconds for_time);

  /// Each sync takes this long from now on, also one that is running. 0: the disk is well.
  void slow_disk(microseconds sync_time) noexcept {
    sync_time_ = sync_time;
  }

  /// Sets the wall clock so far ahead of the right time.
  void skew_clock(microseconds by) noexcept {
    skew_ = by;
  }

  /// What /readyz says.
  bool is_ready();

  /// The term in which it leads the group; 0 if it does not.
  uint64_t term_led(group_id x) const;

  /// Time was skipped.
  void look_at_clock();

  bool up() const noexcept {
    return up_;
  }

  /// It was told that it is not part of the cluster any more.
  bool ended() const noexcept {
    return ended_;
  }

  bool leads(group_id x) const;

  /// Who is in the group, if this node leads it.
  std::optional<raft::configuration> servers_of(group_id x) const;

  const cluster_map& map() const {
    return *controller_->map();
  }

  /// Of its group, in words.
  std::string state_of(group_id x) const;

  simulated_disk& disk() noexcept {
    return disk_;
  }

  // From outside.
  session_id connect(server::receiver receive);
  void close(session_id session);
  void submit(session_id session, const frame& bytes);
  void hear(const frame& bytes);
  void refused(node_id by, const peer_refusal& x);

  /// What an operator wants; nothing comes of it where the map is not led.
  void change(const core::map_change& what);

  /// An operator's, which travels to the node that leads.
  void order(scene::addressee to, command what);

  /// Cuts the logs behind these entries and calls `finish`, as actors/storage/purger.cpp does. The
  /// operator asks again after a restart.
  void purge(const std::map<group_id, uint64_t>& applied, scene::on_purge finish);

  bool is_purging() const noexcept {
    return static_cast<bool>(finish_purge_);
  }

  /// Rows that are there before the first client is.
  void import(group_id of, const effect& what);

  const node_id id;
  uint64_t life = 0;

  // What simulated_shard asks of its node.
  void hand(name from, name to, std::function<void()> what);
  void after(microseconds time, std::function<void()> what) {
    run(time, std::move(what));
  }
  void carry(name from, writer_id as, actions&& what);
  const core::shared_read_view& reads_of(group_id x) const;
  void fence(shard_id shard, writer_id writer);
  void send_on(shard_id shard, node_id leader, node_mails&& what);
  void send_on(name from, node_id to, node_message&& what);
  void resync(shard_id about, const unsure& what);

  /// What actors/cluster/replica.cpp reads for the fetcher of another node.
  struct remote_read {
    node_id from;
    group_id group;
    uint64_t token = 0;
  };

  struct map_keeper {};
  struct part_taker {};

  /// Who appends or loads in the name of a writer.
  using owner = std::variant<simulated_room, simulated_inbox, simulated_keeper, simulated_relay_ptr,
                             shard_id, remote_read, map_keeper, part_taker>;

  void own(writer_id writer, owner x) {
    owners_.emplace(writer, std::move(x));
  }

  void disown(writer_id writer) {
    owners_.erase(writer);
  }

  bool owns(writer_id writer) const {
    return owners_.contains(writer);
  }

  writer_id next_writer() noexcept {
    return {++writers_};
  }

  moment time() const;

private:
  using shard = simulated_shard<cluster_node>;

  struct hash_of_names {
    size_t operator()(const std::pair<name, name>& x) const noexcept {
      uint64_t result = 0;
      auto mix = [&result](uint64_t word) {
        result = (std::rotl(result, 5) ^ word) * 0x9e3779b97f4a7c15;
      };
      for (auto& [kind, high, low] : {x.first, x.second}) {
        mix(static_cast<uint64_t>(kind));
        mix(high);
        mix(low);
      }
      return result;
    }
  };

  /// What actors/cluster/replica.cpp holds.
  struct group {
    std::unique_ptr<core::replica> core;
    bool flushing = false;
    std::map<core::load_ticket, std::pair<load, uint64_t>> loads; ///< And what must be seen.
    std::map<core::load_ticket, writer_id> readers;
    core::load_ticket tickets = 0;
    uint64_t handed = 0; ///< The last entry whose rows are in the journal, or were.
    core::shared_read_view reads;
  };

  struct fetch {
    writer_id reader;
    std::vector<std::pair<shard_id, uint64_t>> acknowledged{}; ///< When it began.
  };

  /// What actors/cluster/peer.cpp holds.
  struct peer {
    core::link link;
    uint64_t disk = 0;       ///< As the map says.
    uint64_t connection = 0; ///< 0: none.
    bool flushing = false;
    core::link_state reported{};
  };

  /// What a process knows about its own health and that of its cluster.
  struct health_state {
    health_state(node_id self, const cluster_map& map, microseconds now)
        : view(self, map, now), started_at(now), look_at(now) {
      // nop
    }

    core::cluster_health view;
    core::health_verdict verdict;
    core::readiness readiness;
    core::disk_watch disk;
    core::clock_watch clock;
    bool has_disk_trouble = false;
    std::set<node_id> unfit;
    microseconds longest_write{};
    microseconds started_at;
    microseconds look_at;
  };

  static constexpr uint64_t cluster_id = 7;

  // Time and order.
  raft::moment in_ms() const {
    return std::chrono::duration_cast<raft::moment>(world_.now.steady);
  }

  void run(microseconds when, std::function<void()> what);
  void tick();

  /// To the replica of the group that it names, which takes this step with it.
  template <class What, class Step>
  void hand_to_replica(name from, What x, Step step) {
    name to{'L', x.group.value, 0};
    hand(from, to, [x = std::move(x), step]() mutable { step(x); });
  }

  // Replicas, journal, history.
  void carry_out(group_id of, core::replica_actions&& out);
  void flush_soon(group_id of);
  void take(group_id of, append&& x);
  void take(group_id of, load&& x, writer_id reader);
  void answer(writer_id to, std::variant<rows, committed> x);
  void read(writer_id to, load&& x);
  uint64_t floor_of(group_id of, const load& x) const;
  void read_above(group_id of, uint64_t floor, name from, writer_id to, load&& x);
  void write_soon();
  void write_batch();
  ec write_journal();
  void go_on_purging();
  void start_files();

  // Who is in the cluster, and what is elsewhere.
  void carry_out(core::controller_actions&& out);
  void start_fetcher();
  void begin_fetch(writer_id reader, load x);
  void check_freshness(const fetch& x, rows& found);
  void carry_out(core::fetcher_actions&& out);
  void meet(const parley::cluster_node& x);
  void look_after_map();
  void take(node_id from, const node_message& x);
  void end(const std::string& why);
  bool holds(group_id x) const;
  bool has_current(group_id x) const;
  void say(node_id to, node_message&& x);
  void flush_soon(node_id to);

  // Shards.
  template <class Mails>
  void forward(name from, shard_id to, Mails&& x) {
    hand(from, name_of(to), [this, to, x = std::forward<Mails>(x)]() mutable {
      shards_.at(to).step([&x](auto& shard) { shard.forward(x); });
    });
  }
  template <class Batch, class Mail>
  void forward_all(name from, std::vector<Mail>& mail);
  template <class F>
  void step_shards(name from, F f) {
    for (auto& [of, x] : shards_)
      hand(from, name_of(of), [this, of = of, f] { shards_.at(of).step(f); });
  }
  void relinked(node_id peer);

  // Links.
  void say(node_id to, std::vector<node_mail>&& x);
  void flush(node_id to, bool confirm);
  void report(node_id to);
  void look_after_links();
  void choose_route(node_id to, peer& x);
  void pass_on(node_id to, const frame& bytes);

  // Health.
  time_us wall() const noexcept {
    return world_.now.wall + skew_.count();
  }

  void look_after_health();
  void judge_health();
  void tell_own_info();
  void hear_info(node_id from, const node_message& x);
  void note_fitness(node_id of, bool unfit);

  writer_id own(owner x);

  cluster_world& world_;
  simulated_disk disk_;
  bool up_ = false;
  bool ended_ = false;
  microseconds paused_until_{};
  std::deque<std::function<void()>> delayed_; ///< By a pause.
  microseconds full_until_{};
  microseconds sync_time_{};
  microseconds skew_{};
  std::unique_ptr<health_state> health_;

  std::unordered_map<std::pair<name, name>, microseconds, hash_of_names> last_;
  std::map<shard_id, shard> shards_;
  std::map<group_id, group> groups_;
  std::map<node_id, peer> peers_;
  simulated_sessions<cluster_node> sessions_{*this};
  std::optional<simulated_files<cluster_node>> files_; ///< Only troubled lives have any.
  std::map<writer_id, owner> owners_;
  std::optional<core::controller> controller_;
  writer_id keeper_;
  microseconds look_after_map_at_{};
  std::optional<core::fetcher> fetcher_;
  writer_id part_taker_;
  std::map<core::fetch_ticket, fetch> fetches_;
  core::fetch_ticket fetches_made_ = 0;
  std::vector<append> journal_;
  std::map<group_id, uint64_t> purged_before_;
  scene::on_purge finish_purge_;
  bool writing_ = false;
  microseconds write_began_at_{};
  bool refused_ = false; ///< The disk has refused a write: that may end the node.
  uint64_t writers_ = 0;
  uint64_t sessions_made_ = 0;
  microseconds sessions_ticked_at_{};
};

} // namespace parley::simulation
