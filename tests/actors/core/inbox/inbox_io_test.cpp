#include "schema/limits/engine.hpp"
#include "tests/actors/core/inbox/inbox_parts.hpp"

using namespace parley;

BOOST_FIXTURE_TEST_SUITE(inbox_io_test, testing::inbox_parts)

BOOST_AUTO_TEST_CASE(what_follows_a_write_follows_when_it_is_durable_and_in_order) {
  state.in_cluster = true;
  std::string done;
  io.commit({}, [&done] { done += "a"; });
  io.commit({}, [&done] { done += "b"; });
  io.commit({}, [&done] { done += "c"; });
  BOOST_TEST(done.empty());
  io.take(committed{2, ec::none});
  BOOST_TEST(done == "ab");
  BOOST_TEST(!io.idle());
  io.take(committed{3, ec::none});
  BOOST_TEST(done == "abc");
  BOOST_TEST(io.idle());
}

BOOST_AUTO_TEST_CASE(on_a_single_node_an_empty_commit_waits_only_for_earlier_writes) {
  io.commit({}, [] {});
  BOOST_TEST(out.appends.empty());
  io.take(io.empty_commits().value_or(committed{}));
  BOOST_TEST(io.idle());

  effect cursor;
  cursor.put(keys::cursor(ada, {1}, chat), record::encode(record::cursor{1}));
  io.write_lazily(std::move(cursor));
  io.commit({}, [] {});
  BOOST_TEST(!io.empty_commits());
  BOOST_REQUIRE(out.appends.size() == 2u);
  io.take(committed{out.appends.back().number, ec::none});
  BOOST_TEST(io.idle());
}

BOOST_AUTO_TEST_CASE(what_is_too_large_for_one_append_is_several_and_done_with_the_last) {
  effect large;
  std::string bytes(limits::append_bytes / 2, 'x');
  for (uint64_t i = 0; i < 4; ++i)
    large.put(keys::cursor(ada, {i}, chat), frame{bytes});
  auto done = false;
  io.commit(std::move(large), [&done] { done = true; });
  BOOST_REQUIRE(out.appends.size() > 1u);
  size_t rows = 0;
  for (auto& x : out.appends) {
    BOOST_TEST(x.what.bytes <= limits::append_bytes);
    rows += x.what.rows.size();
  }
  BOOST_TEST(rows == 4u);
  io.take(committed{out.appends.size() - 1, ec::none});
  BOOST_TEST(!done);
  io.take(committed{out.appends.size(), ec::none});
  BOOST_TEST(done);
}

BOOST_AUTO_TEST_CASE(a_write_behind_one_that_uses_the_reserve_cannot_make_it_fail) {
  auto write = [this](bool frees) {
    effect change;
    change.put(keys::cursor(ada, {1}, chat), record::encode(record::cursor{1}));
    change.frees = frees;
    io.commit(std::move(change), [] {});
    return out.appends.back().what.frees;
  };
  BOOST_TEST(!write(false));
  BOOST_TEST(write(true));
  BOOST_TEST(write(false));
  io.take(committed{2, ec::none});
  BOOST_TEST(!write(false));
}

BOOST_AUTO_TEST_CASE(an_operator_learns_why_the_write_of_a_command_failed) {
  state.in_cluster = true;
  for (uint64_t ticket : {5, 6}) {
    io.commit({}, [] {});
    io.expect_outcome(ticket);
  }
  io.take(committed{1, ec::none});
  io.fail(ec::storage_full);
  BOOST_REQUIRE(out.outcomes.size() == 1u);
  BOOST_TEST((out.outcomes[0].ticket == 6 && out.outcomes[0].code == ec::storage_full));
}

BOOST_AUTO_TEST_CASE(an_answer_from_memory_waits_until_the_state_is_known_to_be_the_newest) {
  state.in_cluster = true;
  io.answer_from_memory(asked(4), wire::done{});
  BOOST_TEST(!is_answered(4));
  io.take(committed{1, ec::none});
  BOOST_TEST(is_answered(4));
}

BOOST_AUTO_TEST_CASE(a_confirmed_leader_answers_alone_only_while_it_leads) {
  state.in_cluster = true;
  auto answers_alone = [this](uint64_t led_epoch) {
    auto request = asked(4);
    request.leader_confirmed = true;
    state.led_epoch = led_epoch;
    io.take(committed{out.appends.size()});
    auto before = out.appends.size();
    io.answer_from_memory(request, wire::done{});
    return out.appends.size() == before && io.empty_commits();
  };
  BOOST_TEST(answers_alone(state.epoch));
  BOOST_TEST(!answers_alone(0));
  BOOST_TEST(!answers_alone(state.epoch + 1));
}

BOOST_AUTO_TEST_CASE(who_asked_for_a_write_that_is_refused_hears_of_it) {
  state.in_cluster = true;
  io.commit_for(asked(4), {}, [] { BOOST_ERROR("it is not durable"); });
  io.write_droppable({});
  state.failure = ec::storage_full;
  io.fail(ec::storage_full);
  BOOST_TEST(is_answered(4));
  io.take(committed{2, ec::none});
  BOOST_TEST(io.idle());
}

BOOST_AUTO_TEST_CASE(rows_of_an_earlier_life_are_not_expected) {
  core::inbox_io earlier{state, {6}};
  earlier.load({{}}, [](const rows&) {});
  io.load({{}}, [](const rows&) {});
  BOOST_REQUIRE(out.loads.size() == 2u);
  BOOST_TEST(!io.expects({out.loads[0].token, ec::none, {}}));
  BOOST_TEST(io.expects({out.loads[1].token, ec::none, {}}));
}

BOOST_AUTO_TEST_SUITE_END()
