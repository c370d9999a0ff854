#include "tools/render/render.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(render_test)

using namespace parley;

BOOST_AUTO_TEST_CASE(a_poll_shows_its_options_and_counts) {
  auto lunch = wire::content{{}, "Lunch?"}.with([](wire::content_extra& x) {
    x.poll = std::make_shared<const wire::poll>(wire::poll{{"pizza", "ramen"}});
  });
  wire::message x;
  x.body = lunch;
  BOOST_TEST(chat::to_text(x) == "[poll] Lunch?  [ ] pizza (0)  [ ] ramen (0)");
  auto tally = std::make_shared<const wire::tally>(wire::tally{{2, 1}, 3, true, {1}});
  x.body = wire::revised{.content = lunch, .tally = tally};
  BOOST_TEST(chat::to_text(x) == "[poll, ended] Lunch?  [ ] pizza (2)  [x] ramen (1)");
}

BOOST_AUTO_TEST_CASE(a_custom_kind_shows_its_summary) {
  wire::message x;
  x.body = wire::content{"order", "{}"}.with([](wire::content_extra& y) { y.summary = "Shipped"; });
  BOOST_TEST(chat::to_text(x) == "[order, 2 bytes] Shipped");
}

BOOST_AUTO_TEST_CASE(a_record_aside_is_not_shown_even_as_a_tombstone) {
  wire::message x;
  x.body = wire::tombstone{};
  BOOST_TEST(chat::is_shown(x));
  x.aside = 1;
  BOOST_TEST(!chat::is_shown(x));
}

BOOST_AUTO_TEST_SUITE_END()
