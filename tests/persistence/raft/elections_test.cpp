#include "tests/persistence/raft/replica.hpp"

// A client waits for the slowest of many elections, so none may wait for libraft's timeout.

BOOST_AUTO_TEST_SUITE(raft_elections_test)

using namespace parley;
using namespace parley::testing;

namespace {

constexpr term_t old_term = 2;

/// Follows `she`, with two entries on disk.
struct follower : replica {
  explicit follower(node_id self = me) : replica(options_as(self)) {
    sync();
    hear(she, old_term, entries_after(1, 1, 1, old_term, entry().bytes(), 0));
    sync();
  }

  static group_options options_as(node_id self) {
    auto result = options_of({me, she, he});
    result.self = self;
    return result;
  }

  bool soon_asks_for_votes() {
    sync();
    forget();
    tick(2);
    sync();
    return !said<request_vote>().empty();
  }

  void lose_leader() {
    group.connected(she, false);
    BOOST_REQUIRE(soon_asks_for_votes());
  }

  void pass_pre_vote(node_id voter) {
    hear(voter, old_term + 1, request_vote_result{true, true});
    sync();
  }
};

constexpr request_vote pre_vote_with_shorter_log{1, 1, true, false};
constexpr request_vote pre_vote_with_same_log{2, old_term, true, false};
constexpr request_vote vote_with_same_log{2, old_term, false, false};
constexpr request_vote vote_with_longer_log{3, old_term, false, false};

} // namespace

BOOST_AUTO_TEST_CASE(losing_the_leader_brings_an_election_forward_and_losing_a_follower_does_not) {
  for (auto lost : {she, he}) {
    follower x;
    x.group.connected(lost, false);
    BOOST_TEST(x.soon_asks_for_votes() == (lost == she));
  }
}

BOOST_AUTO_TEST_CASE(a_last_letter_of_a_lost_leader_does_not_put_the_election_off) {
  for (auto is_back : {false, true}) {
    follower x;
    x.group.connected(she, false);
    x.group.connected(she, is_back);
    x.hear(she, old_term, append_entries{2, old_term, 0, {}});
    BOOST_TEST(x.soon_asks_for_votes() == !is_back);
  }
}

BOOST_AUTO_TEST_CASE(an_election_that_waited_for_the_disk_follows_the_write) {
  follower x;
  x.hear(she, old_term, entries_after(2, old_term, 1, old_term, entry().bytes(), 0));
  x.group.connected(she, false);
  x.tick(2);
  BOOST_TEST(x.said<request_vote>().empty());
  BOOST_TEST(x.soon_asks_for_votes());
}

BOOST_AUTO_TEST_CASE(a_replica_that_refuses_a_shorter_log_asks_again_itself) {
  follower x;
  x.lose_leader();
  BOOST_TEST(!x.soon_asks_for_votes());
  x.hear(he, old_term + 1, pre_vote_with_shorter_log);
  BOOST_TEST(x.soon_asks_for_votes());
}

BOOST_AUTO_TEST_CASE(a_shorter_log_starts_no_election_while_the_leader_lives) {
  follower x;
  x.hear(he, old_term + 1, pre_vote_with_shorter_log);
  BOOST_TEST(!x.soon_asks_for_votes());
}

BOOST_AUTO_TEST_CASE(a_replica_that_grants_a_vote_lets_the_candidate_win) {
  follower x;
  x.lose_leader();
  x.hear(he, old_term + 1, pre_vote_with_same_log);
  BOOST_TEST(!x.soon_asks_for_votes());
  x.hear(he, old_term + 1, vote_with_same_log);
  BOOST_TEST(!x.soon_asks_for_votes());
}

BOOST_AUTO_TEST_CASE(after_a_split_vote_only_the_lower_number_asks_again) {
  for (auto [self, rival] : {std::pair{me, he}, std::pair{he, me}}) {
    follower x{self};
    x.lose_leader();
    x.pass_pre_vote(rival);
    x.hear(rival, old_term + 1, vote_with_same_log);
    BOOST_TEST(x.soon_asks_for_votes() == (self == me));
  }
}

BOOST_AUTO_TEST_CASE(a_split_vote_is_left_to_the_longer_log) {
  follower x;
  x.lose_leader();
  x.pass_pre_vote(he);
  x.hear(he, old_term + 1, vote_with_longer_log);
  BOOST_TEST(!x.soon_asks_for_votes());
}

BOOST_AUTO_TEST_CASE(a_candidate_that_wins_after_a_split_vote_stays_leader) {
  follower x;
  x.group.connected(she, false);
  x.group.connected(she, true);
  BOOST_REQUIRE(x.soon_asks_for_votes());
  x.pass_pre_vote(she);
  x.hear(he, old_term + 1, vote_with_same_log);
  x.hear(she, old_term + 1, request_vote_result{true, false});
  x.sync();
  x.acknowledge(she);
  x.tick(3);
  BOOST_TEST((x.group.role() == role{role_kind::leader, me, old_term + 1}));
}

BOOST_AUTO_TEST_SUITE_END()
