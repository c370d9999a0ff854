#include "actors/threads/scheduled.hpp"
#include "tests/actors/threads/system.hpp"

#include <caf/all.hpp>

#include <boost/test/unit_test.hpp>

#include <stdexcept>
#include <string>

// The system has no worker: each case runs its actors by itself.

BOOST_AUTO_TEST_SUITE(letters_suite)

using namespace parley;
using namespace parley::testing;

using diary_actor = caf::typed_actor<caf::reacts_to<int>, caf::reacts_to<std::string>>;
using diary_base = scheduled<diary_actor::base>;

struct diary_state {
  std::string* lines = nullptr;
};

diary_actor::behavior_type diary(caf::stateful_actor<diary_state, diary_base>* actor,
                                 std::string* lines) {
  actor->state.lines = lines;
  actor->set_exception_handler([](std::exception_ptr&) { return caf::sec::runtime_error; });
  actor->attach_functor([lines] { *lines += "."; });
  return take_letters(
    actor, [](auto self, int x) { *self->state.lines += std::to_string(x); },
    [](auto, const std::string& x) { throw std::runtime_error{x}; });
}

struct diaries : scheduled_system {
  diaries() : scheduled_system(1, 0) {
    run();
  }

  ~diaries() {
    for (auto& x : {one, other})
      caf::anon_send_exit(x, caf::exit_reason::kill);
    run();
  }

  void run() {
    while (actors().queue().run_some(unit) || actors().queue().has_slow_actors()) {
      // On a busy machine, a turn ends before the queue is empty.
    }
  }

  static void send(const diary_actor& to, int x, urgency how) {
    static_cast<diary_base*>(caf::actor_cast<caf::abstract_actor*>(to))
      ->enqueue(caf::make_mailbox_element(nullptr, caf::make_message_id(), {}, x), how);
  }

  std::string lines;
  caf::scoped_execution_unit unit{&system};
  diary_actor one = system.spawn(diary, &lines);
  diary_actor other = system.spawn(diary, &lines);
};

BOOST_FIXTURE_TEST_CASE(letters_and_other_messages_keep_their_order, diaries) {
  caf::anon_send(one, 1);
  caf::anon_send(caf::actor_cast<caf::actor>(one), caf::make_message(2));
  caf::anon_send(one, 3);
  run();
  BOOST_TEST(lines == "123");
}

BOOST_FIXTURE_TEST_CASE(a_handler_that_throws_ends_its_actor, diaries) {
  caf::anon_send(one, 1);
  caf::anon_send(one, std::string{"on purpose"});
  caf::anon_send(one, 2);
  run();
  BOOST_TEST(lines == "1.");
}

BOOST_FIXTURE_TEST_CASE(an_exit_between_two_letters_ends_the_actor_there, diaries) {
  caf::anon_send(one, 1);
  caf::anon_send_exit(one, caf::exit_reason::user_shutdown);
  caf::anon_send(one, 2);
  run();
  BOOST_TEST(lines == "1.");
}

BOOST_FIXTURE_TEST_CASE(an_urgent_message_is_not_left_behind, diaries) {
  caf::anon_send<caf::message_priority::high>(one, 1);
  run();
  BOOST_TEST(lines == "1");
}

BOOST_FIXTURE_TEST_CASE(an_actor_that_a_crowd_has_woken_runs_behind_others, diaries) {
  send(one, 1, urgency::low);
  send(one, 2, urgency::usual);
  send(other, 3, urgency::usual);
  run();
  BOOST_TEST(lines == "312");
}

BOOST_FIXTURE_TEST_CASE(a_message_of_high_urgency_takes_its_actor_out_of_the_slow_lane, diaries) {
  send(one, 1, urgency::low);
  send(one, 2, urgency::high);
  send(other, 3, urgency::usual);
  run();
  BOOST_TEST(lines == "123");
}

BOOST_AUTO_TEST_SUITE_END()
