#include "tools/parleyctl/render/render.hpp"

#include "schema/admin/cluster_shares.hpp"
#include "tools/cli/version.hpp"
#include "tools/parleyctl/render/render_facts.hpp"

#include <algorithm>
#include <cstdio>
#include <iterator>
#include <map>

namespace parley::ctl {

namespace {

/// The shards that one node leads.
struct led {
  size_t shards = 0;
  uint64_t first_epoch = UINT64_MAX;
  uint64_t last_epoch = 0;
};

struct leadership {
  std::map<uint64_t, led> by_node;
  size_t nobody = 0;
  size_t silent = 0;
};

leadership leadership_of(const admin::node_status& x) {
  leadership result;
  for (auto& shard : x.shards) {
    if (shard.silent) {
      ++result.silent;
    } else if (!shard.leader) {
      ++result.nobody;
    } else {
      auto& entry = result.by_node[shard.leader.value];
      ++entry.shards;
      entry.first_epoch = std::min(entry.first_epoch, shard.epoch);
      entry.last_epoch = std::max(entry.last_epoch, shard.epoch);
    }
  }
  return result;
}

std::string line(const char* what, const std::string& value) {
  char start[16];
  std::snprintf(start, sizeof start, "%-10s", what);
  return start + value + "\n";
}

std::string warning_lines(const admin::node_status& x, const std::string& prefix) {
  std::string result;
  for (auto& text : x.warnings)
    result += line("warning", prefix + text);
  return result;
}

std::string count(uint64_t x, const char* of) {
  return std::to_string(x) + " " + of;
}

} // namespace

std::string in_bytes(uint64_t x) {
  static constexpr const char* units[] = {"KiB", "MiB", "GiB", "TiB", "PiB", "EiB"};
  if (x < 1024)
    return count(x, "B");
  auto value = static_cast<double>(x) / 1024;
  size_t unit = 0;
  for (; value >= 1024 && unit + 1 < std::size(units); ++unit)
    value /= 1024;
  char text[32];
  std::snprintf(text, sizeof text, "%.1f %s", value, units[unit]);
  return text;
}

std::string in_time(uint64_t milliseconds) {
  auto s = milliseconds / 1000;
  if (s < 60)
    return count(s, "s");
  if (s < 3600)
    return count(s / 60, "min ") + count(s % 60, "s");
  if (s < 86400)
    return count(s / 3600, "h ") + count(s % 3600 / 60, "min");
  return count(s / 86400, "d ") + count(s % 86400 / 3600, "h");
}

std::string status_lines(const admin::node_status& x) {
  auto leaders = leadership_of(x);
  auto [rooms, inboxes] = admin::awake_in(x);
  auto here = leaders.by_node[x.node.value].shards;
  auto elsewhere = x.shards.size() - here - leaders.nobody - leaders.silent;
  auto shards = count(here, "led here, ") + count(elsewhere, "elsewhere, ")
                + count(leaders.nobody, "by nobody");
  if (leaders.silent != 0)
    shards += ", " + count(leaders.silent, "silent");
  auto store = in_bytes(x.store.free_bytes) + " free, " + in_bytes(x.store.file_bytes)
               + " in files, " + in_bytes(x.store.memtable_bytes) + " in memory";
  auto installed = x.version == version ? "" : std::string{"; installed here is "} + version;
  return line("node", count(x.node.value, "(parleyd ") + std::string{x.version} + ")" + installed)
         + line("up", in_time(x.uptime_ms) + ", start " + std::to_string(x.starts))
         + line("clients", count(x.connections, x.draining ? "connected, draining" : "connected"))
         + line("requests", count(x.credit_requests, "unanswered, ") + in_bytes(x.credit_bytes))
         + line("awake", count(rooms, "rooms, ") + count(inboxes, "inboxes"))
         + line("shards", shards) + line("store", x.store.silent ? "silent" : store)
         + (x.store.refusal.empty() ? "" : line("writes", "refused: " + x.store.refusal))
         + warning_lines(x, "");
}

namespace {

std::string leaderless_groups(const admin::cluster_status& x) {
  std::string result;
  for (size_t i = 0; i < x.groups.size(); ++i)
    if (!x.groups[i].leader)
      result += " " + std::to_string(i) + (i == map_group.value ? " (the map)" : "");
  return result;
}

/// Returns a line for each node that has such files, with their number in each shard.
std::string file_lines(const admin::cluster_status& x, const char* what,
                       uint64_t admin::cluster_status::replica_files::* kind, const char* meaning) {
  std::map<node_id, std::pair<uint64_t, std::string>> by_node;
  for (size_t shard = 0; shard < x.groups.size(); ++shard)
    for (auto& files : x.groups[shard].files)
      if (files.*kind != 0) {
        auto& [sum, shards] = by_node[files.node];
        sum += files.*kind;
        shards += " " + std::to_string(shard) + ":" + std::to_string(files.*kind);
      }
  std::string result;
  for (auto& [node, found] : by_node)
    result += line(what, "node " + std::to_string(node.value) + " lacks "
                           + count(found.first, meaning) + "; by shard" + found.second);
  return result;
}

/// Returns nothing for a cluster without zones.
std::string zone_lines(const admin::cluster_status& x) {
  auto shares = admin::shares_of(x);
  size_t led = 0;
  std::string trips;
  for (auto& node : x.nodes) {
    led += node.zone == x.preferred_zone ? shares[node.id].leads : 0;
    if (node.zone.empty() || node.round_trip_us == 0)
      continue;
    char time[32];
    std::snprintf(time, sizeof time, "%.1f ms to node ", node.round_trip_us / 1000.0);
    trips.append(trips.empty() ? "" : ", ").append(time).append(std::to_string(node.id.value));
  }
  auto result = trips.empty() ? "" : line("links", "round trips of " + trips);
  if (!x.preferred_zone.empty())
    result += line("preferred", "zone " + x.preferred_zone + " leads " + std::to_string(led)
                                  + " of " + count(x.groups.size(), "groups"));
  for (auto& [zone, groups] : admin::exposed_groups(x))
    result += line("exposed", "zone " + zone + " has the majority of "
                                + count(groups, "groups, which its loss would stop"));
  auto has_zones = std::ranges::any_of(x.nodes, [](auto& node) { return !node.zone.empty(); });
  for (auto& node : x.nodes)
    if (has_zones && node.zone.empty() && !node.leaving)
      result += line("no zone",
                     "node " + std::to_string(node.id.value) + "; give it one with `cluster join`");
  return result;
}

/// Returns nothing for a healthy cluster.
std::string health_lines(const admin::cluster_status& x) {
  std::string result;
  for (auto& node : x.nodes) {
    if (!node.health)
      continue;
    auto number = std::to_string(node.id.value);
    if (!node.health->trouble.empty())
      result += line("unfit", "node " + number + ": " + node.health->trouble);
    for (auto other : node.health->broken_links)
      if (node.id < other)
        result += line("broken", "the link between nodes " + number + " and "
                                   + std::to_string(other.value) + "; other nodes relay it");
  }
  return result;
}

std::string state_of(const admin::cluster_status::node& x) {
  auto is_out = x.health && !x.health->ready && !x.health->trouble.empty();
  auto state = !x.linked ? "unreachable" : x.draining ? "draining" : is_out ? "not ready" : "up";
  return std::string{state} + (x.leaving ? ", leaving" : "");
}

} // namespace

std::string cluster_lines(const admin::cluster_status& x) {
  auto shares = admin::shares_of(x);
  std::string result;
  char text[256];
  auto row = [&](const char* node, const char* address, const char* zone, const char* state,
                 const std::string& leads, const std::string& holds, const std::string& shall) {
    auto size = std::snprintf(text, sizeof text, "%-5s %-21s %-9s %-20s %5s %5s %5s\n", node,
                              address, zone, state, leads.c_str(), holds.c_str(), shall.c_str());
    result.append(text, std::min(static_cast<size_t>(size), sizeof text - 1));
  };
  row("NODE", "ADDRESS", "ZONE", "STATE", "LEADS", "HOLDS", "SHALL");
  for (auto& node : x.nodes) {
    auto& [leads, holds, shall] = shares[node.id];
    row(std::to_string(node.id.value).c_str(), node.address.c_str(), node.zone.c_str(),
        state_of(node).c_str(), std::to_string(leads), std::to_string(holds),
        std::to_string(shall));
  }
  result += line("map", x.epoch == 0 ? "none"
                                     : "epoch " + std::to_string(x.epoch) + ", "
                                         + count(x.replicas, "replicas of each group; as node ")
                                         + std::to_string(x.asked.value) + " sees it");
  result += zone_lines(x) + health_lines(x);
  if (auto nobody = admin::led_by_nobody(x); nobody != 0)
    result += line("nobody", "leads " + count(nobody, "groups:") + leaderless_groups(x));
  if (auto missing = admin::to_come(x); missing != 0)
    result += line("moving", count(missing, "replicas are on their way"));
  using files = admin::cluster_status::replica_files;
  result += file_lines(x, "missing", &files::missing, "files");
  result += file_lines(x, "lost", &files::lost, "files that no node has");
  for (auto& node : x.nodes)
    if (node.leaving)
      result += line("leaving", "node " + std::to_string(node.id.value)
                                  + " is removed when the others have its replicas and files");
  return result;
}

std::string draining_lines(const admin::draining& x) {
  if (x.already)
    return "draining already; " + count(x.connections, "clients left\n");
  return "draining; " + count(x.connections, "clients are told to come back\n");
}

std::string nodes_lines(const admin::node_answers& x) {
  facts rows;
  std::string silent;
  std::string warnings;
  for (auto& [node, bytes] : x.items) {
    auto reply = admin::decode_reply(bytes).value_or(admin::reply{});
    if (auto status = std::get_if<admin::node_status>(&reply.body))
      warnings += warning_lines(*status, "node " + std::to_string(node.value) + ": ");
    if (auto error = std::get_if<admin::error>(&reply.body))
      silent += line("silent", std::string{error->text});
    else if (auto status = std::get_if<admin::node_status>(&reply.body))
      rows.push_back({"node",
                      node.value,
                      {{"version", status->version},
                       {"up", in_time(status->uptime_ms)},
                       {"clients", status->connections},
                       {"leads", leadership_of(*status).by_node[node.value].shards},
                       {"free", fact::bytes{status->store.free_bytes}},
                       {"ready", status->not_ready.empty() ? "yes" : "no: " + status->not_ready}}});
  }
  return facts_table(rows) + silent + warnings;
}

} // namespace parley::ctl
