#include "tests/actors/core/room/room_on_disk.hpp"

BOOST_AUTO_TEST_SUITE(held_responses_test)

using namespace parley;
using namespace parley::testing;
using namespace std::chrono_literals;

namespace {

/// Ada has sent her first message to Bob, and their lists do not have the chat yet.
struct fixture : room_on_disk {
  uint64_t first = 0;

  fixture() {
    delivers_outbox = false;
    first = send(1);
  }

  uint64_t send(uint64_t counter) {
    return say("ada", wire::send{{}, "bob", counter, 0, {{}, "hello"}});
  }

  void deliver() {
    step(room_event{outbox_delivered{outbox.back().version}});
  }
};

} // namespace

BOOST_FIXTURE_TEST_CASE(a_new_chat_acknowledges_once_both_lists_have_it, fixture) {
  auto second = send(2);
  BOOST_TEST(answers.empty());
  deliver();
  BOOST_TEST(seq_of(answer_to(first)) == 1u);
  BOOST_TEST(seq_of(answer_to(second)) == 2u);
  BOOST_TEST(seq_of(answer_to(send(3))) == 3u);
}

BOOST_FIXTURE_TEST_CASE(a_retry_after_a_crash_waits_for_the_lists_too, fixture) {
  wake();
  auto retry = send(1);
  BOOST_TEST(answers.empty());
  deliver();
  BOOST_TEST(seq_of(answer_to(retry)) == 1u);
}

BOOST_FIXTURE_TEST_CASE(an_unreachable_list_delays_the_response_by_five_seconds, fixture) {
  auto due = now.steady + 5s;
  BOOST_TEST((room->next_deadline() <= due));
  now.steady = due - 1us;
  step(room_event{tick{}});
  BOOST_TEST(answers.empty());
  now.steady = due;
  step(room_event{tick{}});
  BOOST_TEST(seq_of(answer_to(first)) == 1u);
}

BOOST_FIXTURE_TEST_CASE(a_later_failed_write_does_not_refuse_the_stored_message, fixture) {
  holds_commits = true;
  auto second = send(2);
  step(committed{0, ec::storage_full});
  BOOST_TEST(seq_of(answer_to(first)) == 1u);
  BOOST_TEST(std::get<wire::error>(answer_to(second)).code == ec::storage_full);
}

BOOST_AUTO_TEST_SUITE_END()
