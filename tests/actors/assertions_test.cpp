#include "actors/assertions.hpp"

#include "actors/chat/shard.hpp"
#include "tests/actors/client_fixture.hpp"
#include "tests/support/own_process.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(assertions_test)

using namespace parley;
using namespace parley::testing;

namespace {

/// The journal never confirms an append that was not made, so this breaks a precondition.
const committed impossible{1'000'000, ec::none};

struct running_node : client_fixture {
  running_node() {
    import("bob");
    ada = log_in("ada", import("ada"));
  }

  ~running_node() {
    set_assertion_handler(before);
  }

  const auto& shard_core(shard_id id) {
    return *caf::actor_cast<self_of<shard_actor, shard_state>>(dir->shard(id))->state.core;
  }

  /// Returns the seq of the message, or 0.
  seq_t send(std::string_view to, uint64_t counter) {
    say(ada, ++number, wire::send{{}, to, counter, 0, {{}, "text"}});
    for (auto& bytes : heard(ada)) {
      auto said = *wire::decode_server(bytes);
      if (auto stored = std::get_if<wire::sent>(&said.body))
        return stored->seq;
    }
    return 0;
  }

  void break_each_of(const auto& awake) {
    awake.for_each([](auto, const auto& x) { caf::anon_send(x.who, impossible); });
    run();
  }

  assertion_handler before = set_assertion_handler(isolate_assertion);
  caf::io::connection_handle ada;
  uint64_t number = 10;
};

} // namespace

BOOST_FIXTURE_TEST_CASE(a_room_that_fails_is_counted_and_loaded_again, running_node) {
  BOOST_TEST(send("bob", 1) == 1u);
  auto chat = direct_conversation(user_of("ada"), user_of("bob"));
  break_each_of(shard_core(shard_of(chat)).awake_rooms());
  BOOST_TEST(dir->meters.total(counted::crashes) == 1u);
  BOOST_TEST(send("bob", 1) == 1u);
  BOOST_TEST(send("bob", 2) == 2u);
}

BOOST_FIXTURE_TEST_CASE(an_inbox_that_fails_ends_no_other_actor, running_node) {
  break_each_of(shard_core(shard_of(user_of("ada"))).awake_inboxes());
  BOOST_TEST(dir->meters.total(counted::crashes) == 1u);
  BOOST_TEST(send("bob", 1) == 1u);
}

BOOST_AUTO_TEST_CASE(a_failure_outside_of_rooms_and_inboxes_ends_the_node) {
  auto outcome = in_own_process([] {
    set_assertion_handler(isolate_assertion);
    std::ignore = run_isolated([] { PARLEY_ASSERT(impossible.upto == 0); });
    PARLEY_ASSERT(impossible.upto == 0);
    return std::string{"survived"};
  });
  BOOST_TEST(outcome == "exit status 1");
}

BOOST_AUTO_TEST_CASE(in_tests_a_failure_aborts_even_in_a_room) {
  auto outcome = in_own_process([] {
    std::ignore = run_isolated([] { PARLEY_ASSERT(impossible.upto == 0); });
    return std::string{"survived"};
  });
  BOOST_TEST(outcome == "signal " + std::to_string(SIGABRT));
}

BOOST_AUTO_TEST_SUITE_END()
