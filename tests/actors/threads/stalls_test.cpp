#include "actors/observed.hpp"
#include "actors/threads/stalls.hpp"
#include "tests/actors/threads/system.hpp"

#include <caf/all.hpp>

#include <boost/test/unit_test.hpp>

#include <future>
#include <string>
#include <thread>

BOOST_AUTO_TEST_SUITE(stalls_suite)

using namespace std::chrono_literals;
using namespace parley;
using namespace parley::testing;

using napper_actor = caf::typed_actor<caf::reacts_to<std::string>, caf::reacts_to<caf::unit_t>>;

struct napper_state {
  static constexpr const char* name = "napper";

  void describe_stall(caf::mailbox_element&, core::stall& out) const {
    out.of = last_word;
  }

  std::string last_word;
  std::promise<void>* done = nullptr;
};

void stall_this_thread() {
  std::this_thread::sleep_for(limits::stall_after + 30ms);
}

napper_actor::behavior_type napper(self_of<napper_actor, napper_state> actor,
                                   std::promise<void>* done) {
  actor->state.done = done;
  describe_stalls_of(actor);
  return take_letters(
    actor,
    [](auto self, const std::string& x) {
      self->state.last_word = x;
      stall_this_thread();
    },
    [](auto self, caf::unit_t) {
      self->state.last_word.clear();
      self->state.done->set_value();
      self->quit();
    });
}

/// Returns "KIND ACTOR WORK;" for each stall of `of`.
std::string stalls_of(const std::string& of) {
  std::string result;
  auto all = stalls().describe();
  for (auto& row : all.front().facts) {
    auto text = [&row](size_t i) { return std::get<std::string>(row.facts[i].value); };
    if (text(4) == of)
      result += text(1) + " " + text(2) + " " + text(3) + ";";
  }
  return result;
}

template <caf::spawn_options How>
void check_a_slow_step(const std::string& word) {
  std::promise<void> done;
  scheduled_system threads{1, 1};
  auto actor = threads.system.spawn<How>(napper, &done);
  caf::anon_send(actor, word);
  caf::anon_send(actor, caf::unit);
  done.get_future().wait();
  BOOST_TEST(stalls_of(word) == "step napper str;");
}

BOOST_AUTO_TEST_CASE(a_slow_step_is_recorded_with_its_actor_and_message) {
  check_a_slow_step<caf::no_spawn_options>("on a worker");
  check_a_slow_step<caf::detached>("detached");
}

BOOST_AUTO_TEST_CASE(a_stall_is_not_recorded_again_as_part_of_a_longer_one) {
  std::thread{[] {
    using kind = core::stall::kind;
    record_stall({kind::sync, "journal", "nested", "first"}, 1s, 2s);
    record_stall({kind::step, "journal", "nested", "outer"}, 1s, 2s + 4ms);
    record_stall({kind::sync, "journal", "nested", "next"}, 2s - 4ms, 3s);
  }}.join();
  BOOST_TEST(stalls_of("nested") == "sync journal next;sync journal first;");
}

BOOST_AUTO_TEST_SUITE_END()
