#include "schema/admin/actor_rows.hpp"
#include "schema/admin/admin_rights.hpp"
#include "schema/admin/admin_scope.hpp"
#include "schema/admin/merged_facts.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(several_nodes_test)

using namespace parley;

namespace {

facts workers_of(int node, std::initializer_list<double> rates) {
  facts actors;
  for (auto rate : rates)
    actors.push_back({"actor", 1, {{"rate", rate}}});
  return {{"node", node}, {"actors", fact::list{10}, actors}};
}

} // namespace

BOOST_AUTO_TEST_CASE(figures_add_up_except_readiness) {
  auto of_node = [](double ready, int below) {
    return facts{{"parley_ready", ready}, fact{"stage", {{"4", below}}}};
  };
  auto merged = admin::merge_figures({of_node(1, 2), of_node(0, 3), of_node(1, 4)});
  BOOST_TEST(std::get<double>(merged.at(0).value) == 0);
  BOOST_TEST(std::get<int64_t>(merged.at(1).facts.at(0).value) == 9);
}

BOOST_AUTO_TEST_CASE(the_busiest_actors_of_all_nodes_are_kept_with_their_nodes) {
  auto merged = admin::merge_workers({workers_of(1, {5, 1}), workers_of(2, {9, 3})}, {.limit = 3});
  std::vector<int64_t> nodes;
  for (auto& actor : merged.back().facts)
    nodes.push_back(std::get<int64_t>(actor.facts.front().value));
  BOOST_TEST((nodes == std::vector<int64_t>{2, 1, 2}));
  BOOST_TEST(std::get<fact::list>(merged.back().value).count == 20u);
}

BOOST_AUTO_TEST_CASE(busy_shards_of_one_node_do_not_displace_the_room_of_another) {
  auto of_node = [](int node, std::string_view kind, double rate) {
    facts rows(3, {"actor", 1, {{"kind", kind}, {"rate", rate}}});
    return facts{{"node", node}, {"actors", fact::list{3}, rows}};
  };
  auto merged = admin::merge_workers({of_node(1, "shard", 900), of_node(2, "room", 1)},
                                     {.limit = 3, .by_group = true});
  std::vector<std::string_view> kinds;
  for (auto& row : merged.back().facts)
    kinds.push_back(admin::text_in_row(row, "kind"));
  BOOST_TEST((kinds == std::vector<std::string_view>{"room", "room", "shard"}));
}

BOOST_AUTO_TEST_CASE(only_nodes_hold_leaders_and_note_backups) {
  admin::give_command note{admin::every_shard{},
                           change_operations{change_operations::verb::note_backup}};
  for (const admin::request_body& x : {admin::request_body{admin::backup_step{}}, {note}}) {
    BOOST_TEST(!admin::why_not(admin::key_kind::full, x).empty());
    BOOST_TEST(admin::why_not(admin::key_kind::node, x).empty());
  }
}

BOOST_AUTO_TEST_CASE(a_change_of_the_cluster_is_not_put_to_several_nodes) {
  BOOST_TEST(admin::why_not_at_several(admin::ask_cluster{}).empty());
  BOOST_TEST(!admin::why_not_at_several(admin::change_cluster{rebalance{}}).empty());
}

BOOST_AUTO_TEST_SUITE_END()
