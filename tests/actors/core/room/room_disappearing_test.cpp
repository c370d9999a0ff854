#include "tests/actors/core/room/room_on_disk.hpp"
#include "tests/actors/core/with_clocks.hpp"

#include <random>

BOOST_AUTO_TEST_SUITE(room_disappearing_test)

using namespace parley;
using namespace parley::testing;
using namespace std::chrono_literals;

namespace {

using kind = wire::revision_kind;

struct fixture : with_clocks<room_on_disk> {
  ec disappear(const std::string& who, uint32_t seconds, std::string_view peer = {}) {
    return refusal(who, wire::set_disappearing{id, peer, seconds});
  }

  /// Lets time pass, and gives the room a tick at each of its deadlines, as its actor does.
  void wait(std::chrono::microseconds time) {
    for (auto end = now.steady + time; now.steady < end;) {
      pass(std::min(std::max(room->next_deadline(), now.steady + 10ms), end) - now.steady);
      step(room_event{tick{}});
    }
  }

  bool has_expired(seq_t seq) {
    auto body = shown("ada", seq).body;
    auto gone = std::get_if<wire::tombstone>(&body);
    return gone != nullptr && gone->expired;
  }

  time_us expires(seq_t seq) {
    return std::get<wire::content>(shown("ada", seq).body).expires();
  }

  /// Returns the seqs whose tasks are stored. The first of them has the only timer.
  std::set<seq_t> pending() {
    auto tasks = rows_in(keys::tasks(id, 0, INT64_MAX));
    auto timers = rows_in(keys::timers(shard_of(id), 0, INT64_MAX));
    BOOST_REQUIRE(timers.size() == (tasks.empty() ? 0u : 1u));
    BOOST_REQUIRE(tasks.empty()
                  || keys::time_of_timer(timers[0].key.bytes())
                       == keys::time_of_timer(tasks[0].key.bytes()));
    std::set<seq_t> result;
    for (auto& x : tasks)
      result.insert(keys::seq_at_end(x.key.bytes()));
    return result;
  }

  bool disk_has(std::string_view word) {
    return std::ranges::any_of(
      rows_in(keys::with_prefix(key{}.byte(shard_of(id).value))),
      [word](const row& x) { return x.value.bytes().find(word) != std::string_view::npos; });
  }
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, fixture)

/// A task that ran twice would free the file of its message twice.
BOOST_AUTO_TEST_CASE(ten_thousand_timers_fire_once_and_never_early_through_kills_and_a_leap) {
  make("ada", {"bob"});
  auto file = *file_ref::of("a hash of thirty-two bytes .....", 77);
  kept.insert({user_of("ada"), file});
  std::mt19937 random{1};
  std::map<seq_t, time_us> due;
  std::map<seq_t, std::set<uint64_t>> freed_by; ///< A waking room repeats its outbox rows.
  auto compare = [&] {
    auto left = pending();
    for (auto [seq, at] : due) {
      BOOST_REQUIRE(left.contains(seq) || at <= now.trusted());
      BOOST_REQUIRE(!left.contains(seq) || at > now.trusted() - 1'000'000);
    }
    for (auto& x : std::exchange(outbox, {}))
      for (auto& naming : x.namings)
        if (!naming.named)
          freed_by[naming.seq].insert(x.version);
  };
  for (int round = 0; round < 100; ++round) {
    auto seconds = static_cast<uint32_t>(10 + random() % 200);
    BOOST_REQUIRE(disappear("ada", seconds) == ec::none);
    for (int i = 0; i < 100; ++i) {
      wire::file named{"a.png", {}, file.size, file.hash_bytes()};
      auto what = i == 0 ? text("ada", "", {named}) : text("ada", "words");
      due[seq_of(ask("ada", what))] = now.trusted() + time_us{seconds} * 1'000'000;
      pass(1ms);
    }
    if (round == 50)
      leap(24h);
    if (random() % 4 == 0)
      wake();
    wait(1s * (1 + random() % 3));
    compare();
  }
  wait(211s);
  compare();
  BOOST_TEST(pending().empty());
  BOOST_TEST(freed_by.size() == 100u);
  for (auto& [seq, rows] : freed_by)
    BOOST_TEST(rows.size() == 1u);
  size_t expired = 0;
  for (seq_t from = 1; from <= due.rbegin()->first;)
    for (auto& x : history("bob", from)) {
      expired += std::holds_alternative<wire::tombstone>(x.body);
      from = x.seq + 1;
    }
  BOOST_TEST(expired == 10'000u);
}

BOOST_AUTO_TEST_CASE(an_expiry_takes_the_edits_reactions_and_the_pin_and_stores_no_record) {
  make("ada", {"bob"});
  auto root = write("ada", "this stays");
  disappear("ada", 10);
  auto sent = std::get<wire::sent>(
    ask("bob", text("bob", "secret one", {.mentions = {"ada"}, .thread = root})));
  auto seq = sent.seq;
  BOOST_TEST((expires(seq) == now.wall + 10'000'000 && expires(seq) == sent.expires));
  wait(5s);
  say("bob", change("bob", {seq, kind::edit, {{}, "secret two"}}));
  say("ada", change("ada", {seq, kind::react, {}, "+1"}));
  say("ada", wire::pin_message{id, seq, true});
  auto length = history("ada").size();
  wait(5s - 1us);
  BOOST_TEST((!has_expired(seq) && disk_has("secret")));
  wait(1s);
  BOOST_TEST((has_expired(seq) && !disk_has("secret") && disk_has("this stays")));
  BOOST_TEST(history("ada").size() == length);
  BOOST_TEST(seqs_in("ada", {.conversation = id, .pinned = true}).empty());
  BOOST_TEST(seqs_in("ada", {.conversation = id, .thread = root}).empty());
  BOOST_TEST(rows_in(keys::reacted(id, seq)).empty());
  BOOST_TEST(rows_in(keys::mentions(id, user_of("ada"), 0, seq)).empty());
  BOOST_TEST(refusal("bob", change("bob", {seq, kind::edit, {{}, "back"}})) != ec::none);
}

BOOST_AUTO_TEST_CASE(the_messages_of_one_row_expire_in_one_append) {
  make("ada", {"bob"});
  disappear("ada", 10);
  std::vector<wire::client_body> burst;
  while (burst.size() < 20)
    burst.emplace_back(text("ada", "secret"));
  say_at_once("ada", burst);
  wait(9s);
  appends = 0;
  wait(2s);
  BOOST_TEST((appends == 1u && !disk_has("secret")));
}

BOOST_AUTO_TEST_CASE(a_recalled_message_stays_recalled_at_its_time) {
  make("ada", {"bob"});
  disappear("ada", 10);
  auto seq = write("ada", "words");
  say("ada", change("ada", {seq, kind::recall}));
  wait(11s);
  BOOST_TEST(std::get<wire::tombstone>(shown("bob", seq).body).by == seq + 1);
  BOOST_TEST(pending().empty());
}

BOOST_AUTO_TEST_CASE(in_a_direct_chat_each_user_sets_it_for_their_own_messages) {
  BOOST_TEST(disappear("ada", 60, "bob") == ec::none);
  auto hers = seq_of(ask("ada", wire::send{{}, "bob", ++counters["ada"], 0, {{}, "hers"}}));
  auto his = write("bob", "his");
  BOOST_TEST((hers == 1u && expires(hers) != 0 && expires(his) == 0));
  disappear("ada", 0);
  BOOST_TEST(expires(write("ada", "this stays")) == 0);
  wait(61s);
  BOOST_TEST((has_expired(hers) && !has_expired(his)));
}

BOOST_AUTO_TEST_CASE(tasks_wait_while_the_disk_is_full) {
  make("ada", {"bob"});
  disappear("ada", 10);
  auto seq = write("ada", "words");
  rules.writes_fail = true;
  wait(20s);
  BOOST_TEST(!has_expired(seq));
  rules.writes_fail = false;
  wait(1s);
  BOOST_TEST(has_expired(seq));
}

BOOST_AUTO_TEST_CASE(a_sealed_room_that_disappears_needs_a_commit_without_history_copies) {
  rules.sealing = true;
  make("ada", {"bob"});
  auto commit = [this](bool disappearing, std::vector<wire::history_copy> copies) {
    auto log = std::get<wire::key_log_page>(ask("bob", wire::read_key_log{id}));
    pass(1min);
    return refusal("ada",
                   wire::commit_keys{
                     id, {}, log.epoch, log.head, "a commit", {}, std::move(copies), disappearing});
  };
  BOOST_TEST(commit(false, {}) == ec::none);
  pass(1min);
  BOOST_TEST(disappear("ada", 10) == ec::none);
  auto log = std::get<wire::key_log_page>(ask("bob", wire::read_key_log{id}));
  BOOST_TEST((log.stale && log.disappearing));
  BOOST_TEST(commit(false, {{user_of("ada"), "a copy"}}) != ec::none);
  BOOST_TEST(commit(true, {}) == ec::none);
  BOOST_TEST(!std::get<wire::key_log_page>(ask("bob", wire::read_key_log{id})).stale);
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
