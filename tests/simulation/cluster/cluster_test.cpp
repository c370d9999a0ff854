#include "schema/assertion.hpp"
#include "tests/simulation/cluster/cluster_world.hpp"
#include "tests/support/from_environment.hpp"

#include <boost/test/unit_test.hpp>

#include <iostream>

// Lives of a whole cluster and its clients, each from a seed. See
// cluster_world.hpp for what runs and what is judged.

using namespace parley;
using namespace parley::simulation;
using testing::from_environment;

namespace {

/// Empty if the life kept every promise.
std::string live(uint64_t seed, const cluster_setting& setting, std::ostream* trace,
                 cluster_counts& counts) {
  BOOST_TEST_INFO_SCOPE("PARLEY_SEED=" << seed); // For a failed assertion.
  cluster_world world{seed, setting};
  world.trace = trace;
  auto why = world.live();
  counts += world.counts;
  return why;
}

/// Who was away for a moment must fetch the whole shard.
const cluster_setting far_behind{
  .snapshot_threshold = 8, .snapshot_trailing = 2, .copy_page_bytes = 500};

/// Nodes join, leave, are replaced; their shards move.
const cluster_setting come_and_go{
  .comers = 3, .snapshot_threshold = 20, .snapshot_trailing = 5, .log_bytes = 4'000};

/// People block, ban and report each other, the operator erases; some nodes miss it. The checker
/// counts erased messages as unread, as the first format does.
const cluster_setting troubled{.troubled = true,
                               .format = record::format_released,
                               .life_ms = 8'000,
                               .snapshot_threshold = 30,
                               .snapshot_trailing = 20};

/// The faults of a minority stay. With more nodes than replicas, a shard may lose its majority.
const cluster_setting lasting_of_three{.lasting_faults = true, .life_ms = 2'000};
const cluster_setting lasting_of_five{
  .nodes = 5, .replicas = 3, .lasting_faults = true, .life_ms = 2'000};

/// Empty also if an assertion fails first, because the checker must find the fault by itself.
std::string live_with_fault(uint64_t seed, const cluster_setting& mutated) {
  auto usual = set_assertion_handler([](const failed_assertion& x) { throw x; });
  std::string why;
  try {
    cluster_counts counts;
    why = live(seed, mutated, nullptr, counts);
  } catch (const failed_assertion& x) {
    BOOST_TEST_MESSAGE("seed " << seed << ": " << x.condition);
  }
  set_assertion_handler(usual);
  return why;
}

/// Some life goes wrong only because a node forgets to do `what`.
void must_bite(bool cluster_mutations::* what, const cluster_setting& setting) {
  constexpr uint64_t seeds = 2000;
  auto mutated = setting;
  mutated.mutations.*what = true;
  for (uint64_t seed = 1; seed <= seeds; ++seed) {
    cluster_counts counts;
    auto why = live_with_fault(seed, mutated);
    if (!why.empty() && live(seed, setting, nullptr, counts).empty()) {
      BOOST_TEST_MESSAGE("seed " << seed << ": " << why);
      BOOST_TEST(!why.empty());
      return;
    }
  }
  BOOST_ERROR("nobody notices");
}

void live_many(const cluster_setting& setting, uint64_t usual_lives = 100) {
  cluster_counts counts;
  if (auto seed = from_environment("PARLEY_SEED", 0)) {
    BOOST_CHECK_EQUAL(live(seed, setting, &std::cout, counts), "");
    return;
  }
  auto first = from_environment("PARLEY_FIRST_SEED", 1);
  auto lives = from_environment("PARLEY_SEEDS", usual_lives);
  for (uint64_t seed = first; seed < first + lives; ++seed) {
    auto why = live(seed, setting, nullptr, counts);
    BOOST_REQUIRE_MESSAGE(why.empty(), "PARLEY_SEED=" << seed << ": " << why);
  }
  BOOST_TEST_MESSAGE(lives << " lives: " << in_words(counts));
  if (setting.troubled && lives >= 100) {
    for (auto what : trouble::tallied)
      BOOST_TEST(counts.of[what] != 0, what);
    for (auto what : snoop::tallied)
      BOOST_TEST(counts.of[what] != 0, what);
  }
  if (setting.growing && lives >= 50)
    for (auto what : {"finished", "interrupted", "late", "begun again", "caught up", "read along"})
      BOOST_TEST(counts.of[what] != 0, what);
}

} // namespace

BOOST_AUTO_TEST_CASE(three_nodes_keep_every_promise) {
  live_many({});
}

BOOST_AUTO_TEST_CASE(five_nodes_keep_every_promise) {
  live_many({.nodes = 5});
}

BOOST_AUTO_TEST_CASE(full_disks_cost_nobody_a_message) {
  live_many({.full_disks = true});
}

BOOST_AUTO_TEST_CASE(copies_of_shards_lose_nothing) {
  live_many(far_behind);
}

BOOST_AUTO_TEST_CASE(nodes_come_and_go_and_nobody_loses_a_message) {
  live_many(come_and_go);
}

BOOST_AUTO_TEST_CASE(real_stores_keep_every_promise) {
  for (auto setting : {cluster_setting{}, far_behind, come_and_go}) {
    setting.real_disks = true;
    live_many(setting, 1);
  }
}

BOOST_AUTO_TEST_CASE(people_are_safe_under_changing_leaders) {
  live_many(troubled);
}

BOOST_AUTO_TEST_CASE(messages_grow_under_changing_leaders) {
  live_many({.growing = true}, 60);
}

BOOST_AUTO_TEST_CASE(three_nodes_answer_while_faults_last) {
  live_many(lasting_of_three, 40);
}

BOOST_AUTO_TEST_CASE(five_nodes_answer_while_faults_last) {
  live_many(lasting_of_five, 40);
}

BOOST_AUTO_TEST_CASE(a_link_that_is_not_relayed_is_noticed) {
  must_bite(&cluster_mutations::never_relay, lasting_of_three);
}

BOOST_AUTO_TEST_CASE(a_leader_with_a_hung_disk_is_noticed) {
  must_bite(&cluster_mutations::ignore_disk, lasting_of_three);
}

BOOST_AUTO_TEST_CASE(a_leader_with_a_wrong_clock_is_noticed) {
  must_bite(&cluster_mutations::trust_own_clock, lasting_of_three);
}

BOOST_AUTO_TEST_CASE(a_log_that_keeps_what_was_erased_is_noticed) {
  must_bite(&cluster_mutations::keep_erased_log, troubled);
}

BOOST_AUTO_TEST_CASE(a_read_that_asks_nobody_is_noticed) {
  must_bite(&cluster_mutations::read_without_asking, {});
}

BOOST_AUTO_TEST_CASE(an_answer_before_the_commit_is_noticed) {
  must_bite(&cluster_mutations::answer_at_once, {});
}

BOOST_AUTO_TEST_CASE(rooms_that_outlive_their_epoch_are_noticed) {
  must_bite(&cluster_mutations::serve_any_epoch, {});
}

BOOST_AUTO_TEST_CASE(a_copy_without_its_mark_is_noticed) {
  auto setting = far_behind;
  setting.format = record::format_released; // Few lives meet this fault, and one of these does.
  must_bite(&cluster_mutations::forget_replacing, setting);
}

BOOST_AUTO_TEST_CASE(a_dropped_note_is_noticed) {
  must_bite(&cluster_mutations::drop_notes, {});
}

BOOST_AUTO_TEST_CASE(sessions_that_are_not_shown_again_are_noticed) {
  must_bite(&cluster_mutations::never_show_sessions, {});
}
