#include "tests/actors/core/room/room_on_disk.hpp"
#include "tests/actors/core/with_clocks.hpp"

// Who sends requests only gives them names, and a name holds for a day.

BOOST_AUTO_TEST_SUITE(room_named_test)

using namespace parley;
using namespace parley::testing;
using namespace std::chrono_literals;

namespace {

struct fixture : with_clocks<room_on_disk> {
  fixture() {
    make("ada", {"bob"});
    quiet = true;
  }

  static wire::send named(uint64_t name, std::string_view words) {
    return {id, {}, name, 0, {{}, words}};
  }

  wire::sent sent(uint64_t name, std::string_view words) {
    auto body = ask("ada", named(name, words));
    BOOST_REQUIRE(std::holds_alternative<wire::sent>(body));
    return std::get<wire::sent>(body);
  }
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, fixture)

BOOST_AUTO_TEST_CASE(names_need_not_rise) {
  BOOST_TEST(sent(9, "one").seq == 2u);
  BOOST_TEST(sent(5, "two").seq == 3u);
  BOOST_TEST(!sent(7, "three").repeated);
}

BOOST_AUTO_TEST_CASE(a_repeat_gets_the_first_answer_also_from_a_later_life) {
  auto first = sent(9, "one");
  for (int life = 0; life < 2; ++life) {
    auto again = sent(9, "one");
    BOOST_TEST(again.seq == first.seq);
    BOOST_TEST(again.time == first.time);
    BOOST_TEST(again.repeated);
    BOOST_TEST((refusal("ada", named(9, "other")) == ec::conflict));
    wake();
  }
  BOOST_TEST(history("bob").size() == 2u);
}

BOOST_AUTO_TEST_CASE(new_names_need_no_read_and_those_of_yesterday_are_still_repeats) {
  sent(1, "old");
  pass(24h);
  wake();
  sent(2, "new");
  sent(3, "new");
  auto before = reads;
  BOOST_TEST(!sent(4, "new").repeated);
  BOOST_TEST(sent(1, "old").repeated);
  BOOST_TEST(reads == before);
}

BOOST_AUTO_TEST_CASE(more_names_than_fit_into_memory_are_all_recognized) {
  for (uint64_t name = 1; name <= 4200; ++name, pass(1s))
    sent(name, "text");
  for (int life = 0; life < 2; ++life, wake())
    for (uint64_t name : {1, 2, 3, 2000, 4200})
      BOOST_TEST(sent(name, "text").repeated, name);
}

BOOST_AUTO_TEST_CASE(a_repeat_in_the_same_burst_is_one) {
  auto numbers = say_at_once("ada", {named(9, "one"), named(9, "one"), named(8, "two")});
  BOOST_TEST(seq_of(answer_to(numbers[0])) == 2u);
  BOOST_TEST(seq_of(answer_to(numbers[1])) == 2u);
  BOOST_TEST(seq_of(answer_to(numbers[2])) == 3u);
}

BOOST_AUTO_TEST_CASE(a_name_holds_for_a_day_and_is_free_after_some) {
  auto first = sent(9, "one");
  pass(24h);
  wake();
  BOOST_TEST(sent(9, "one").seq == first.seq);
  pass(48h);
  wake();
  BOOST_TEST(sent(9, "one").seq != first.seq);
}

BOOST_AUTO_TEST_CASE(names_of_one_user_are_none_of_another) {
  sent(9, "one");
  BOOST_TEST(seq_of(ask("bob", named(9, "mine"))) == 3u);
}

BOOST_AUTO_TEST_CASE(what_a_device_counts_and_what_it_names_do_not_mix) {
  sent(1, "named");
  quiet = false;
  BOOST_TEST(write("ada", "counted") == 3u); // Under the same number.
  BOOST_TEST((shown("bob", 2).device != shown("bob", 3).device));
}

BOOST_AUTO_TEST_CASE(a_refusal_is_repeated_as_well) {
  quiet = false;
  ask("ada", wire::change_members{id, {"bob"}, wire::member_change::mute, {}, wire::for_ever});
  quiet = true;
  BOOST_TEST((refusal("bob", named(9, "one")) == ec::muted));
  quiet = false;
  ask("ada", wire::change_members{id, {"bob"}, wire::member_change::mute});
  quiet = true;
  BOOST_TEST((refusal("bob", named(9, "one")) == ec::muted));
  BOOST_TEST((refusal("bob", named(10, "one")) == ec::none));
}

BOOST_AUTO_TEST_CASE(a_recall_takes_what_tells_of_the_text) {
  auto first = sent(9, "a secret");
  rules.forget_digests = true;
  BOOST_REQUIRE((refusal("ada", wire::revise{id, 10, 0, {first.seq, wire::revision_kind::recall}})
                 == ec::none));
  wake();
  BOOST_TEST(sent(9, "any other text").seq == first.seq); // Nothing is left to compare it with.
}

BOOST_AUTO_TEST_CASE(a_room_is_made_once_by_the_same_request) {
  struct : room_on_disk {
  } other;
  other.quiet = true;
  auto make = [&other](const char* title) {
    return other.say("ada", wire::create_room{1, title, {"bob"}});
  };
  make("room");
  BOOST_TEST(other.outbox.size() == 1u); // Who has read it answers.
  other.wake();
  BOOST_TEST(std::get<wire::change>(other.answer_to(make("room"))).repeated);
  BOOST_TEST((std::get<wire::error>(other.answer_to(make("another"))).code == ec::conflict));
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
