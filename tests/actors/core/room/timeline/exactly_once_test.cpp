#include "actors/core/room/timeline/exactly_once.hpp"
#include "tests/actors/core/room/room_parts.hpp"

BOOST_AUTO_TEST_SUITE(exactly_once_test)

using namespace parley;

namespace {

struct exactly_once_fixture : testing::room_parts {
  core::exactly_once results{room, log, reads};

  /// Asks until the results of the device are there.
  void know(const origin& who, std::vector<record::client_id> stored = {}) {
    if (results.know(who, 1))
      return;
    rows found{out.loads.back().token, ec::none, {{}}};
    if (!stored.empty())
      found.results[0].push_back({keys::client_id(room.id, who.user, who.device, 1),
                                  record::encode(std::span<const record::client_id>{stored})});
    BOOST_REQUIRE(reads.take(found));
    BOOST_REQUIRE(results.know(who, 1));
  }
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, exactly_once_fixture)

BOOST_AUTO_TEST_CASE(a_repeat_gets_the_first_answer_and_is_not_stored) {
  auto x = asked_by("ada", 1);
  know(*x.from);
  BOOST_REQUIRE(results.is_new(x, 1, 0, 42));
  results.store(x, 1, 42, wire::content{{}, "hello"});
  auto again = asked_by("ada", 2);
  BOOST_TEST(!results.is_new(again, 1, 0, 42));
  commit();
  BOOST_TEST(room.head == 1u);
  BOOST_TEST(std::get<wire::sent>(*answer_to(2)).seq == 1u);
}

BOOST_AUTO_TEST_CASE(another_text_under_the_same_id_is_a_conflict) {
  auto x = asked_by("ada", 1);
  know(*x.from);
  results.store(x, 1, 42, wire::content{});
  BOOST_TEST(!results.is_new(asked_by("ada", 2), 1, 0, 43));
  commit();
  BOOST_TEST(refusal_of(2) == ec::conflict);
}

BOOST_AUTO_TEST_CASE(what_was_refused_for_good_stays_refused) {
  auto x = asked_by("ada", 1);
  know(*x.from);
  results.refuse(x, 1, 42, ec::muted);
  BOOST_TEST(!results.is_new(asked_by("ada", 2), 1, 0, 42));
  results.refuse(asked_by("ada", 3), 2, 42, ec::retry); // Not for good.
  BOOST_TEST(results.is_new(asked_by("ada", 4), 2, 0, 42));
  commit();
  BOOST_TEST(refusal_of(2) == ec::muted);
}

BOOST_AUTO_TEST_CASE(results_of_an_earlier_life_count) {
  auto x = asked_by("ada", 1);
  know(*x.from, {{1, 5, 3, 3, 99, 42, ec::none}});
  BOOST_TEST(!results.is_new(x, 5, 0, 42));
  commit();
  BOOST_TEST(std::get<wire::sent>(*answer_to(1)).seq == 3u);
  BOOST_TEST(results.find({7}, 5) == 3u);
  BOOST_TEST(results.find({7}, 6) == 0u);
}

BOOST_AUTO_TEST_CASE(without_its_digest_a_result_takes_any_text_for_a_repeat) {
  auto x = asked_by("ada", 1);
  know(*x.from);
  results.store(x, 1, 42, wire::content{});
  results.forget_digests({1}, {});
  BOOST_TEST(!results.is_new(asked_by("ada", 2), 1, 0, 43));
  commit();
  BOOST_TEST(refusal_of(2) == ec::none);
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
