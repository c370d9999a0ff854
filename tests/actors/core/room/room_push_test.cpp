#include "tests/actors/core/room/room_on_disk.hpp"
#include "tests/actors/core/with_clocks.hpp"

#include "schema/limits/push.hpp"
#include "schema/limits/rich.hpp"

BOOST_AUTO_TEST_SUITE(room_push_test)

using namespace parley;
using namespace parley::testing;
using namespace std::chrono_literals;

namespace {

using users = std::set<user_id>;

/// A room of ada, bob and cyd, who are online, on a node with a push app.
struct fixture : with_clocks<room_on_disk> {
  fixture() {
    make("ada", {"bob", "cyd"});
    turn_on();
  }

  void turn_on() {
    room->follow(std::make_shared<const cluster_settings>(
      cluster_settings{.version = 1, .push = {{{"ios"}}}}));
    outbox.clear();
  }

  void grow_to(size_t members) {
    for (size_t i = 3; i < members; ++i)
      say("ada", wire::invite{id, {"u" + std::to_string(i)}});
    outbox.clear();
  }

  /// Returns the notes that are written until so much time has passed.
  std::vector<record::push_note> notes_within(std::chrono::microseconds time) {
    for (auto end = now.steady + time; now.steady < end;) {
      pass(std::min(std::max(room->next_deadline(), now.steady + 1ms), end) - now.steady);
      step(room_event{tick{}});
    }
    std::vector<record::push_note> result;
    for (auto& x : std::exchange(outbox, {}))
      if (!x.note.empty())
        result.push_back(x.note);
    return result;
  }

  ptrdiff_t fan_outs_after_recall(seq_t seq) {
    say("ada", change("ada", {seq, wire::revision_kind::recall}));
    return std::ranges::count_if(notes_within(1min), &record::push_note::fan_out);
  }

  static users named(const std::vector<record::push_note>& all) {
    BOOST_REQUIRE(all.size() == 1u);
    return {all[0].users.begin(), all[0].users.end()};
  }

  seq_t ring() {
    return seq_of(ask("ada", text("ada", "call", {.alert = wire::alert::ring})));
  }

  user_id ada = user_of("ada");
  user_id bob = user_of("bob");
  user_id cyd = user_of("cyd");
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, fixture)

BOOST_AUTO_TEST_CASE(after_the_delay_a_note_names_all_but_those_online_who_have_read) {
  auto seq = write("ada", "words");
  step(room_event{receipt{bob, {seq, seq}, {seq, seq}}});
  BOOST_TEST(notes_within(limits::push_delay - 1us).empty());
  BOOST_TEST((named(notes_within(limits::tasks_pause)) == users{cyd}));
  BOOST_TEST(notes_within(1min).empty());
  BOOST_TEST(room->timer() == 0);
}

BOOST_AUTO_TEST_CASE(a_note_that_is_the_only_task_needs_no_read_and_leaves_no_timer) {
  write("ada", "words");
  auto before = reads;
  BOOST_TEST(notes_within(2 * limits::push_delay).size() == 1u);
  BOOST_TEST(reads == before);
  BOOST_TEST(rows_in(keys::tasks(id, 0, INT64_MAX)).empty());
  BOOST_TEST(rows_in(keys::timers(shard_of(id), 0, INT64_MAX)).empty());
}

BOOST_AUTO_TEST_CASE(the_timer_is_in_the_append_of_the_message_and_outlives_a_crash) {
  holds_commits = true;
  say("ada", text("ada", "one"));
  BOOST_TEST((held.size() == 1u && rows_in(keys::tasks(id, 0, INT64_MAX)).size() == 1u));
  release_commits();
  auto last = write("ada", "two");
  wake();
  turn_on();
  auto all = notes_within(1min);
  BOOST_REQUIRE(all.size() == 2u);
  BOOST_TEST((all[1].seq == last && all[1].users.size() == 3u));
}

BOOST_AUTO_TEST_CASE(without_an_app_or_for_edits_and_reactions_nothing_is_planned) {
  wake();
  auto seq = write("ada", "words");
  turn_on();
  say("ada", change("ada", {seq, wire::revision_kind::edit, {{}, "other words"}}));
  say("bob", change("bob", {seq, wire::revision_kind::react, {}, "+1"}));
  BOOST_TEST((room->timer() == 0 && notes_within(1min).empty()));
}

BOOST_AUTO_TEST_CASE(a_large_room_waits_for_each_member_between_notes) {
  grow_to(limits::notified_members);
  size_t count = 0;
  for (int second = 0; second < 60; ++second) {
    write("ada", "words");
    count += notes_within(1s).size();
  }
  BOOST_TEST(count == 6u);
}

BOOST_AUTO_TEST_CASE(a_crowded_room_notes_only_the_mentioned_and_a_sender_who_is_offline) {
  grow_to(limits::notified_members + 1);
  write("ada", "words");
  BOOST_TEST(notes_within(1min).empty());
  auto seq = seq_of(ask("ada", text("ada", "you", {.mentions = {"Bob", "bob", "eve"}})));
  auto all = notes_within(0s);
  BOOST_TEST((named(all) == users{bob} && all[0].crowded && all[0].due == now.wall + 3'000'000));
  say("ada", change("ada", {seq, wire::revision_kind::recall}));
  BOOST_TEST((named(notes_within(1min)) == users{bob}));
  write("u3", "words");
  BOOST_TEST((named(notes_within(1min)) == users{user_of("u3")}));
  say("ada", wire::invite{id, {"service"}});
  say("service", text("service", "listen", {.mention_all = true}));
  BOOST_TEST((named(notes_within(0s)) == users{user_of("service")}));
}

BOOST_AUTO_TEST_CASE(a_mention_of_all_and_its_end_are_fanned_out_once_all_nodes_can) {
  grow_to(257);
  auto announce = [this] {
    return seq_of(ask("ada", text("ada", "listen", {.mention_all = true})));
  };
  auto fan_outs = [this](std::chrono::seconds time) {
    return std::ranges::count_if(notes_within(time), &record::push_note::fan_out);
  };
  rules.format = 12;
  announce();
  BOOST_TEST(fan_outs(1min) == 0);
  rules.format = 13;
  auto seq = announce();
  BOOST_TEST(fan_outs(2s) == 0);
  BOOST_TEST(fan_outs(1min) == 1);
  say("ada", change("ada", {seq, wire::revision_kind::recall}));
  BOOST_TEST(fan_outs(1min) == 1);
  say("ada", change("ada", {write("ada", "words"), wire::revision_kind::recall}));
  BOOST_TEST(fan_outs(1min) == 0);
  say("ada", wire::set_disappearing{id, {}, 30});
  announce();
  BOOST_TEST(fan_outs(20s) == 1);
  BOOST_TEST(fan_outs(1min) == 1);
}

BOOST_AUTO_TEST_CASE(the_recall_of_a_message_that_notified_before_the_room_grew_reaches_all) {
  rules.format = 13;
  auto early = write("ada", "words");
  BOOST_TEST(notes_within(1min).size() == 1u);
  grow_to(257);
  auto late = write("ada", "more words");
  wake();
  turn_on();
  BOOST_TEST(fan_outs_after_recall(late) == 0);
  BOOST_TEST(fan_outs_after_recall(early) == 1);
}

BOOST_AUTO_TEST_CASE(the_recall_of_a_message_from_before_format_13_reaches_all) {
  rules.format = 13;
  wake(); // Without a push app the row records nothing, like that of an earlier release.
  auto early = write("ada", "words");
  grow_to(257);
  turn_on();
  auto late = write("ada", "more words");
  BOOST_TEST(fan_outs_after_recall(late) == 0);
  BOOST_TEST(fan_outs_after_recall(early) == 1);
}

BOOST_AUTO_TEST_CASE(retention_tells_those_who_have_not_read_the_last_message) {
  rules.keep = {{.seconds = uint64_t{48} * 3600}};
  wake();
  turn_on();
  write("ada", "replaced by the next one");
  auto notes_after = [this](std::chrono::microseconds time) {
    pass(time);
    return notes_within(1s);
  };
  BOOST_TEST(notes_after(1h).size() == 1u);
  auto last = write("ada", "words");
  step(room_event{receipt{bob, {last, last}, {last, last}}});
  BOOST_TEST(notes_after(1min).size() == 1u);
  BOOST_TEST(notes_after(47h + 30min).empty());
  BOOST_TEST(history("cyd").front().seq == last);
  BOOST_TEST((named(notes_after(1h)) == users{cyd}));
}

BOOST_AUTO_TEST_CASE(a_ring_is_noted_at_once_but_not_twice_in_a_row_nor_among_many) {
  ring();
  auto all = notes_within(0s);
  BOOST_TEST((named(all) == users{bob, cyd} && all[0].ring && all[0].due == now.wall));
  ring();
  BOOST_TEST(notes_within(0s).empty());
  notes_within(1min);
  grow_to(limits::ringing_members + 1);
  ring();
  BOOST_TEST(notes_within(0s).empty());
  BOOST_TEST(!notes_within(1min).at(0).ring);
}

BOOST_AUTO_TEST_CASE(a_message_that_disappears_is_noted_again) {
  say("ada", wire::set_disappearing{id, {}, 10});
  write("ada", "words");
  BOOST_TEST(notes_within(9s).size() == 1u);
  BOOST_TEST(notes_within(1min).size() == 1u);
  BOOST_TEST(rows_in(keys::tasks(id, 0, INT64_MAX)).empty());
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
