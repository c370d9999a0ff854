#include "schema/limits/messages.hpp"
#include "schema/limits/requests.hpp"
#include "tests/node/one_node.hpp"

#include <boost/test/unit_test.hpp>

// What a client that asks too much or reads too little does to itself and to others.

BOOST_AUTO_TEST_SUITE(overload_test)

using namespace parley;
using namespace parley::testing;

namespace {

constexpr size_t mib = 1 << 20;

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, one_node)

BOOST_AUTO_TEST_CASE(more_than_the_credit_is_refused_and_may_come_later) {
  constexpr uint64_t count = 3000;
  bob.close();
  std::string burst;
  for (uint64_t i = 1; i <= count; ++i)
    burst +=
      wire::encode(wire::client_frame{i + 10'000, wire::send{{}, "bob", i, i - 1, {{}, "x"}}})
        .bytes();
  ada.write(burst);
  auto eve = import_person(node, "eve");
  auto kit = import_person(node, "kit");
  for (seq_t i = 1; i <= 20; ++i) {
    eve.text_stored("kit", "others go on");
    BOOST_TEST(kit.message()->seq == i);
  }
  uint64_t refused = 0;
  seq_t last = 0;
  std::vector<uint64_t> again;
  for (uint64_t i = 1; i <= count; ++i) {
    auto x = ada.answer(i + 10'000);
    if (auto sent = x.as<wire::sent>()) {
      BOOST_REQUIRE(sent->seq == last + 1);
      last = sent->seq;
      BOOST_REQUIRE(again.empty()); // Nothing overtakes what was refused.
      continue;
    }
    auto error = x.as<wire::error>();
    BOOST_REQUIRE(error != nullptr);
    BOOST_REQUIRE((error->code == ec::no_credit || error->code == ec::out_of_order));
    BOOST_REQUIRE(error->retryable);
    refused += error->code == ec::no_credit;
    again.push_back(i);
  }
  BOOST_TEST(refused > 0u);
  for (auto i : again)
    BOOST_REQUIRE((ada.ask<wire::sent>(wire::send{{}, "bob", i, i - 1, {{}, "x"}})->seq == i));
  bob.reconnect(node);
  for (seq_t i = 1; i <= count; ++i)
    BOOST_REQUIRE(bob.message()->seq == i);
  BOOST_TEST(!bob.has_push<wire::message>());
}

BOOST_AUTO_TEST_CASE(large_sends_take_credit_by_their_size) {
  std::string burst;
  std::string body(limits::text_bytes, 'x');
  for (uint64_t i = 1; i <= 40; ++i)
    burst +=
      wire::encode(wire::client_frame{i + 1000, wire::send{{}, "bob", i, 0, {{}, body}}}).bytes();
  ada.write(burst);
  for (uint64_t i = 1; i <= 40; ++i) {
    auto x = ada.answer(i + 1000);
    auto error = x.as<wire::error>();
    BOOST_TEST(
      (error == nullptr || error->code == ec::no_credit || error->code == ec::client_id_too_old));
  }
}

BOOST_AUTO_TEST_CASE(a_client_that_never_reads_stays_cheap_and_loses_nothing) {
  constexpr uint64_t count = 2000;
  std::string padding(16'000, '.');
  store(ada, "bob", 1, count, padding); // Fills what the store keeps in memory.
  bob.close();
  device deaf{node, "bob", bob.token(), {{ada.with("bob"), count}}, 4096};
  deaf.ask<wire::conversations_page>(wire::list_conversations{{}, 0});
  auto before = node.resident();
  store(ada, "bob", count + 1, 2 * count, padding);
  // It may also ask and not read.
  for (int i = 0; i < 500; ++i)
    deaf.say(wire::read_history{ada.with("bob"), 1, 0, 0});
  auto eve = import_person(node, "eve");
  auto kit = import_person(node, "kit");
  for (seq_t i = 1; i <= 100; ++i) {
    eve.text_stored("kit", "others go on");
    BOOST_TEST(kit.message()->seq == i);
  }
#ifdef __SANITIZE_ADDRESS__ // Which has fences around all that is allocated.
  constexpr auto bound = 60 * mib;
#else
  constexpr auto bound = 40 * mib;
#endif
  // The allocator gives freed memory back a second later.
  wait_until("the node holds little more than the 32 MiB that were stored",
             [&] { return node.resident() < before + bound; });
  deaf.close();
  bob.reconnect(node, {{ada.with("bob"), count}});
  for (seq_t i = count + 1; i <= 2 * count; ++i)
    BOOST_REQUIRE(bob.message()->seq == i);
  BOOST_TEST(!bob.has_push<wire::message>());
}

BOOST_AUTO_TEST_CASE(a_crowd_that_never_reads_costs_a_window_each) {
  constexpr int crowd = 40;
  std::vector<device> deaf;
  std::vector<std::string> names;
  for (int i = 0; i < crowd; ++i) {
    names.push_back("deaf" + std::to_string(i));
    auto token = import_person(node, names.back()).token();
    deaf.emplace_back(node, names.back(), token, std::vector<wire::cursor>{}, 4096);
  }
  auto room =
    ada.ask<wire::change>(wire::create_room{1, "room", {names.begin(), names.end()}, false})->room;
  std::string body(16'000, '.');
  uint64_t counter = 0;
  auto say = [&](int times) {
    for (int i = 0; i < times; ++i) {
      ++counter;
      ada.ask<wire::sent>(wire::send{room, {}, counter, 0, {{}, body}});
    }
  };
  say(100); // More than a window.
  auto before = node.resident();
  say(400);
  auto grown = static_cast<double>(node.resident()) - static_cast<double>(before);
  BOOST_TEST_MESSAGE("grew by " << grown / mib << " MiB");
  // What was stored, and not 400 messages for each of them (240 MiB).
  BOOST_TEST(grown < 48.0 * mib);
}

// Takes limits::dead_after; ask for it by name.
BOOST_AUTO_TEST_CASE(a_client_that_never_reads_is_forgotten_once_it_was_closed,
                     *boost::unit_test::disabled()) {
  store(ada, "bob", 1, 60, std::string(16'000, '.'));
  auto before = node.open_files();
  std::vector<device> deaf;
  for (int i = 0; i < 8; ++i) { // Each login closes the one before.
    deaf.emplace_back(node, "bob", bob.token(), std::vector<wire::cursor>{}, 4096);
    for (int j = 0; j < 150; ++j) {
      deaf.back().say(wire::read_history{ada.with("bob"), 1, 0, 0});
      // Answered after the other one's.
      ada.ask<wire::history_page>(wire::read_history{ada.with("bob"), 1, 1, 0});
    }
  }
  wait_until("it has enough of them",
             [&] { return node.log().find("reason=unresponsive") != std::string::npos; });
  wait_until(
    "the node forgets them", [&] { return node.open_files() <= before + 3; },
    limits::dead_after + patience);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
