#include "tools/client/growing_reader.hpp"
#include "tools/client/growing_writer.hpp"

#include "schema/limits/growing.hpp"
#include "schema/limits/messages.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(growing_test)

using namespace parley;
using namespace std::chrono_literals;

namespace {

struct both_sides {
  client::steady_time now{1h};
  client::growing_writer writer{{1, 2}, {}, 7};
  client::growing_reader reader;

  /// What the writer sends after a pause, as "offset:text", "end:text", "interrupt" or "".
  std::string sends(std::chrono::milliseconds after = limits::growing_pause) {
    auto x = writer.take(now += after);
    if (!x || x->step == wire::grow_step::interrupt)
      return x ? "interrupt" : "";
    auto place = x->step == wire::grow_step::end ? "end" : std::to_string(x->offset);
    return place + ":" + std::string{x->content.body};
  }

  void room_has(uint32_t bytes) {
    BOOST_REQUIRE(!writer.answered(wire::grown{bytes}, now));
  }

  /// What the reader makes of a piece: the text, "ask" or "".
  std::string reads(uint32_t offset, std::string_view text, uint64_t counter = 7) {
    auto news = reader.take({{1, 2}, {3, 4}, "ada", counter, offset, text}, now);
    return news.grown != nullptr ? news.grown->text : news.ask ? "ask" : "";
  }
};

} // namespace

BOOST_FIXTURE_TEST_CASE(writer_and_reader_pass_on_that_a_message_may_be_stopped, both_sides) {
  writer.allow_stop();
  BOOST_TEST((writer.append("a") == ec::none));
  BOOST_TEST(writer.take(now)->stoppable);
  wire::piece first{.conversation{}, .sender{}, .sender_name{}, .text = "a", .stoppable = true};
  BOOST_TEST(reader.take(first, now).grown->stoppable);
}

BOOST_FIXTURE_TEST_CASE(a_character_waits_until_it_is_whole, both_sides) {
  BOOST_TEST((writer.append("a\xf0\x9f") == ec::none));
  BOOST_TEST(sends() == "0:a");
  BOOST_TEST((writer.append("\x8c") == ec::none));
  BOOST_TEST((writer.append("!") == ec::bad_text));
  BOOST_TEST((writer.append("\xb9") == ec::none));
  BOOST_TEST((writer.append(std::string(limits::text_bytes, 'x')) == ec::too_large));
  BOOST_TEST(sends() == "");
  room_has(1);
  BOOST_TEST(sends() == "1:\U0001f339");
}

BOOST_FIXTURE_TEST_CASE(an_idle_writer_notices_that_the_room_has_lost_the_text, both_sides) {
  BOOST_TEST((writer.append("abc") == ec::none));
  sends();
  room_has(3);
  BOOST_TEST(sends() == "");
  BOOST_TEST(sends(limits::growing_keepalive) == "3:");
  room_has(0);
  BOOST_TEST(sends() == "0:abc");
  writer.finish();
  BOOST_TEST(!writer.answered(wire::make_error(ec::retry), now));
  BOOST_TEST(sends(1s) == "end:abc");
  BOOST_TEST(writer.answered(wire::make_error(ec::conflict), now));
}

BOOST_FIXTURE_TEST_CASE(a_writer_that_gives_up_sends_its_text_first, both_sides) {
  BOOST_TEST((writer.append("abc") == ec::none));
  writer.interrupt();
  BOOST_TEST((writer.append("d") == ec::too_late));
  for (auto answer : {ec::unknown_message, ec::none}) {
    BOOST_TEST(sends() == "0:abc");
    room_has(3);
    BOOST_TEST(sends() == "interrupt");
    if (answer != ec::none)
      BOOST_TEST(!writer.answered(wire::make_error(answer), now));
  }
}

BOOST_FIXTURE_TEST_CASE(a_reader_asks_for_what_it_lacks_and_never_goes_back, both_sides) {
  BOOST_TEST(reads(0, "ab") == "ab");
  BOOST_TEST(reads(4, "e") == "ask");
  BOOST_TEST(reads(5, "") == "");
  now += limits::growing_beat;
  BOOST_TEST(reads(5, "") == "ask");
  BOOST_TEST(reads(0, "abcde") == "abcde");
  BOOST_TEST(reads(0, "abc") == "");
  BOOST_TEST(reads(3, "de") == "");
  BOOST_TEST(reads(5, "f") == "abcdef");
}

BOOST_FIXTURE_TEST_CASE(a_reader_drops_a_text_that_is_stored_or_silent, both_sides) {
  reads(0, "stored");
  reads(0, "silent", 8);
  BOOST_TEST(reader.end({{1, 2}, 1, 1, 1, {3, 4}, "ada", {9}, 7, {}}).value().text == "stored");
  BOOST_TEST(reads(6, "late") == "");
  auto gone = reader.forget(reader.wakes_at().value());
  BOOST_TEST((gone.size() == 1 && gone[0].text == "silent"));
  BOOST_TEST(!reader.wakes_at());
}

BOOST_FIXTURE_TEST_CASE(a_reader_keeps_a_bounded_number, both_sides) {
  for (uint64_t i = 1; i <= client::growing_reader::most; ++i)
    reads(0, "a", i);
  BOOST_TEST(reads(0, "a", UINT64_MAX) == "");
}

BOOST_AUTO_TEST_SUITE_END()
