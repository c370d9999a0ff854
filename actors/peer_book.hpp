#pragma once

#include "actors/contracts.hpp"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <map>
#include <mutex>
#include <optional>
#include <shared_mutex>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

namespace parley {

/// The other nodes of the cluster, by number, and those that were removed from
/// it. Everybody reads it; the controller changes it with the cluster map. Safe
/// to share.
class peer_book {
public:
  /// Nothing if there is no such node.
  peer_actor find(node_id x) const {
    std::shared_lock guard{mutex_};
    auto at = peers_.find(x);
    return at == peers_.end() ? peer_actor{} : at->second.who;
  }

  /// As in record::node_identity; 0 if it was never seen.
  uint64_t disk_of(node_id x) const {
    std::shared_lock guard{mutex_};
    auto at = peers_.find(x);
    return at == peers_.end() ? 0 : at->second.disk;
  }

  bool was_removed(node_id x) const {
    std::shared_lock guard{mutex_};
    return std::find(removed_.begin(), removed_.end(), x) != removed_.end();
  }

  std::vector<std::pair<node_id, peer_actor>> all() const {
    std::shared_lock guard{mutex_};
    std::vector<std::pair<node_id, peer_actor>> result;
    for (auto& [id, x] : peers_)
      result.emplace_back(id, x.who);
    return result;
  }

  void set(node_id id, peer_actor who, uint64_t disk) {
    std::unique_lock guard{mutex_};
    peers_.insert_or_assign(id, entry{std::move(who), disk});
  }

  /// Of nodes that can be reached; nothing: this one cannot any more.
  void set_info(node_id x, std::optional<node_info> what) {
    std::unique_lock guard{mutex_};
    auto at = infos_.find(x);
    if (what ? at != infos_.end() && at->second == *what : at == infos_.end())
      return;
    if (what)
      infos_.insert_or_assign(x, *std::move(what));
    else
      infos_.erase(at);
    ++infos_changed_;
  }

  /// Returns nothing if the node cannot be reached, or has not said yet what it is.
  std::optional<node_info> info_of(node_id x) const {
    std::shared_lock guard{mutex_};
    auto at = infos_.find(x);
    return at == infos_.end() ? std::nullopt : std::optional{at->second};
  }

  /// The nodes that can be reached and that answer a `node_read_request`.
  std::vector<node_id> with_node_reads() const {
    std::shared_lock guard{mutex_};
    std::vector<node_id> result;
    for (auto& [id, x] : infos_)
      if (x.node_reads)
        result.push_back(id);
    return result;
  }

  /// How often what nodes say of themselves has changed.
  uint64_t client_addresses_changed() const noexcept {
    return infos_changed_.load(std::memory_order_relaxed);
  }

  /// What clients are told: HOST:PORT for those over TCP, URLs for browsers.
  using kind_of_address = std::string node_info::*;

  /// Where clients can go: nodes that can be reached and are not about to end,
  /// `first` before all others, and these from another one on for each `spread`.
  std::vector<std::string> client_addresses(node_id first, uint64_t spread,
                                            kind_of_address kind = &node_info::clients) const {
    std::shared_lock guard{mutex_};
    std::vector<std::string> result;
    for (auto& [id, x] : infos_)
      if (id != first && is_open(x, kind))
        result.push_back(x.*kind);
    if (!result.empty())
      std::rotate(result.begin(), result.begin() + static_cast<ptrdiff_t>(spread % result.size()),
                  result.end());
    if (auto at = infos_.find(first); at != infos_.end() && is_open(at->second, kind))
      result.insert(result.begin(), at->second.*kind);
    return result;
  }

  /// Where clients reach `x`; empty if they cannot, or it is about to end.
  std::string client_address_of(node_id x, kind_of_address kind = &node_info::clients) const {
    std::shared_lock guard{mutex_};
    auto at = infos_.find(x);
    return at != infos_.end() && is_open(at->second, kind) ? at->second.*kind : "";
  }

  /// Whether another node can be reached and is not about to end.
  bool any_stays() const {
    std::shared_lock guard{mutex_};
    return std::any_of(infos_.begin(), infos_.end(),
                       [](const auto& x) { return !x.second.draining; });
  }

  bool any_drains() const {
    std::shared_lock guard{mutex_};
    return std::ranges::any_of(infos_, [](const auto& x) { return x.second.draining; });
  }

  void set_round_trip(node_id to, std::chrono::microseconds x) {
    std::unique_lock guard{mutex_};
    if (peers_.contains(to) && x.count() != 0)
      round_trips_[to] = x;
  }

  /// Has the last measurement of each node, also of one that is unreachable now.
  std::map<node_id, std::chrono::microseconds> round_trips() const {
    std::shared_lock guard{mutex_};
    return round_trips_;
  }

  std::chrono::microseconds longest_round_trip() const {
    std::shared_lock guard{mutex_};
    std::chrono::microseconds result{};
    for (auto& [id, x] : round_trips_)
      result = std::max(result, x);
    return result;
  }

  void remove(node_id x) {
    std::unique_lock guard{mutex_};
    peers_.erase(x);
    infos_.erase(x);
    round_trips_.erase(x);
  }

  void set_removed(std::vector<node_id> x) {
    std::unique_lock guard{mutex_};
    removed_ = std::move(x);
  }

private:
  static bool is_open(const node_info& x, kind_of_address kind) {
    return !x.draining && !(x.*kind).empty();
  }

  struct entry {
    peer_actor who;
    uint64_t disk = 0;
  };

  mutable std::shared_mutex mutex_;
  std::unordered_map<node_id, entry> peers_;
  std::map<node_id, node_info> infos_;
  std::map<node_id, std::chrono::microseconds> round_trips_;
  std::atomic<uint64_t> infos_changed_{0};
  std::vector<node_id> removed_;
};

} // namespace parley
