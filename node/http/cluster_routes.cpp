#include "node/http/cluster_routes.hpp"

#include "node/http/route_table.hpp"
#include "schema/admin/operator_names.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/limits/disk.hpp"
#include "schema/limits/operators.hpp"

#include <algorithm>
#include <array>

namespace parley {

namespace {

template <size_t Count>
size_t index_of_word(const route_input& x, std::string_view field,
                     const std::array<std::string_view, Count>& words, std::string_view otherwise) {
  auto at = std::ranges::find(words, x.in.get<std::string_view>(field, otherwise));
  if (at != words.end())
    return static_cast<size_t>(at - words.begin());
  std::string all;
  for (auto word : words)
    all.append(all.empty() ? "" : ", ").append(word);
  throw wire::bad_json{"'" + std::string{field} + "' must be one of " + all};
}

admin::request_body read_actors(const route_input& x) {
  auto sort = index_of_word(x, "sort", admin::worker_order_names, "rate");
  return admin::list_workers{x.text("kind"), x.text("of"), static_cast<admin::worker_order>(sort),
                             x.in.get<uint32_t>("limit", limits::listed_entries),
                             x.in.get<uint32_t>("over_ms", 1000)};
}

// -- the cluster ------------------------------------------------------------------------------

join_node read_joining_node(const route_input& x, std::string_view field) {
  auto node = parse_node(x.needed_text(field));
  if (!node)
    throw wire::bad_json{"'" + std::string{field} + "' must be NUMBER=HOST:PORT[/ZONE]"};
  return {node->id, node->at, node->zone};
}

cluster_change read_cluster_change(const route_input& x) {
  auto& word = x.names.front();
  auto node = [&x](std::string_view field) { return node_id{x.in.need<uint64_t>(field)}; };
  if (word == "join")
    return read_joining_node(x, "node");
  if (word == "leave")
    return leave_node{node("node")};
  if (word == "replace")
    return replace_node{node("node"), read_joining_node(x, "by")};
  if (word == "rebalance")
    return rebalance{};
  if (word == "prefer")
    return prefer_zone{x.text("zone")};
  if (word != "move")
    throw wire::bad_json{"a cluster is changed by join, leave, replace, move, rebalance or prefer"};
  auto shard = x.in.need<uint64_t>("shard");
  if (shard >= group_count)
    throw wire::bad_json{"'shard' must be 0 to 64"};
  return move_replica{{static_cast<uint8_t>(shard)}, node("from"), node("to")};
}

// -- backups and operators --------------------------------------------------------------------

backup_plan read_backup_plan(const route_input& x) {
  return {.target = x.text("target"),
          .keep = x.in.get<uint32_t>("keep"),
          .rate = x.in.get<uint64_t>("rate", limits::backup_rate),
          .allow_missing_files = x.in.get<bool>("allow_missing_files"),
          .continuous = x.in.get<bool>("continuous")};
}

admin::request_body change_settings(change_operations x) {
  return admin::give_command{admin::every_shard{}, std::move(x)};
}

admin::request_body read_schedule(const route_input& x) {
  x.in.require("target");
  auto plan = read_backup_plan(x);
  plan.every = x.in.need<uint64_t>("every_seconds");
  change_operations change{.what = change_operations::verb::schedule, .plan = plan};
  for (auto [name, bit] : {std::pair{"keep", change_operations::keep},
                           {"rate", change_operations::rate},
                           {"allow_missing_files", change_operations::allow_missing_files},
                           {"continuous", change_operations::continuous}})
    change.omitted |= x.in.has(name) ? 0 : bit;
  return change_settings(std::move(change));
}

admin::request_body read_new_operator(const route_input& x) {
  x.in.require("role");
  auto role = static_cast<operator_role>(index_of_word(x, "role", operator_role_names, ""));
  operator_key key{
    .name = x.needed_text("name"), .role = role, .expires = x.in.get<time_us>("expires")};
  return change_settings({change_operations::verb::add_operator, std::move(key)});
}

template <class Request>
admin::request_body read_nothing(const route_input&) {
  return Request{};
}

template <admin::cluster_backup::verb What>
admin::request_body read_backup_job(const route_input& x) {
  return admin::cluster_backup{What, read_backup_plan(x)};
}

template <bool Audit>
admin::request_body read_log_lines(const route_input& x) {
  return admin::ask_log{Audit, x.text("containing")};
}

user_id read_user_id(const std::string& text) {
  auto id = admin::id_of_user(text);
  if (!id)
    throw wire::bad_json{"'user' must be the name of a user, or id:ID"};
  return *id;
}

admin::request_body read_audit_records(const route_input& x) {
  auto page = from_hex(x.text("page"));
  if (!page)
    throw wire::bad_json{"'page' must be the 'next' of an answer, or the 'id' of a record"};
  return admin::ask_audit{x.text("tenant"),
                          x.in.get<time_us>("since"),
                          x.in.get<time_us>("until"),
                          *std::move(page),
                          x.in.get<uint32_t>("limit"),
                          x.in.has("user") ? read_user_id(x.text("user")) : user_id{}};
}

const std::array cluster_routes = std::to_array<operator_route>({
  {"GET status", read_nothing<admin::ask_status>},
  {"GET figures", read_nothing<admin::ask_figures>},
  {"GET actors", read_actors},
  {"GET stalls",
   [](const route_input&) -> admin::request_body {
     return admin::list_entries{admin::list_entries::kind::stalls};
   }},
  {"GET jobs",
   [](const route_input&) -> admin::request_body {
     return admin::list_entries{admin::list_entries::kind::jobs};
   }},
  {"POST drain", read_nothing<admin::start_drain>},
  {"POST compact", read_nothing<admin::compact>},
  {"GET log", read_log_lines<false>},
  {"GET audit", read_log_lines<true>},
  {"GET audit-records", read_audit_records},
  {"GET log/level", read_nothing<admin::change_log>},
  {"PUT log/level",
   [](const route_input& x) -> admin::request_body {
     return admin::change_log{x.needed_text("level")};
   }},
  {"GET cluster", read_nothing<admin::ask_cluster>},
  {"POST cluster/*",
   [](const route_input& x) -> admin::request_body {
     return admin::change_cluster{read_cluster_change(x)};
   }},
  {"GET cluster/*",
   [](const route_input& x) -> admin::request_body {
     return admin::preview_change{read_cluster_change(x)};
   }},
  {"GET backups", read_nothing<admin::ask_backups>},
  {"POST backups", read_backup_job<admin::cluster_backup::verb::create>},
  {"POST backups/verify", read_backup_job<admin::cluster_backup::verb::verify>},
  {"GET backups/job", read_nothing<admin::cluster_backup>},
  {"DELETE backups/job",
   [](const route_input&) -> admin::request_body {
     return admin::cluster_backup{admin::cluster_backup::verb::cancel};
   }},
  {"POST backups/take-over",
   [](const route_input&) { return change_settings({change_operations::verb::take_over}); }},
  {"POST backups/review/revoke", read_backup_job<admin::cluster_backup::verb::revoke_access>},
  {"POST backups/review/keep", read_backup_job<admin::cluster_backup::verb::keep_access>},
  {"POST backups/review/repeat-erasures",
   read_backup_job<admin::cluster_backup::verb::repeat_erasures>},
  {"PUT backups/schedule", read_schedule},
  {"DELETE backups/schedule",
   [](const route_input&) { return change_settings({change_operations::verb::schedule}); }},
  {"GET operators", read_nothing<admin::ask_operators>},
  {"POST operators", read_new_operator},
  {"DELETE operators/*",
   [](
     const route_input&
       x) { return change_settings({change_operations::verb::remove_operator, {x.names.front()}}); }},
  {"POST dashboard/codes", read_nothing<admin::open_dashboard>},
});

} // namespace

std::optional<admin::request_body> read_cluster_call(std::string_view method,
                                                     const std::vector<std::string>& path,
                                                     wire::fields& in, time_us now) {
  return read_route(cluster_routes, method, path, in, now);
}

} // namespace parley
