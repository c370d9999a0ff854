#include <boost/test/unit_test.hpp>

#include "tools/swarm/markup.hpp"
#include "tools/swarm/plot.hpp"

BOOST_AUTO_TEST_SUITE(plot_test)

using namespace parley::swarm;

namespace {

using ticks = std::vector<double>;

void same(const ticks& found, const ticks& expected) {
  BOOST_REQUIRE(found.size() == expected.size());
  for (size_t i = 0; i < found.size(); ++i)
    BOOST_TEST(found[i] == expected[i], boost::test_tools::tolerance(1e-9));
}

} // namespace

BOOST_AUTO_TEST_CASE(ticks_stand_at_round_numbers) {
  same(scale::up_to(12.3).ticks, {0, 5, 10});
  same(scale::up_to(12).ticks, {0, 2, 4, 6, 8, 10, 12});
  same(scale::over(83'345).ticks, {0, 20'000, 40'000, 60'000, 80'000, 100'000});
  same(scale::over(1).ticks, {0, 0.2, 0.4, 0.6, 0.8, 1});
}

BOOST_AUTO_TEST_CASE(a_logarithmic_scale_begins_and_ends_at_a_tick) {
  same(scale::around(3, 30).ticks, {2, 5, 10, 20, 50});
  same(scale::around(5, 5).ticks, {5, 10});
  auto wide = scale::around(0.06, 7000);
  same(wide.ticks, {0.1, 1, 10, 100, 1000, 10'000});
  BOOST_TEST(wide.from == 0.05, boost::test_tools::tolerance(1e-9));
  BOOST_TEST(wide.place(0.05) < 1e-9);
  BOOST_TEST(wide.place(10'000) == 1);
}

BOOST_AUTO_TEST_CASE(numbers_have_some_three_digits) {
  for (auto [x, words] : {std::pair{0., "0"},
                          {0.05, "0.05"},
                          {0.333, "0.33"},
                          {0.999, "1.00"},
                          {7.416, "7.42"},
                          {22.04, "22.0"},
                          {99.96, "100"},
                          {83'344.6, "83,345"},
                          {1e6, "1,000,000"}})
    BOOST_TEST(in_digits(x) == words);
}

BOOST_AUTO_TEST_CASE(a_curve_breaks_off_where_there_is_nothing) {
  auto svg = draw({"T",
                   "s",
                   "ms",
                   scale::up_to(4),
                   scale::over(10),
                   {{"first", "a", {{0, 0}, {1, 10}, {2, {}}, {4, 5}}}},
                   {}});
  BOOST_TEST(svg.find("d='M0.0 200.0h0L250.0 0.0M1000.0 100.0h0'") != std::string::npos, svg);
}

BOOST_AUTO_TEST_CASE(words_cannot_become_markup) {
  auto svg = draw({"<script>'\"&", "", "", scale::up_to(1), scale::over(1), {}, {{0, "<b>"}}});
  BOOST_TEST(svg.find("<script>") == std::string::npos);
  BOOST_TEST(svg.find("<b>") == std::string::npos);
  BOOST_TEST(svg.find("&lt;script&gt;&#39;&quot;&amp;") != std::string::npos);
}

BOOST_AUTO_TEST_SUITE_END()
