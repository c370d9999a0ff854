#pragma once

#include "actors/core/cluster/membership.hpp"
#include "actors/core/mail/actions.hpp"
#include "persistence/raft/group.hpp"
#include "schema/limits/raft.hpp"
#include "schema/peer/peer_frame.hpp"
#include "tests/simulation/agenda.hpp"
#include "tests/simulation/device.hpp"
#include "tests/simulation/growth.hpp"
#include "tests/simulation/snoop.hpp"
#include "tests/simulation/trouble.hpp"
#include "tools/checker/checker.hpp"

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <ostream>
#include <random>
#include <set>
#include <stdexcept>
#include <string>
#include <vector>

namespace parley::simulation {

using std::chrono::microseconds;

/// What a node forgets to do, to show that somebody would notice.
struct cluster_mutations {
  bool read_without_asking = false; ///< A load is served without asking who leads.
  bool answer_at_once = false;      ///< An append is answered before it is in an entry.
  bool serve_any_epoch = false;     ///< Rooms go on after the leadership is lost.
  bool forget_replacing = false;    ///< A copy leaves no mark that it is not whole.
  bool drop_notes = false;          ///< The notes of resting conversations reach no disk.
  bool never_show_sessions = false; ///< Sessions say nothing when in doubt.
  bool keep_erased_log = false;     ///< A node says `erased` and has not cut its logs.
  bool never_relay = false;         ///< A broken link stays broken.
  bool ignore_disk = false;         ///< A leader keeps its groups on a disk that hangs.
  bool trust_own_clock = false;     ///< A node ignores the clocks of the others.
};

/// What a cluster is made of, and what may go wrong in it.
struct cluster_setting {
  unsigned nodes = 3;
  unsigned comers = 0;         ///< Nodes that may join or replace others; then some also leave.
  unsigned replicas = 0;       ///< 0: three if nodes may come, and otherwise one on each node.
  bool lasting_faults = false; ///< With the second phase of cluster_liveness.cpp.
  bool full_disks = false;
  bool real_disks = false; ///< With the log and RocksDB. Then a seed is not always the same life.
  bool troubled = false;   ///< With all that trouble.hpp and snoop.hpp do and judge.
  uint16_t format = record::format_version;
  bool growing = false;     ///< The same for growth.hpp.
  unsigned life_ms = 5'000; ///< Of faults; healing comes on top.
  unsigned snapshot_threshold = 60;
  unsigned snapshot_trailing = 20;
  size_t log_bytes = limits::raft_log_bytes;
  size_t copy_page_bytes = 2'000;
  cluster_mutations mutations = {};
};

/// What happened, for those who want to see that something did.
struct cluster_counts {
  std::map<std::string, uint64_t> of;

  cluster_counts& operator+=(const cluster_counts& x) {
    for (auto& [name, count] : x.of)
      of[name] += count;
    return *this;
  }
};

std::string in_words(const cluster_counts& x);

/// Something that must never be.
struct cluster_violation : std::runtime_error {
  using std::runtime_error::runtime_error;
};

/// Silent: what is on its way arrives when the cable is good again, as TCP
/// sends it again. Broken: it never does, and both ends know.
enum class cable : uint8_t { good, silent, broken };

class cluster_node;

/// A client's way in: to the next node that answers.
class entrance final : public server {
public:
  entrance(class cluster_world& world, unsigned first) : world_(world), next_(first) {
    // nop
  }

  session_id connect(receiver receive) override;
  void close(session_id session) override;
  void submit(session_id session, const frame& bytes) override;
  microseconds now() const override;

  /// New connections go to this node. 0: to any.
  node_id only_node;

private:
  class cluster_world& world_;
  unsigned next_;
};

/// Whole nodes - replicas, rooms, inboxes, outbox relays, links, a disk each - and
/// the clients of all of them, in virtual time, from one seed:
///
///   device --entrance--> node: session -> shard -> room | inbox | outbox relay
///                          ^                |
///                          |             replica -> journal -> disk
///     other nodes <--cables--> link <-------+
///
/// Everything that runs in a process runs here, save the actors, which carry.
/// Judged are the clients' histories, whether nodes answer while faults last, and after everything
/// has healed the rows.
class cluster_world final : scene {
public:
  cluster_world(uint64_t seed, const cluster_setting& setting);
  ~cluster_world() override;

  /// Faults for the setting's time; then heals and judges. Empty if every
  /// promise was kept.
  std::string live();

  const cluster_setting setting;
  moment now{};
  microseconds skipped{}; ///< By so much shards and sessions are ahead of `now`.
  room_rules rules;       ///< Of nodes that start.
  cluster_counts counts;
  std::ostream* trace = nullptr;

  // For nodes and entrances.
  void at(microseconds when, std::function<void()> what);
  uint64_t dice(uint64_t low, uint64_t high);
  bool chance(double share);

  /// Whether a frame or a sync takes most of an election timeout. Healthy links and disks never do
  /// beside lasting faults.
  bool stalls(double share) {
    return !faults_stay_ && chance(share);
  }

  cluster_node& node(node_id x);

  /// A number for each connection of `from` to `to`; 0 if there is none.
  uint64_t connection(node_id from, node_id to);
  void carry(node_id from, node_id to, uint64_t connection, const frame& bytes);
  const std::vector<shard_id>& shards() const;

  /// One that answers clients, or not: it may not be in the cluster yet.
  cluster_node& any_node(uint64_t n);

  /// `by` does not listen to `who`, and says why.
  void refuse(node_id by, node_id who, const peer_refusal& why);

  /// How far a shard's state is acknowledged to somebody: the index of an entry
  /// that has rows.
  std::map<group_id, uint64_t> acknowledged;

  /// Of an operator's order, wherever it was carried out.
  void take(const outcome& x);

  template <class Words>
  void note(node_id who, Words words) {
    if (trace != nullptr)
      *trace << now.steady.count() / 1000 << " node " << who.value << ' ' << words() << '\n';
  }

private:
  struct client {
    std::unique_ptr<entrance> way;
    std::unique_ptr<device> who;
    microseconds waits_since{};
  };

  /// One way of a TCP connection.
  struct connection_state {
    uint64_t number = 0;
    uint64_t life = 0; ///< Of the other end.
    std::deque<frame> on_their_way;
    size_t stalled = 0; ///< Of those, how many should have arrived.
    microseconds last_arrival{};
  };

  // What an operator has: cluster_scene.cpp.
  uint32_t roll(size_t sides) override;
  microseconds time() const override;
  time_us wall() const override;
  std::vector<shard_id> all_shards() const override;
  void order(addressee to, order_body what, on_outcome then) override;
  void look_at_disks(const on_disk& look) override;
  void purge(on_purge finish) override;
  void sweep_with(const room_rules& changed) override;
  void let_pass(microseconds time);
  void skip(microseconds time);

  // Faults that stay: cluster_liveness.cpp.
  void add_probes();
  void warm_up_probes();
  std::string live_with_lasting_faults();
  std::set<node_id> choose_majority();
  std::vector<shard_id> shards_of(const std::set<node_id>& majority) const;
  void break_for_good(node_id x, bool may_skew_clock);
  void let_probes_write();
  std::string judge_liveness(const std::vector<shard_id>& live);
  std::string probe(size_t user, node_id at, node_id partner_at, const std::vector<shard_id>& live);
  bool log_in(client& x, node_id at);
  bool waits_for(const std::function<bool()>& done);

  client add_client(record::account& account, device_id id, checker::checker& judge);
  void keep_connected(client& x);
  cable cable_of(node_id from, node_id to) const;
  void arrive(node_id from, node_id to, uint64_t number);
  void reset_connections();
  void run_until(microseconds end, const std::function<bool()>& done);
  void let_operator_act();
  void ask_for(const core::map_change& what);
  cluster_node& begin_node();
  const cluster_map& newest_map() const;
  bool is_settled();
  bool is_gone(node_id x) const;
  void add_snoop();
  void let_snoop_visit();
  void begin_accounts();
  void let_clients_act();
  std::string next_text(const device& from, const std::string& to);
  void look_after_clients();
  void let_something_break();
  void heal();
  void cut(node_id from, node_id to, cable x);
  std::string judge();
  std::string judge_members();
  bool everybody_has_everything();
  void let_go_of_departed();
  void lift_blocks();
  void end_growth();
  std::string compare_disks();

  std::mt19937_64 dice_;
  agenda<microseconds> agenda_;
  bool quiet_ = false;
  bool faults_stay_ = false;
  bool probes_write_ = false;
  std::map<std::pair<node_id, node_id>, cable> cables_;
  std::map<std::pair<node_id, node_id>, connection_state> connections_;
  uint64_t connections_made_ = 0;
  uint64_t first_number_ = 1; ///< Of a node: where replicas go hangs on it.
  std::vector<std::unique_ptr<cluster_node>> nodes_;
  std::optional<replace_node> replacing_; ///< Its machine is gone; asked until it is done.
  std::vector<effect> accounts_;
  std::map<std::string, std::string> rows_; ///< In the end, of all shards.
  checker::checker judge_;
  std::vector<client> clients_;
  std::vector<client> departed_; ///< Their account is closed.
  checker::checker judge_of_probes_;
  std::vector<client> probes_; ///< Two users of each shard, with a chat in each shard.
  uint64_t texts_ = 0;
  std::optional<trouble> trouble_;
  entrance way_of_snoop_{*this, 0};
  std::optional<snoop> snoop_;
  std::optional<growth> growth_;
  std::vector<on_outcome> orders_; ///< By ticket.
};

} // namespace parley::simulation
