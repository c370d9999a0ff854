#include "node/first_start.hpp"

#include "actors/core/cluster/newcomer.hpp"
#include "actors/end_process.hpp"
#include "schema/limits/cluster.hpp"

#include <caf/scoped_actor.hpp>

#include <algorithm>
#include <map>
#include <thread>

namespace parley {

namespace {

namespace newcomer = core::newcomer;

/// Empty if no answer came.
std::string ask_exchange(caf::actor_system& system, const address& at, const frame& question,
                         std::chrono::milliseconds patience) {
  std::string result;
  if (auto other = find_exchange(system, at, patience)) {
    caf::scoped_actor self{system};
    self->send(other, std::string{question.bytes()});
    self->receive([&result](const std::string& x) { result = x; }, caf::after(patience) >> [] {});
  }
  return result;
}

/// Asks with one key after the other, until one is not refused.
std::string ask_for_map(node_network& network, const address& at, const key_list& cluster_keys,
                        const std::optional<replace_node>& replacement,
                        std::chrono::milliseconds patience) {
  std::string answer;
  for (auto& key : cluster_keys) {
    answer = ask_exchange(network.system(), at, newcomer::question(link_key_of(key), replacement),
                          patience);
    if (answer.empty() || newcomer::map_in(answer))
      break;
  }
  return answer;
}

bool is_known_to_others(const record::node_identity& self, const cluster_map& last,
                        node_network& network, const key_list& cluster_keys) {
  return std::ranges::any_of(last.nodes, [&](const cluster_node& other) {
    if (other.id == self.node)
      return false;
    auto map = newcomer::map_in(
      ask_for_map(network, other.at, cluster_keys, {}, limits::peer_speaks_within));
    auto known = map ? map->find(self.node) : nullptr;
    return known != nullptr && known->disk == self.disk;
  });
}

class enquiry {
public:
  enquiry(node_network& network, key_list cluster_keys, node_options& options)
      : keys_(std::move(cluster_keys)), options_(options),
        self_(*std::ranges::find(options.nodes, options.self, &cluster_node::id)),
        network_(network) {
    // nop
  }

  status run() {
    if (options_.replace_lost) // Founders wait for each other's answers.
      if (auto bound = network_.listen(self_.at); !bound.ok())
        return bound;
    while (!std::visit([this](const auto& x) { return this->follow(x); }, ask_all())) {
      std::this_thread::sleep_for(limits::peer_retry);
      if (is_told_to_stop())
        return {ec::stopping, "stopped while waiting for the other nodes"};
    }
    return {};
  }

  /// Ends the process if the cluster has no place for this disk.
  void ask_once() {
    auto step = ask_all();
    if (auto refusal = std::get_if<status>(&step))
      follow(*refusal);
  }

private:
  std::optional<cluster_map> ask(const cluster_node& other) {
    // A silent host must not hold up an ordinary start. It can refuse this node later.
    auto needs_answer = options_.replace_lost || !options_.objects.restore.empty();
    auto patience = needs_answer ? limits::peer_speaks_within : limits::peer_retry;
    auto answer = ask_for_map(network_, other.at, keys_, replacement_, patience);
    auto map = newcomer::map_in(answer);
    if (map || !options_.replace_lost)
      return map;
    if (auto x = decode_peer_refusal(answer);
        x && x->text != std::exchange(refusals_[other.id], x->text))
      log::warn("event=refused-by node={} text={}", other.id.value, x->text);
    return std::nullopt;
  }

  newcomer::step ask_all() {
    std::vector<std::optional<cluster_map>> answers;
    for (auto& x : options_.nodes)
      if (x.id != self_.id)
        answers.push_back(ask(x));
    ignore_old_minority(answers);
    for (auto& map : answers)
      if (map)
        choose_backup_of(*map);
    return newcomer::decide(self_, options_.replace_lost, answers);
  }

  /// Some nodes of the cluster whose backup is being restored may still run. If they are a
  /// majority, nothing is lost, and this node is one of theirs with an empty disk.
  void ignore_old_minority(std::vector<std::optional<cluster_map>>& answers) const {
    auto is_old = [](auto& x) { return x && x->incarnation.id == incarnation::original; };
    auto old = static_cast<size_t>(std::ranges::count_if(answers, is_old));
    if (options_.objects.restore_choice != restore_as::undecided
        && 2 * old <= options_.nodes.size())
      std::ranges::replace_if(answers, is_old, cluster_map{});
  }

  /// A late founder restores the backup that the others began with. The target may have a newer one
  /// by now, even of this very cluster.
  void choose_backup_of(const cluster_map& map) {
    auto known = map.find(self_.id);
    auto is_awaited = known != nullptr && known->at == self_.at && known->disk == 0;
    if (auto& founders = options_.objects.founders; is_awaited && founders.restored_from == 0)
      founders = map.incarnation;
  }

  // Each returns whether the number is settled.

  static bool follow(newcomer::begin) {
    return true;
  }

  bool follow(const newcomer::renumber& x) {
    options_.self = x.as;
    options_.nodes = x.nodes;
    options_.join = true;
    return true;
  }

  bool follow(newcomer::wait) {
    if (!std::exchange(waits_, true))
      log::info("event=waiting-for-nodes text=\"all of --nodes must answer\"");
    return false;
  }

  bool follow(const replace_node& x) {
    if (!std::exchange(replacement_, x))
      log::warn("event=replacing-lost node={} by={}", x.node.value, x.by.node.value);
    return false;
  }

  static bool follow(const status& refusal) {
    end_process("event=not-in-cluster text={}", refusal.text);
  }

  key_list keys_;
  node_options& options_;
  cluster_node self_;
  node_network& network_;
  std::optional<replace_node> replacement_;
  std::map<node_id, std::string> refusals_;
  bool waits_ = false;
};

} // namespace

status settle_number(const store& disk, node_network& network, const key_list& cluster_keys,
                     node_options& options) {
  if (options.nodes.size() < 2)
    return {};
  std::optional<std::string> starts;
  if (auto read = read_row(disk, keys::starts(), starts); !read.ok())
    return read;
  if (!starts)
    return enquiry{network, cluster_keys, options}.run();
  std::optional<std::string> row;
  auto read = read_row(disk, keys::identity(), row);
  auto known = row ? record::decode<record::node_identity>(*row) : std::nullopt;
  if (options.replace_lost && known && known->node.value >= limits::first_replacement)
    options.self = known->node;
  return read;
}

incarnation ask_running_founders(node_network& network, const key_list& cluster_keys,
                                 node_options options) {
  enquiry{network, cluster_keys, options}.ask_once();
  return options.objects.founders;
}

status recognize_cluster(const store& disk, node_network& network, cluster_secrets& secrets) {
  std::optional<std::string> identity;
  std::optional<std::string> map;
  auto done = read_row(disk, keys::identity(), identity);
  if (done.ok())
    done = read_row(disk, keys::known_map(), map);
  auto self = identity ? record::decode<record::node_identity>(*identity) : std::nullopt;
  auto last = map ? decode_cluster_map(*map) : std::nullopt;
  if (!self || !last)
    return done;
  auto given = secrets.keys.get();
  auto names = key_names(given);
  if (auto first = std::ranges::find(given, self->cluster, link_key_of); first != given.end())
    secrets.derive_from(*first);
  else if (std::ranges::find_first_of(names, self->cluster_keys) != names.end()
           || is_known_to_others(*self, *last, network, given))
    secrets.cluster = self->cluster;
  return {};
}

} // namespace parley
