#include "actors/core/session/session_watches.hpp"

#include "actors/core/net/frame_decoder.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/requests.hpp"
#include "tests/actors/core/session/session_notes.hpp"

#include <boost/test/unit_test.hpp>

#include <random>

BOOST_AUTO_TEST_SUITE(session_watches_test)

using namespace parley;

namespace {

constexpr conversation_id stage{3, 4};
constexpr size_t far_behind = 1 << 20;

/// One watcher, a room that is played by the test, and the watcher's screen.
struct watcher_fixture {
  watcher_fixture() {
    watches.begin(stage, 1);
    watches.take(outgoing{1, wire::encode_answer(1, accepted())});
  }

  wire::watching accepted() const {
    return {.conversation = stage, .head = head, .first = 1, .version = version};
  }

  watch_news_ptr next_batch(size_t count) {
    watch_news news{.conversation = stage, .version = version, .after = head};
    std::vector<frame> records;
    wire::watched batch{stage};
    for (size_t i = 0; i < count; ++i) {
      ++head;
      records.push_back(wire::encode_answer(
        0, wire::message{stage, head, head, 1, {}, "ada", {}, head, wire::content{{}, "hi"}}));
      batch.records.push_back(records.back().bytes());
    }
    news.upto = head;
    if (count != 0)
      news.records = wire::encode_answer(0, batch);
    return std::make_shared<const watch_news>(std::move(news));
  }

  void answer_all(const wire::server_body& with) {
    for (auto& mail : std::exchange(to_rooms, {})) {
      auto number = std::get<requests>(mail.what).items.front().number;
      watches.take(outgoing{number, wire::encode_answer(number, with)});
    }
  }

  /// Checks that each seq comes once and in order, as a record or within a gap.
  void read_screen() {
    frame_decoder input{limits::frame_bytes};
    input.feed(std::exchange(host.written, {}));
    while (auto bytes = input.next()) {
      auto said = *wire::decode_server(*bytes);
      if (auto gap = std::get_if<wire::watch_gap>(&said.body)) {
        BOOST_TEST(gap->from == seen + 1);
        BOOST_TEST(gap->to >= gap->from);
        seen = gap->to;
        ++gaps;
      } else if (auto batch = std::get_if<wire::watched>(&said.body)) {
        for (auto record : batch->records) {
          frame copy{record};
          last_record = std::get<wire::message>(wire::decode_server(copy)->body).seq;
          BOOST_TEST(last_record == ++seen);
        }
      } else if (auto end = std::get_if<wire::watch_ended>(&said.body)) {
        ended_for = end->error.code;
      }
    }
  }

  testing::session_notes host;
  origin_ptr who = std::make_shared<const origin>(on_behalf_of("bob"));
  std::vector<room_mail> to_rooms;
  core::session_watches watches{host, who, to_rooms};
  seq_t head = 10;
  uint64_t version = 7;
  seq_t seen = 10;
  seq_t last_record = 0;
  size_t gaps = 0;
  ec ended_for = ec::none;
};

} // namespace

BOOST_FIXTURE_TEST_CASE(a_slow_client_gets_one_gap_and_the_newest_records, watcher_fixture) {
  host.left_unread = far_behind;
  for (auto i = 0; i < 100; ++i)
    watches.take(next_batch(1));
  BOOST_TEST(host.written.empty());
  host.left_unread = 0;
  watches.tick();
  read_screen();
  BOOST_TEST(gaps == 1U);
  BOOST_TEST(last_record == head);
}

BOOST_FIXTURE_TEST_CASE(a_slow_client_gets_changed_profiles_later, watcher_fixture) {
  auto changed = *next_batch(0);
  changed.people = wire::encode_answer(0, wire::profiles{.people{}, .closed = {user_of("ada")}});
  host.left_unread = far_behind;
  watches.take(std::make_shared<const watch_news>(changed));
  watches.take(next_batch(0));
  BOOST_TEST(host.written.empty());
  host.left_unread = 0;
  watches.tick();
  BOOST_TEST(host.written.ends_with(changed.people.bytes()));
}

BOOST_FIXTURE_TEST_CASE(a_banned_user_gets_no_record_after_the_ban, watcher_fixture) {
  watches.take(std::make_shared<const watch_news>(watch_news{.conversation = stage,
                                                             .version = version,
                                                             .after = head,
                                                             .upto = head,
                                                             .recheck = {who->user}}));
  watches.take(next_batch(1));
  answer_all(wire::make_error(ec::banned));
  watches.take(next_batch(1));
  watches.tick();
  read_screen();
  BOOST_TEST(last_record == 0U);
  BOOST_TEST((ended_for == ec::banned));
  BOOST_TEST((host.watches.at(stage) == core::watch_mode::none));
}

BOOST_FIXTURE_TEST_CASE(a_new_version_holds_records_back_until_the_room_agrees, watcher_fixture) {
  ++version;
  watches.take(next_batch(2));
  answer_all(wire::make_error(ec::retry));
  watches.take(next_batch(2));
  read_screen();
  BOOST_TEST(last_record == 0U);
  watches.tick();
  answer_all(accepted());
  read_screen();
  BOOST_TEST(last_record == head);
  BOOST_TEST(gaps == 0U);
}

BOOST_FIXTURE_TEST_CASE(a_batch_that_began_before_the_watch_is_cut, watcher_fixture) {
  head = 7;
  watches.take(next_batch(5));
  read_screen();
  BOOST_TEST(last_record == 12U);
}

BOOST_AUTO_TEST_CASE(every_record_comes_once_or_lies_in_a_gap) {
  for (uint64_t seed = 1; seed <= 200; ++seed) {
    BOOST_TEST_INFO_SCOPE("seed " << seed);
    std::mt19937_64 random{seed};
    watcher_fixture x;
    for (auto step = 0; step < 200; ++step) {
      auto news = x.next_batch(random() % 3);
      if (random() % 10 != 0) // Otherwise a link has lost it.
        x.watches.take(news);
      if (random() % 10 == 0)
        x.host.left_unread = x.host.left_unread == 0 ? far_behind : 0;
      x.version += random() % 30 == 0;
      if (random() % 30 == 0)
        x.watches.renew(unsure{UINT64_MAX, {}});
      if (random() % 4 == 0)
        x.answer_all(x.accepted());
    }
    x.host.left_unread = 0;
    x.watches.take(x.next_batch(0));
    x.watches.tick();
    x.answer_all(x.accepted());
    x.read_screen();
    BOOST_TEST(x.seen == x.head);
  }
}

BOOST_AUTO_TEST_SUITE_END()
