#include "tests/actors/core/inbox/list_on_disk.hpp"

#include "actors/core/inbox/list/list_layout.hpp"
#include "schema/limits/push.hpp"

#include <set>

BOOST_AUTO_TEST_SUITE(inbox_push_backlog_test)

using namespace parley;
using namespace parley::testing;
using namespace parley::testing::lists;
using namespace std::chrono_literals;

namespace {

/// Ada's phone has a push token. Each of her rooms has one unread message, and rests.
struct seller : list_on_disk {
  explicit seller(uint64_t count = 60) : count(count) {
    settings = std::make_shared<const cluster_settings>(
      cluster_settings{.version = 1, .push = {{{.name = "ios", .text = true}}}});
    for (uint64_t i = 1; i <= count; ++i)
      add_room(i, "order " + std::to_string(i));
    restart();
    asks(wire::set_push{"ios", "0a1b"});
    for (uint64_t i = 1; i <= count; ++i)
      bob_writes(i);
    badge();
    pass_pauses();
  }

  void carry(actions&& out) override {
    jobs.insert(jobs.end(), out.pushes.begin(), out.pushes.end());
    for (auto& x : out.loads)
      for (auto& asked : x.queries)
        scans += asked.range.from == keys::alerted(ada).from;
    if (crashes_at_read)
      out.loads.clear();
    list_on_disk::carry(std::move(out));
  }

  void restart() {
    crashes_at_read = false;
    jobs.clear();
    scans = 0;
    begin();
    inbox->follow_format(record::format_version);
  }

  /// As over HTTP: the device does not come online.
  void asks(const wire::client_body& what) {
    auto quiet = parley::testing::logged_in(origin{lists::phone, ada, {7}, {}, "ada", true});
    step(inbox_event{requests{quiet, {{++numbers, what, {}}}}});
  }

  void bob_writes(uint64_t i) {
    auto seq = store(i).seq;
    step(inbox_event{missed_messages{room_of(i), seq, {seq, now.wall}}});
  }

  uint32_t badge() {
    return quiet_page({.after{}, .limit = 1, .which = list::shown}).badge;
  }

  void pass(std::chrono::microseconds time) {
    now.wall += time.count();
    now.steady += time;
    step(inbox_event{tick{}});
  }

  /// Accepts notifications until the inbox has no timer, and returns them.
  std::vector<push_job> drain() {
    std::vector<push_job> result;
    for (auto until = now.steady + 1h; inbox->timer() != 0; pass(3s)) {
      BOOST_REQUIRE(now.steady < until);
      for (auto& x : std::exchange(jobs, {})) {
        result.push_back(x);
        step(inbox_event{push_result{x.number, push_outcome::sent}});
      }
    }
    return result;
  }

  std::vector<row> rows_in(const key_range& range) {
    std::vector<row> found;
    BOOST_REQUIRE(run_query(disk, {range}, found).ok());
    return found;
  }

  uint64_t count;
  std::vector<push_job> jobs;
  size_t scans = 0; ///< Reads of all notifications in this life.
  bool crashes_at_read = false;
};

} // namespace

BOOST_FIXTURE_TEST_CASE(rooms_rest_while_their_notifications_wait_and_go_oldest_first, seller) {
  heads_asked = 0;
  BOOST_TEST(badge() == count);
  auto sent = drain();
  BOOST_REQUIRE(sent.size() == count);
  for (uint64_t i = 2; i <= count; ++i) {
    BOOST_TEST(sent[i - 1].title == "order " + std::to_string(i));
    BOOST_TEST(sent[i - 1].badge == count);
  }
  BOOST_TEST(badge() == count);
  BOOST_TEST(heads_asked <= 2u); // Only that of the room whose notification left at once.
}

BOOST_FIXTURE_TEST_CASE(an_inbox_that_wakes_reads_only_the_notifications_that_change, seller) {
  drain();
  restart();
  BOOST_TEST(badge() == count);
  asks(wire::read{{room_of(5), 2}});
  auto sent = drain();
  BOOST_REQUIRE(sent.size() == 1u);
  BOOST_TEST((sent[0].kind == push_kind::withdrawal && sent[0].others_remain));
  BOOST_TEST(sent[0].badge == count - 1);
  bob_writes(6);
  BOOST_TEST(drain().at(0).badge == count);
  BOOST_TEST(scans == 0u);
  restart();
  BOOST_TEST((badge() == count && scans == 0u));
}

BOOST_FIXTURE_TEST_CASE(notifications_that_wait_on_disk_go_before_a_newer_one, seller) {
  step(inbox_event{push_result{jobs.at(0).number, push_outcome::later, 600s}});
  restart();
  BOOST_TEST((badge() == count && scans == 0u));
  bob_writes(1);
  BOOST_TEST(jobs.empty()); // The device still has its backoff.
  auto sent = drain();
  BOOST_REQUIRE(sent.size() == count);
  BOOST_TEST((sent.back().conversation == room_of(1)));
}

BOOST_FIXTURE_TEST_CASE(a_new_token_gets_what_waits_on_disk_at_once, seller) {
  step(inbox_event{push_result{jobs.at(0).number, push_outcome::later, 600s}});
  restart();
  asks(wire::set_push{"ios", "0a1b"});
  BOOST_TEST((jobs.empty() && scans == 0u));
  asks(wire::set_push{"ios", "cc"});
  BOOST_TEST(jobs.size() == 1u);
}

BOOST_FIXTURE_TEST_CASE(the_badge_is_counted_again_after_another_leader, seller) {
  drain();
  write(keys::alerted(ada, room_of(9)), {}); // As release 0.5.0 does, without the totals.
  ++epoch;
  restart();
  BOOST_TEST(badge() == count - 1);
  restart();
  BOOST_TEST((badge() == count - 1 && scans == 0u));
}

BOOST_FIXTURE_TEST_CASE(the_last_token_takes_unread_rows_along_despite_a_crash, seller) {
  drain();
  restart();
  crashes_at_read = true;
  asks(wire::set_push{});
  restart();
  BOOST_TEST(inbox->timer() == 0);
  BOOST_TEST(rows_in(keys::alerted(ada)).empty());
  BOOST_TEST(rows_in(keys::list_view(ada, core::list_layout::alerts)).empty());
}

BOOST_AUTO_TEST_CASE(a_setting_reviews_every_notification_despite_a_crash) {
  seller x{limits::conversations_at_once + 20};
  x.drain();
  for (uint64_t i = 1; i <= x.count; ++i) // Only a review notices that.
    x.write(keys::hidden(room_of(i), x.ada, 2), record::encode(record::counter{1}));
  x.restart();
  x.crashes_at_read = true;
  x.asks(wire::set_privacy{wire::privacy_change::mention, wire::audience::nobody});
  x.restart();
  std::set<conversation_id> withdrawn;
  for (auto& job : x.drain())
    if (job.kind == push_kind::withdrawal)
      withdrawn.insert(job.conversation);
  BOOST_TEST(withdrawn.size() == x.count);
}

BOOST_AUTO_TEST_SUITE_END()
