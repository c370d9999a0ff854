#include "actors/core/shard/profile_changes.hpp"

#include "actors/core/mail/sent_profiles.hpp"

#include <boost/test/unit_test.hpp>

using namespace parley;
using namespace std::chrono_literals;

BOOST_AUTO_TEST_SUITE(profile_changes_test)

BOOST_AUTO_TEST_CASE(later_changes_do_not_postpone_the_first) {
  core::profile_changes changes;
  BOOST_TEST((changes.next_deadline() == never));
  changes.add({1, 1}, 10s, 3);
  changes.add({2, 2}, 10500ms, 3);
  changes.add({1, 1}, 10900ms, 3);
  BOOST_TEST((changes.next_deadline() == 11s));
  BOOST_TEST(changes.take().users->size() == 2U);
  BOOST_TEST((changes.next_deadline() == never));
}

BOOST_AUTO_TEST_CASE(a_shard_tells_at_most_200_inboxes_a_second) {
  core::profile_changes changes;
  changes.add({1, 1}, 0s, 2'000);
  BOOST_TEST((changes.next_deadline() == 10s));
}

BOOST_AUTO_TEST_CASE(a_connection_finds_only_the_users_that_it_has) {
  core::profile_changes changes;
  core::sent_profiles sent;
  std::vector<user_id> both;
  for (uint32_t i = 0; i < 600; ++i) {
    user_id user{1000 - i, i};
    if (i % 2 == 0)
      changes.add(user, 0s, 1);
    if (i % 3 == 0)
      sent.add(user);
    if (i % 6 == 0)
      both.push_back(user);
  }
  std::ranges::sort(both);
  sent.mark_outdated(changes.take());
  BOOST_TEST((sent.take_outdated() == both));
}

BOOST_AUTO_TEST_SUITE_END()
