#include "actors/core/session/turnstile.hpp"

#include <boost/test/unit_test.hpp>

#include <vector>

BOOST_AUTO_TEST_SUITE(turnstile_test)

using parley::core::turnstile;

constexpr parley::shard_id shard{7};

BOOST_AUTO_TEST_CASE(lets_in_so_many_and_the_others_in_their_order) {
  turnstile<int> x{2};
  BOOST_TEST(x.enter(1, shard));
  BOOST_TEST(x.enter(2, shard));
  BOOST_TEST(!x.enter(3, shard));
  BOOST_TEST(!x.enter(4, shard));
  BOOST_TEST(x.waiting() == 2u);
  BOOST_TEST(x.leave(shard).value() == 3);
  BOOST_TEST(x.leave(shard).value() == 4);
  BOOST_TEST(!x.leave(shard));
  BOOST_TEST(!x.leave(shard));
  BOOST_TEST(x.enter(5, shard));
  BOOST_TEST(x.enter(6, shard));
  BOOST_TEST(!x.enter(7, shard));
}

BOOST_AUTO_TEST_CASE(a_shard_that_does_not_answer_holds_up_no_other) {
  turnstile<int> x{2};
  for (int i = 0; i < 10; ++i)
    x.enter(i, {63});
  BOOST_TEST(x.enter(10, shard));
  BOOST_TEST(!x.enter(11, shard));
  BOOST_TEST(x.leave(shard).value() == 11);
  BOOST_TEST(!x.leave(shard));
  BOOST_TEST(x.enter(12, shard));
}

/// Logs in 10,000 users whose logins take three round trips. Returns the logins in a second.
double rate_of_logins(std::chrono::milliseconds round_trip) {
  turnstile<int> x{8};
  x.set_round_trip(round_trip);
  std::vector<parley::shard_id> in_flight;
  constexpr int users = 10'000;
  for (int i = 0; i < users; ++i)
    if (parley::shard_id of{static_cast<uint8_t>(i % 64)}; x.enter(i, of))
      in_flight.push_back(of);
  std::chrono::duration<double> took{};
  for (; !in_flight.empty(); took += 3 * round_trip)
    std::erase_if(in_flight, [&x](auto of) { return !x.leave(of); });
  return users / took.count();
}

BOOST_AUTO_TEST_CASE(the_round_trip_does_not_limit_the_rate) {
  for (auto ms : {2, 10, 30, 80, 200})
    BOOST_TEST(rate_of_logins(std::chrono::milliseconds{ms}) > 4000);
}

BOOST_AUTO_TEST_CASE(a_line_gets_the_places_of_a_longer_round_trip) {
  turnstile<int> x{1};
  for (int i = 0; i < 10; ++i)
    x.enter(i, shard);
  BOOST_TEST(!x.admit_next(shard));
  x.set_round_trip(parley::limits::round_trip_per_login);
  BOOST_TEST(x.leave(shard).value() == 1);
  BOOST_TEST(x.admit_next(shard).value() == 2);
  BOOST_TEST(!x.admit_next(shard));
}

BOOST_AUTO_TEST_SUITE_END()
