#include "actors/core/shard/outbox_relay.hpp"
#include "persistence/memory_store.hpp"
#include "persistence/query.hpp"

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <random>

BOOST_AUTO_TEST_SUITE(outbox_relay_fan_out_test)

using namespace parley;
using namespace std::chrono_literals;

namespace {

const conversation_id school{1, 1};
const conversation_id club{1, 2};

/// A relay whose inboxes confirm the notes that `arrives` lets through.
struct fixture {
  memory_store disk;
  moment now{1'700'000'000'000'000, 1h};
  std::optional<core::outbox_relay> relay;
  uint64_t lives = 0;
  std::function<bool(user_id)> arrives = [](user_id) { return true; };
  std::map<user_id, std::vector<seq_t>> received;
  std::set<user_id> addressed;

  fixture() {
    restart();
  }

  void put(const key& at, frame value) {
    effect change;
    change.put(at, std::move(value));
    BOOST_REQUIRE(disk.write({&change, 1}).ok());
  }

  /// A past member follows each present one. The ids of present members are even.
  void add_members(conversation_id room, uint64_t count) {
    for (uint64_t i = 0; i < 2 * count; ++i) {
      record::member x;
      x.name = "member";
      x.joined = 1;
      x.left = i % 2;
      put(keys::member(room, {room.low, i}), record::encode(x));
    }
  }

  void announce(conversation_id room, seq_t seq) {
    record::outbox row{room, seq | keys::outbox_of_absence, wire::conversation_kind::room, {}};
    row.note = {.seq = seq, .due = now.wall, .fan_out = true};
    put(keys::outbox(room, row.version), record::encode(row));
    step(relay_event{outbox_added{row, {}, 0}});
  }

  void restart() {
    relay.emplace(shard_of(school), writer_id{++lives}, 1);
    actions out;
    relay->start(out);
    carry(out);
  }

  template <class... Event>
  void step(Event&&... x) {
    actions out;
    relay->step(std::forward<Event>(x)..., now, out);
    carry(out);
  }

  void carry(const actions& out) {
    for (auto& x : out.appends) {
      BOOST_REQUIRE(disk.write({&x.what, 1}).ok());
      step(committed{x.number, ec::none}, writer_id{lives});
    }
    for (auto& x : out.loads) {
      rows found{x.token, ec::none, {}};
      BOOST_REQUIRE(run_query(disk, x.queries.at(0), found.results.emplace_back()).ok());
      step(found);
    }
    for (auto& x : out.inboxes) {
      auto& note = std::get<missed_messages>(x.what);
      BOOST_REQUIRE(is_slow(x.what) && x.to.low % 2 == 0);
      addressed.insert(x.to);
      if (!arrives(x.to))
        continue;
      received[x.to].push_back(note.what.seq);
      step(relay_event{outbox_confirmed{note.conversation, note.version, x.to}});
    }
  }

  void run_for(std::chrono::microseconds time) {
    auto end = now.steady + time;
    while (relay->next_deadline() <= end) {
      now.steady = std::max(now.steady, relay->next_deadline());
      step(relay_event{tick{}});
    }
    now.steady = end;
  }

  ptrdiff_t notified_of(seq_t seq) const {
    return std::ranges::count_if(received,
                                 [seq](auto& x) { return std::ranges::count(x.second, seq) != 0; });
  }

  size_t outbox_rows() const {
    std::vector<row> found;
    BOOST_REQUIRE(run_query(disk, {keys::outbox(shard_of(school))}, found).ok());
    return found.size();
  }
};

} // namespace

BOOST_FIXTURE_TEST_CASE(a_burst_costs_each_member_two_notes_at_a_limited_rate, fixture) {
  add_members(school, 3200);
  for (seq_t seq = 1; seq <= 10; ++seq) {
    announce(school, seq);
    run_for(100ms);
    BOOST_TEST(outbox_rows() <= 2u);
  }
  BOOST_TEST(received.size() <= 2560u);
  run_for(5s);
  BOOST_TEST(received.size() == 3200u);
  for (auto& [user, seqs] : received)
    BOOST_REQUIRE((seqs == std::vector<seq_t>{1, 10}));
  BOOST_TEST(outbox_rows() + relay->undelivered() == 0u);
}

BOOST_FIXTURE_TEST_CASE(a_few_silent_inboxes_delay_nobody_and_are_not_forgotten, fixture) {
  add_members(school, 1000);
  arrives = [](user_id x) { return x.low >= 20; };
  announce(school, 1);
  run_for(1s);
  BOOST_TEST(notified_of(1) == 990);
  arrives = [](user_id) { return true; };
  restart();
  BOOST_TEST(notified_of(1) == 1000);
  BOOST_TEST(outbox_rows() == 0u);
}

BOOST_FIXTURE_TEST_CASE(a_stalled_room_holds_one_window_and_lets_other_rooms_pass, fixture) {
  add_members(school, 3000);
  add_members(club, 300);
  arrives = [](user_id x) { return x.high == club.low; };
  announce(school, 1);
  announce(club, 2);
  run_for(1min);
  BOOST_TEST(notified_of(2) == 300);
  BOOST_TEST(addressed.size() <= 300u + 192u);
  arrives = [](user_id) { return true; };
  run_for(2min);
  BOOST_TEST(notified_of(1) == 3000);
}

BOOST_AUTO_TEST_CASE(every_member_gets_the_last_note_despite_losses_and_crashes) {
  for (unsigned seed = 0; seed < 20; ++seed) {
    fixture x;
    std::mt19937 random{seed};
    auto members = 257 + random() % 600;
    x.add_members(school, members);
    x.add_members(club, members);
    x.arrives = [&random](user_id) { return random() % 3 != 0; };
    for (seq_t seq = 1; seq <= 6; ++seq)
      for (auto room : {school, club}) {
        x.announce(room, seq);
        x.run_for(1ms * (random() % 500));
        if (random() % 2 == 0)
          x.restart();
      }
    x.run_for(1h);
    BOOST_TEST(x.notified_of(6) == static_cast<ptrdiff_t>(2 * members), "seed " << seed);
    BOOST_TEST(x.outbox_rows() == 0u, "seed " << seed);
  }
}

BOOST_FIXTURE_TEST_CASE(a_pass_waits_while_pushes_have_a_backlog, fixture) {
  add_members(school, 1000);
  announce(school, 7);
  run_for(100ms);
  auto before = notified_of(7);
  relay->follow_pushes(true);
  run_for(1min);
  BOOST_TEST((before > 0 && before < 1000 && notified_of(7) == before));
  relay->follow_pushes(false);
  run_for(1s);
  BOOST_TEST(notified_of(7) == 1000);
}

BOOST_AUTO_TEST_SUITE_END()
