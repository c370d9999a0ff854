#include "tests/actors/fixture.hpp"

#include <boost/test/unit_test.hpp>

#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(outgoing_router_suite)

using namespace parley;

/// Stands in for sessions. A parcel's `close` tells it from the others.
struct noting_sink final : parcel_sink {
  bool take(parcel& x) override {
    taken.emplace_back(x.to, x.close);
    return true;
  }

  bool log_in_now() override {
    return false;
  }

  actor_info show() const override {
    return {};
  }

  facts describe() const override {
    return {};
  }

  std::vector<std::pair<session_id, ec>> taken;
};

BOOST_FIXTURE_TEST_CASE(a_session_gets_its_parcels_of_a_burst_together_and_in_order, node_fixture) {
  noting_sink sink;
  auto& thread = dir->io_threads.front();
  session_id ada{1};
  session_id bob{2};
  thread.sessions.open(ada, {}, &sink);
  thread.sessions.open(bob, {}, &sink);
  for (auto mark : {ec::stopping, ec::internal})
    for (auto to : {bob, ada})
      thread.outgoing.put({parcel{.to = to, .frames = {}, .login = {}, .close = mark}});
  caf::anon_send(thread.outgoing_router, caf::unit);
  run();
  decltype(sink.taken) expected{
    {ada, ec::stopping}, {ada, ec::internal}, {bob, ec::stopping}, {bob, ec::internal}};
  BOOST_TEST((sink.taken == expected));
  thread.sessions.close(ada);
  thread.sessions.close(bob);
}

BOOST_AUTO_TEST_SUITE_END()
