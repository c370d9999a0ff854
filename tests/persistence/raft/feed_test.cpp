#include "tests/persistence/raft/replica.hpp"

BOOST_AUTO_TEST_SUITE(raft_feed_test)

using namespace parley;
using namespace parley::testing;

group_options small_limits() {
  auto x = options_of({me, she, he});
  x.snapshot_threshold = 8;
  x.snapshot_trailing = 2;
  x.append_bytes = 2000;
  x.window_bytes = 6000;
  x.tail_bytes = 3000;
  x.keep_log_for = 1s;
  return x;
}

/// She keeps up with it; he does what a test says.
struct leader : replica {
  leader() : replica(small_limits()) {
    lead();
  }

  /// One entry of a kilobyte for each heartbeat.
  void commit(int count) {
    for (; count != 0; --count) {
      BOOST_REQUIRE((group.propose(entry(std::string(1000, 'x')), 1, now) == verdict::accepted));
      tick();
      sync();
      acknowledge(she);
    }
  }

  void he_answers(index_t rejected, index_t last) {
    forget();
    hear(he, group.term(), append_entries_result{rejected, last});
  }

  std::vector<append_entries> sent_to_him() {
    std::vector<append_entries> result;
    for (auto& x : said<append_entries>())
      if (x.to == he)
        result.push_back(std::get<append_entries>(x.body));
    return result;
  }

  size_t entries_sent_to_him() {
    size_t result = 0;
    for (auto& x : sent_to_him())
      result += x.entries.size();
    return result;
  }

  /// He rejects the last heartbeat with an empty log.
  index_t mark_offered_to_him() {
    sync(); // That may write a mark, which the next one makes durable.
    sync();
    he_answers(sent_to_him().back().prev_log_index, 0);
    return std::get<install_snapshot>(said<install_snapshot>().at(0).body).snapshot.last_index;
  }

  /// He begins a copy and is at it for 100 entries. The mark of the copy.
  index_t he_copies() {
    commit(30);
    auto mark = mark_offered_to_him();
    for (int i = 0; i < 20; ++i) {
      he_answers(0, 0);
      commit(5);
    }
    return mark;
  }

  index_t cut() const {
    return written<save_snapshot>(*this).back().last;
  }
};

BOOST_FIXTURE_TEST_CASE(a_follower_gets_one_letter_more_than_the_log_grows_up_to_a_limit, leader) {
  commit(10);
  he_answers(0, 2);
  BOOST_TEST(entries_sent_to_him() == 2u);
  commit(3);
  BOOST_TEST(entries_sent_to_him() == 5u);
  commit(3);
  BOOST_TEST(entries_sent_to_him() == 6u);
}

BOOST_FIXTURE_TEST_CASE(a_purge_takes_the_last_entry_too_and_followers_need_no_copy, leader) {
  commit(3);
  auto last = group.last_index();
  auto purge = [&] {
    group.purge_before(last + 1);
    tick();
    sync();
    sync();
    return is_cut_before(disk, shard, last + 1);
  };
  he_answers(0, last - 1);
  BOOST_TEST(!purge());
  he_answers(0, last);
  BOOST_TEST(purge());
  BOOST_TEST(cut() == last);
  he_answers(0, last);
  commit(1);
  BOOST_TEST(entries_sent_to_him() == 1u);
  he_answers(last + 1, last); // The letter was lost.
  BOOST_TEST(entries_sent_to_him() == 1u);
  BOOST_TEST(said<install_snapshot>().empty());
}

BOOST_FIXTURE_TEST_CASE(a_late_answer_has_nothing_sent_twice, leader) {
  he_answers(0, 2);
  commit(5);
  BOOST_TEST(entries_sent_to_him() == 5u);
}

BOOST_FIXTURE_TEST_CASE(a_lost_letter_is_sent_again_once, leader) {
  he_answers(0, 2);
  commit(4);
  he_answers(4, 3);
  BOOST_TEST(sent_to_him().at(0).prev_log_index == 3u);
  he_answers(5, 3);
  BOOST_TEST(sent_to_him().empty());
}

BOOST_FIXTURE_TEST_CASE(a_long_copy_goes_on_with_entries_and_then_the_log_is_cut, leader) {
  for (auto has = he_copies(); has < group.last_index();) {
    he_answers(0, has);
    for (auto& x : sent_to_him()) {
      BOOST_REQUIRE_EQUAL(x.prev_log_index, has);
      has += x.entries.size();
    }
    BOOST_REQUIRE(!sent_to_him().empty());
  }
  tick();
  BOOST_TEST(cut() + 12 >= group.last_index());
}

BOOST_FIXTURE_TEST_CASE(an_offer_stands_until_a_later_probe_is_rejected, leader) {
  auto mark = he_copies();
  sync();
  he_answers(mark, 0);
  tick();
  BOOST_TEST(said<install_snapshot>().empty());
  BOOST_TEST(cut() < mark);
  BOOST_TEST(mark_offered_to_him() > mark);
  tick();
  BOOST_TEST(cut() > mark);
}

BOOST_FIXTURE_TEST_CASE(no_log_is_kept_for_a_silent_follower, leader) {
  auto mark = he_copies();
  BOOST_TEST(cut() < mark);
  commit(12);
  BOOST_TEST(cut() > mark);
}

BOOST_FIXTURE_TEST_CASE(no_log_is_kept_on_a_disk_without_room, leader) {
  auto mark = he_copies();
  disk.fill();
  tick();
  disk.drain();
  BOOST_TEST(cut() > mark);
  BOOST_TEST(mark_offered_to_him() > cut());
}

BOOST_FIXTURE_TEST_CASE(old_entries_come_from_disk_and_damage_there_is_fatal, leader) {
  auto mark = he_copies();
  disk.spoil(keys::log_entry(shard, mark + 1));
  he_answers(0, mark);
  BOOST_TEST(!seen.fatal.empty());
  BOOST_TEST(seen.letters.empty());
}

BOOST_FIXTURE_TEST_CASE(a_start_leaves_a_long_log_on_disk, leader) {
  auto mark = he_copies();
  persisted found;
  BOOST_REQUIRE(load_group(disk, shard, found).ok());
  BOOST_TEST(found.first == mark);
  BOOST_TEST(found.entries.size() < 12u);
}

BOOST_AUTO_TEST_SUITE_END()
