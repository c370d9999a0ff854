#include "actors/core/cluster/link_route.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(link_route_test)

using namespace parley;
using namespace parley::core;
using namespace std::chrono_literals;

namespace {

const relay_route detour{{3}};

enum class path : uint8_t { up, one_way, down };

struct fixture {
  link_route x;
  link_route::time now = 1h;

  void pass(link_route::time time, path direct, const relay_route& offered = detour) {
    peer_frame arrived;
    arrived.hears_receiver = direct == path::up;
    for (auto until = now + time; now < until; now += 100ms) {
      if (direct != path::down)
        x.take(arrived, now);
      x.choose(offered, now);
    }
  }
};

} // namespace

BOOST_FIXTURE_TEST_CASE(a_path_that_fails_in_either_direction_is_avoided, fixture) {
  for (auto fault : {path::down, path::one_way}) {
    pass(10s, path::up);
    BOOST_TEST(x.via().empty());
    pass(4s, fault);
    BOOST_TEST((x.via() == detour));
  }
}

BOOST_FIXTURE_TEST_CASE(a_flapping_path_is_not_used_again, fixture) {
  pass(4s, path::down);
  for (int i = 0; i < 5; ++i) {
    pass(3s, path::up);
    BOOST_TEST((x.via() == detour));
    pass(1s, path::one_way);
  }
  pass(100ms, path::up, {});
  BOOST_TEST(x.via().empty());
}

BOOST_FIXTURE_TEST_CASE(a_node_that_has_died_is_not_sought_through_others, fixture) {
  pass(10s, path::up);
  x.disconnected();
  pass(500ms, path::down); // The third node has not reported its own broken connection yet.
  BOOST_TEST(x.via().empty());
}

BOOST_AUTO_TEST_CASE(a_frame_follows_its_route_and_never_loops) {
  peer_frame x;
  x.to = {9};
  x.via = {{3}, {4}};
  BOOST_TEST((next_hop(x, {3}) == node_id{4}));
  BOOST_TEST((next_hop(x, {4}) == node_id{9}));
  BOOST_TEST(!next_hop(x, {9}));
  BOOST_TEST(!next_hop(x, {5}));
  x.via.push_back({3});
  BOOST_TEST(!next_hop(x, {3}));
}

BOOST_AUTO_TEST_SUITE_END()
