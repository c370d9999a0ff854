#include "tests/support/cluster_process.hpp"
#include "tests/support/device.hpp"
#include "tests/support/swarm_process.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(cluster_full_test)

using namespace parley;
using namespace parley::testing;

BOOST_AUTO_TEST_CASE(a_full_node_sends_clients_on_and_is_not_offered_until_it_has_room) {
  cluster_process nodes{3, {}, {{3, {"--connections", "8"}}}};
  auto is_offered = [&nodes] {
    auto welcome = welcome_of(nodes[1]);
    return std::ranges::count(welcome->nodes, nodes[3].endpoint()) == 1;
  };
  wait_until("node 3 is offered", is_offered);
  swarm_process crowd{nodes[3].endpoint(),
                      nodes[1].data_dir() / "service.token",
                      {"--scenario", "idle", "--users", "90", "--seconds", "3600"}};
  crowd.wait_until_loading();  // All are online, although they began with only that address.
  std::deque<raw_client> more; // They take any places that are left.
  wait_until("node 3 names the others", [&] {
    auto& late = more.emplace_back(nodes[3].port());
    late.say(wire::hello{});
    auto said = late.take("an answer", [](auto&) { return true; });
    auto refusal = said.as<wire::closing>();
    if (refusal == nullptr || refusal->elsewhere.empty())
      return false;
    BOOST_TEST(refusal->why.code == ec::too_many_connections);
    BOOST_TEST(refusal->why.retry_after_ms == 0u);
    return !is_offered();
  });
  more.clear();
  crowd.call_off();
  BOOST_TEST(crowd.finish().status == 0);
  wait_until("node 3 is offered again", is_offered);
}

BOOST_AUTO_TEST_SUITE_END()
