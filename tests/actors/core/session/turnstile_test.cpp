#include "actors/core/session/turnstile.hpp"

#include <boost/test/unit_test.hpp>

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

BOOST_AUTO_TEST_SUITE_END()
