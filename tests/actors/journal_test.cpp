#include "tests/actors/fixture.hpp"

#include "schema/identity.hpp"
#include "schema/limits/engine.hpp"
#include "tests/support/spawn_lambda.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(journal_test)

using namespace parley;

namespace {

struct journal_fixture : node_fixture {
  std::vector<committed> answers;

  writer_actor writer = testing::spawn_lambda<writer_actor::pointer>(
    system, [this](auto) -> writer_actor::behavior_type {
      return {[this](const committed& x) { answers.push_back(x); }};
    });

  void append_row(uint64_t writer_number, uint64_t number, uint64_t epoch = 1,
                  bool droppable = false) {
    append x{shard_id{0}, epoch, writer_id{writer_number}, number, {}, droppable};
    x.what.put(keys::account(user_id{writer_number, number}), frame{"12345678"});
    caf::send_as(writer, dir->journal, std::move(x));
  }

  void append_lazily(uint64_t writer_number, uint64_t number) {
    append x{shard_id{0}, 1, writer_id{writer_number}, number, {}, true};
    x.lazy = true;
    x.what.put(keys::account(user_id{writer_number, number}), frame{"12345678"});
    caf::anon_send(dir->journal, std::move(x));
    run();
  }
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(journal_suite, journal_fixture)

BOOST_AUTO_TEST_CASE(writes_what_came_together_in_one_batch) {
  auto before = disk->writes();
  for (uint64_t i = 1; i <= 5; ++i)
    append_row(1, i);
  run();
  BOOST_TEST(disk->writes() == before + 1);
  BOOST_REQUIRE_EQUAL(answers.size(), 1u);
  BOOST_TEST(answers[0].upto == 5u);
  BOOST_TEST((answers[0].code == ec::none));
}

BOOST_AUTO_TEST_CASE(one_sync_covers_all_appends_that_wait_even_between_timers) {
  journal_watch watch;
  for (uint64_t i = 1; i <= 5; ++i) {
    append_row(1, i);
    watch.look(dir->journal);
  }
  run();
  BOOST_TEST(disk->writes() == 1u);
  BOOST_TEST(disk->rows() == 5u);
}

BOOST_AUTO_TEST_CASE(a_write_that_has_just_begun_does_not_count_as_a_quick_one) {
  using namespace std::chrono_literals;
  auto& gauges = dir->journal_gauges;
  gauges.begin_write(10s);
  BOOST_TEST(gauges.take_longest_write(10s + 1ms).count() == 0);
  BOOST_TEST((gauges.take_longest_write(11s) == 1s));
}

BOOST_AUTO_TEST_CASE(shows_what_is_written_behind_and_leaves_it_to_the_log) {
  append x{shard_id{0}, 1, writer_id{1}, 1, {}};
  x.what.put(keys::applied({0}), record::encode(record::counter{7}));
  x.behind = true;
  caf::send_as(writer, dir->journal, std::move(x));
  run();
  BOOST_REQUIRE_EQUAL(answers.size(), 1u);
  BOOST_TEST((answers[0].code == ec::none));
  BOOST_TEST(disk->rows() == 1u);
  BOOST_TEST(disk->writes() == 0u);
  disk->crash();
  BOOST_TEST(disk->rows() == 0u);
}

BOOST_AUTO_TEST_CASE(lazy_appends_share_one_sync_after_a_while_and_get_no_answer) {
  for (uint64_t second = 1; second <= 2; ++second) {
    append_lazily(1, second);
    append_lazily(2, second);
    BOOST_TEST(disk->writes() == second - 1);
    pass(limits::lazy_append_waits);
    BOOST_TEST(disk->writes() == second);
  }
  BOOST_TEST(disk->rows() == 4u);
  BOOST_TEST(answers.empty());
}

BOOST_AUTO_TEST_CASE(an_awaited_append_takes_lazy_ones_along_at_once) {
  append_lazily(1, 1);
  append_row(2, 1);
  run();
  BOOST_TEST(disk->writes() == 1u);
  BOOST_TEST(disk->rows() == 2u);
  BOOST_TEST(answers.size() == 1u);
}

BOOST_AUTO_TEST_CASE(a_writer_that_asks_is_answered_when_its_lazy_appends_are_durable) {
  append_lazily(1, 1);
  caf::send_as(writer, dir->journal, append{shard_id{0}, 1, writer_id{1}, 2, {}});
  run();
  BOOST_TEST(disk->rows() == 1u);
  BOOST_TEST(answers.at(0).upto == 2u);
}

BOOST_AUTO_TEST_CASE(answers_nothing_before_the_write) {
  append_row(1, 1);
  scheduler.run_once(); // Takes the append, not yet the flush.
  BOOST_TEST(answers.empty());
  BOOST_TEST(disk->rows() == 0u);
  run();
  BOOST_TEST(answers.size() == 1u);
}

BOOST_AUTO_TEST_CASE(refuses_an_append_of_another_epoch) {
  append_row(1, 1, 7);
  run();
  BOOST_REQUIRE_EQUAL(answers.size(), 1u);
  BOOST_TEST((answers[0].code == ec::retry));
  BOOST_TEST(disk->rows() == 0u);
}

BOOST_AUTO_TEST_CASE(refuses_everything_of_a_writer_after_one_refusal) {
  disk->fill();
  append_row(1, 1);
  run();
  disk->drain();
  append_row(1, 2);
  append_row(2, 1);
  run();
  BOOST_REQUIRE_EQUAL(answers.size(), 3u);
  BOOST_TEST((answers[0].code == ec::storage_full));
  BOOST_TEST((answers[1].code == ec::retry));
  BOOST_TEST((answers[2].code == ec::none));
  BOOST_TEST(disk->rows() == 1u);
}

BOOST_AUTO_TEST_CASE(finds_out_by_itself_that_the_disk_has_room_again) {
  journal_watch watch;
  disk->fill();
  append_row(1, 1);
  run();
  BOOST_TEST((dir->last_write == ec::storage_full));
  watch.look(dir->journal);
  run();
  BOOST_TEST((dir->last_write == ec::storage_full));
  disk->drain();
  watch.look(dir->journal);
  run();
  BOOST_TEST((dir->last_write == ec::none));
}

BOOST_AUTO_TEST_CASE(is_known_to_hang_by_what_it_leaves_waiting) {
  journal_watch watch;
  for (unsigned seconds = 0; seconds < 5; ++seconds)
    BOOST_TEST(watch.look(dir->journal) == seconds);
  run();
  BOOST_TEST(watch.look(dir->journal) == 0u);
}

BOOST_AUTO_TEST_CASE(drops_only_cursors_while_the_disk_is_full) {
  disk->fill();
  append_row(1, 1, 1, true);
  run();
  disk->drain();
  append_row(1, 2);
  run();
  BOOST_REQUIRE_EQUAL(answers.size(), 2u);
  BOOST_TEST((answers[0].code == ec::none));
  BOOST_TEST((answers[1].code == ec::none));
}

BOOST_AUTO_TEST_CASE(drops_only_cursors_after_a_failed_sync) {
  disk->tear(memory_store::torn::lost);
  append_row(1, 1);
  run();
  append_row(2, 1, 1, true);
  run();
  append_row(2, 2);
  run();
  BOOST_REQUIRE_EQUAL(answers.size(), 3u);
  BOOST_TEST((answers[0].code == ec::storage_failed));
  BOOST_TEST((answers[1].code == ec::none));
  BOOST_TEST((answers[2].code == ec::storage_failed));
}

BOOST_AUTO_TEST_CASE(never_writes_again_after_a_failed_sync) {
  disk->tear(memory_store::torn::lost);
  append_row(1, 1);
  run();
  append_row(2, 1);
  run();
  BOOST_REQUIRE_EQUAL(answers.size(), 2u);
  BOOST_TEST((answers[0].code == ec::storage_failed));
  BOOST_TEST((answers[1].code == ec::storage_failed));
}

BOOST_AUTO_TEST_CASE(writes_what_it_has_before_it_fences_a_writer) {
  append_row(1, 1);
  caf::anon_send(dir->journal, fence{writer_id{1}});
  append_row(1, 2);
  run();
  BOOST_REQUIRE_EQUAL(answers.size(), 2u);
  BOOST_TEST(answers[0].upto == 1u);
  BOOST_TEST((answers[0].code == ec::none));
  BOOST_TEST((answers[1].code == ec::retry));
  BOOST_TEST(disk->rows() == 1u);
}

BOOST_AUTO_TEST_CASE(remembers_whom_it_refused_for_as_long_as_that_matters) {
  auto remembered = [this] {
    auto handle = caf::actor_cast<self_of<journal_actor, journal_state>>(dir->journal);
    for (auto& x : handle->state.describe())
      if (x.name == "writers-refused")
        return std::get<int64_t>(x.value);
    return int64_t{0};
  };
  for (uint64_t i = 1; i <= 10; ++i) {
    caf::anon_send(dir->journal, fence{writer_id{i}});
    pass(limits::refused_writers_kept / 2);
  }
  BOOST_TEST(remembered() >= 2);
  BOOST_TEST(remembered() <= 4);
  append_row(10, 1);
  run();
  BOOST_TEST((answers.back().code == ec::retry));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
