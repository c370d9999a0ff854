#include "actors/core/session/request_credit.hpp"

#include "schema/limits/files.hpp"
#include "schema/limits/requests.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(request_credit_test)

using namespace parley;
using namespace std::chrono_literals;

namespace {

struct request_credit_fixture {
  core::session_commons node;
  core::request_credit credit{node};

  bool take(uint64_t number, size_t bytes = 8, wire::client_body body = wire::send{}) {
    std::string zeros(bytes, '\0');
    return credit.take({number, std::move(body), frame{zeros}}, shard_id{3}, 1h);
  }
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, request_credit_fixture)

BOOST_AUTO_TEST_CASE(so_many_requests_may_be_open_and_an_answer_makes_place) {
  for (uint64_t i = 1; i <= limits::credit_sends; ++i)
    BOOST_REQUIRE(take(i));
  BOOST_TEST(credit.used_up());
  BOOST_TEST(!take(0));
  BOOST_TEST((credit.give_back(1) == std::optional{std::chrono::microseconds{1h}}));
  BOOST_TEST(take(0));
}

BOOST_AUTO_TEST_CASE(one_large_request_may_always_be_made) {
  BOOST_TEST(take(1, limits::credit_bytes + 8));
  BOOST_TEST(!take(2));
}

BOOST_AUTO_TEST_CASE(the_node_gets_back_what_a_connection_had) {
  take(1, 16);
  take(2, 8, wire::put_file{});
  BOOST_TEST(node.credit_used == 24);
  BOOST_TEST(node.pieces_used == 8);
  BOOST_TEST(node.requests_unanswered.size() == 2u);
  BOOST_TEST(!credit.give_back(7).has_value());
  credit.give_all_back();
  BOOST_TEST(node.credit_used == 0);
  BOOST_TEST(node.pieces_used == 0);
  BOOST_TEST(node.requests_unanswered.size() == 0u);
}

BOOST_AUTO_TEST_CASE(a_request_is_stuck_after_a_second_unless_it_pulls_a_feed) {
  take(1, 8, wire::pull{});
  BOOST_TEST(!credit.oldest_timed().has_value());
  take(2);
  BOOST_TEST(node.requests_unanswered.stuck(1h - 1s).count == 0u);
  BOOST_TEST(node.requests_unanswered.stuck(1h + 999ms).count == 0u);
  for (auto age : {2s, 15s, 25s}) {
    auto stuck = node.requests_unanswered.stuck(1h + age);
    BOOST_TEST(stuck.count == 1u);
    BOOST_TEST((stuck.oldest <= age && stuck.oldest > age - 300ms));
  }
  credit.give_back(2);
  BOOST_TEST(node.requests_unanswered.stuck(1h + 2s).count == 0u);
  BOOST_TEST(node.requests_unanswered.size() == 1u);
}

BOOST_AUTO_TEST_CASE(when_others_use_up_the_node_nothing_is_taken) {
  node.credit_used = limits::node_credit_bytes + 1;
  BOOST_TEST(!take(1));
  node.credit_used = 0;
  node.pieces_used = limits::node_piece_bytes + 1;
  BOOST_TEST(!take(1, 8, wire::put_file{}));
  BOOST_TEST(take(1)); // Messages have nothing to do with that.
}

BOOST_AUTO_TEST_CASE(those_of_a_lost_shard_are_found) {
  take(1);
  BOOST_TEST(credit.of(unsure{uint64_t{1} << 3, {}}).size() == 1u);
  BOOST_TEST(credit.of(unsure{uint64_t{1} << 4, {}}).empty());
  BOOST_TEST(credit.of(shard_id{3}).size() == 1u);
  BOOST_TEST(credit.before(1h).size() == 1u);
  BOOST_TEST(credit.before(59min).empty());
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
