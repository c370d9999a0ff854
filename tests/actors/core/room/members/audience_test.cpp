#include "actors/core/room/members/audience.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(audience_test)

using namespace parley;

BOOST_AUTO_TEST_CASE(those_of_a_shard_are_told_together_and_each_once) {
  core::audience online;
  const user_id a{0, 1};
  const user_id b{0, 2};
  const user_id far{UINT64_MAX, 1};
  for (auto user : {far, b, a, b})
    online.add(user);
  BOOST_TEST(online.size() == 3u);
  actions out;
  online.tell({1, 2}, show{}, out);
  BOOST_REQUIRE(out.tells.size() == 2u);
  BOOST_TEST((out.tells[0].to == std::vector{a, b}));
  BOOST_TEST((out.tells[1].to == std::vector{far}));
}

BOOST_AUTO_TEST_CASE(one_may_be_left_out_and_a_shard_with_nobody_else_hears_nothing) {
  core::audience online;
  online.add({0, 1});
  online.add({UINT64_MAX, 1});
  actions out;
  online.tell_some({1, 2}, show{}, out.tells, [](user_id x) { return x != user_id{0, 1}; });
  BOOST_REQUIRE(out.tells.size() == 1u);
  BOOST_TEST((out.tells[0].to == std::vector{user_id{UINT64_MAX, 1}}));
}

BOOST_AUTO_TEST_CASE(who_has_gone_is_told_no_more) {
  core::audience online;
  online.add({0, 1});
  BOOST_TEST(online.has({0, 1}));
  BOOST_TEST(online.remove({0, 1}));
  BOOST_TEST(!online.remove({0, 1}));
  actions out;
  online.tell({1, 2}, show{}, out);
  BOOST_TEST(out.tells.empty());
}

BOOST_AUTO_TEST_SUITE_END()
