#include "schema/json/admin.hpp"

#include "schema/admin/cluster_shares.hpp"
#include "schema/json/facts.hpp"

#include <array>

namespace parley {

namespace {

nlohmann::json json_of(const admin::node_status& x) {
  auto [rooms, inboxes] = awake_in(x);
  auto shards = nlohmann::json::array();
  for (size_t i = 0; i < x.shards.size(); ++i) {
    auto& shard = x.shards[i];
    if (shard.silent)
      shards.push_back({{"shard", i}, {"silent", true}});
    else
      shards.push_back({{"shard", i},
                        {"silent", false},
                        {"leader", shard.leader.value},
                        {"epoch", shard.epoch},
                        {"rooms", shard.rooms},
                        {"inboxes", shard.inboxes}});
  }
  nlohmann::json store{{"silent", x.store.silent}};
  if (!x.store.silent)
    store.update({{"free_bytes", x.store.free_bytes},
                  {"file_bytes", x.store.file_bytes},
                  {"memtable_bytes", x.store.memtable_bytes},
                  {"refusal", x.store.refusal}});
  return {{"node", x.node.value},
          {"version", x.version},
          {"starts", x.starts},
          {"uptime_ms", x.uptime_ms},
          {"draining", x.draining},
          {"not_ready", x.not_ready},
          {"warnings", x.warnings},
          {"connections", x.connections},
          {"unanswered", {{"requests", x.credit_requests}, {"bytes", x.credit_bytes}}},
          {"rooms_awake", rooms},
          {"inboxes_awake", inboxes},
          {"store", store},
          {"shards", shards}};
}

nlohmann::json json_of(const admin::cluster_status& x) {
  auto ids = [](const std::vector<node_id>& from) {
    auto result = nlohmann::json::array();
    for (auto id : from)
      result.push_back(id.value);
    return result;
  };
  auto shares = shares_of(x);
  auto nodes = nlohmann::json::array();
  for (auto& node : x.nodes) {
    auto& [leads, holds, shall] = shares[node.id];
    nodes.push_back({{"node", node.id.value},
                     {"address", node.address},
                     {"zone", node.zone},
                     {"linked", node.linked},
                     {"round_trip_us", node.round_trip_us},
                     {"leaving", node.leaving},
                     {"draining", node.draining},
                     {"leads", leads},
                     {"holds", holds},
                     {"shall_hold", shall}});
    if (node.health)
      nodes.back()["health"] = {{"ready", node.health->ready},
                                {"trouble", node.health->trouble},
                                {"clock_skew_us", node.health->clock_skew_us},
                                {"broken_links", ids(node.health->broken_links)}};
  }
  auto groups = nlohmann::json::array();
  for (auto& group : x.groups) {
    auto files = nlohmann::json::array();
    for (auto& y : group.files)
      files.push_back({{"node", y.node.value},
                       {"complete", y.complete},
                       {"missing", y.missing},
                       {"lost", y.lost}});
    groups.push_back({{"leader", group.leader.value},
                      {"term", group.term},
                      {"wanted", ids(group.wanted)},
                      {"voters", ids(group.voters)},
                      {"others", ids(group.others)},
                      {"files", files}});
  }
  return {{"asked", x.asked.value},
          {"epoch", x.epoch},
          {"replicas", x.replicas},
          {"nobody", led_by_nobody(x)},
          {"moving", to_come(x)},
          {"nodes", nodes},
          {"groups", groups},
          {"preferred_zone", x.preferred_zone},
          {"exposed", exposed_groups(x)}};
}

nlohmann::json json_of(const admin::draining& x) {
  return {{"connections", x.connections}, {"already", x.already}};
}

nlohmann::json json_of(const admin::backup_status& x) {
  constexpr std::array states{"none", "running", "done", "failed"};
  return {{"state", states[std::min<size_t>(static_cast<size_t>(x.is), states.size() - 1)]},
          {"verifies", x.verifies},
          {"target", x.directory},
          {"time", x.time},
          {"bytes", x.bytes},
          {"read", x.done},
          {"uploaded", x.copied},
          {"files", x.files},
          {"missing_files", x.missing_files},
          {"held_us", x.held_us},
          {"milliseconds", x.milliseconds},
          {"text", x.text}};
}

nlohmann::json json_of(const facts& x) {
  return facts_json(x);
}

nlohmann::json json_of(const admin::node_answers& x) {
  auto nodes = nlohmann::json::array();
  for (auto& [node, bytes] : x.items) {
    auto reply = admin::decode_reply(bytes).value_or(admin::reply{});
    auto& item = nodes.emplace_back(reply_json(reply.body));
    if (auto error = std::get_if<admin::error>(&reply.body))
      item["error"] = {{"code", name_of(error->code)}, {"text", error->text}};
    item["node"] = node.value;
  }
  return {{"asked", x.asked.value}, {"nodes", nodes}};
}

} // namespace

nlohmann::json reply_json(const admin::reply_body& x) {
  return x.visit([](const auto& body) -> nlohmann::json {
    if constexpr (requires { json_of(body); })
      return json_of(body);
    return nullptr;
  });
}

} // namespace parley
