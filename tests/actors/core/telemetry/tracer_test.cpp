#include "actors/core/telemetry/tracer.hpp"
#include "schema/limits/operators.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(tracer_test)

using namespace parley;

namespace {

constexpr conversation_id room{1, 1};
constexpr conversation_id other{2, 2};

trace_step step(seq_t seq, passed what, std::string user = "ada", conversation_id in = room) {
  return {static_cast<time_us>(100 + seq), in, seq, what, std::move(user), {}};
}

} // namespace

BOOST_AUTO_TEST_CASE(keeps_nothing_while_nobody_is_followed) {
  tracer all;
  BOOST_TEST(!all.on());
  all.note(step(1, passed::numbered));
  BOOST_TEST(all.steps_of(room, 0).empty());
}

BOOST_AUTO_TEST_CASE(follows_a_conversation_and_no_other) {
  tracer all;
  BOOST_TEST(all.follow({room, 1, 1000}));
  BOOST_TEST(all.on());
  all.note(step(1, passed::numbered));
  all.note(step(1, passed::pushed, "bob"));
  all.note(step(1, passed::numbered, "ada", other));
  BOOST_TEST(all.steps_of(room, 1).size() == 2u);
  BOOST_TEST(all.steps_of(other, 0).empty());
}

BOOST_AUTO_TEST_CASE(follows_what_a_user_sends_wherever_it_goes) {
  tracer all;
  BOOST_TEST(all.follow({std::string{"ada"}, 1, 1000}));
  all.note(step(1, passed::numbered));
  all.note(step(1, passed::pushed, "bob"));
  all.note(step(2, passed::numbered, "bob"));
  all.note(step(2, passed::pushed, "ada"));
  BOOST_TEST(all.steps_of(room, 0).size() == 2u);
}

BOOST_AUTO_TEST_CASE(an_acknowledgement_counts_for_all_that_it_covers) {
  tracer all;
  BOOST_TEST(all.follow({room, 2, 1000}));
  for (seq_t seq = 1; seq <= 10; ++seq)
    all.note(step(seq, passed::numbered));
  all.note(step(10, passed::acknowledged, "bob"), 5);
  BOOST_TEST(all.steps_of(room, 0).size() == 5u + 3u); // One in two; 6, 8 and 10.
  BOOST_TEST(all.steps_of(room, 4).size() == 1u);
  BOOST_TEST(all.steps_of(room, 6).size() == 2u);
}

BOOST_AUTO_TEST_CASE(ends_by_itself_and_when_it_is_told_to) {
  tracer all;
  BOOST_TEST(all.follow({room, 1, 105}));
  all.note(step(5, passed::numbered));
  BOOST_TEST(!all.on());
  BOOST_TEST(all.steps_of(room, 0).empty());
  BOOST_TEST(all.follow({room, 1, 1000}));
  all.stop();
  BOOST_TEST(!all.on());
  BOOST_TEST(all.rules().empty());
}

BOOST_AUTO_TEST_CASE(holds_so_much_and_no_more) {
  tracer all;
  for (uint64_t i = 0; i < limits::trace_rules; ++i)
    BOOST_TEST(all.follow({conversation_id{3, i + 1}, 1, 1000}));
  BOOST_TEST(!all.follow({room, 1, INT64_MAX}));
  all.stop();
  BOOST_TEST(all.follow({room, 1, INT64_MAX}));
  for (seq_t seq = 1; seq <= limits::trace_steps + 10; ++seq)
    all.note(step(seq, passed::numbered));
  BOOST_TEST(all.steps_of(room, 0).size() == limits::trace_steps);
  BOOST_TEST(all.steps_of(room, 10).empty());
  all.note(step(10, passed::acknowledged), 1);
  BOOST_TEST(all.steps_of(room, 10).empty()); // Nobody remembers it.
}

BOOST_AUTO_TEST_SUITE_END()
