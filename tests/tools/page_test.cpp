#include <boost/test/unit_test.hpp>

#include "tools/swarm/page.hpp"
#include "tools/swarm/report.hpp"

BOOST_AUTO_TEST_SUITE(page_test)

using namespace parley;
using namespace parley::swarm;

namespace {

struct result {
  options how;
  phases took;
  tally counted;
  checker::verdict judged;

  /// Of a run of three seconds, in the second of which nothing came.
  nlohmann::json json() {
    course seconds{counted};
    for (auto [at, messages] : {std::pair{1, 100}, {2, 0}, {3, 50}}) {
      for (int i = 0; i < messages; ++i)
        counted.latency.record(1000);
      counted.acked += messages;
      seconds.read(at, counted, 10);
    }
    took.load_seconds = 3;
    took.drained = true;
    return to_json(how, took, counted, seconds, judged);
  }

  std::string page() {
    return to_page(json());
  }
};

bool has(const std::string& page, const std::string& words) {
  return page.find(words) != std::string::npos;
}

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, result)

BOOST_AUTO_TEST_CASE(a_result_has_each_second_of_the_run) {
  auto x = json();
  BOOST_REQUIRE(x["series"].size() == 3u);
  BOOST_TEST(x["series"][0]["acked"] == 100);
  BOOST_TEST(x["series"][1]["acked"] == 0);
  BOOST_TEST(x["series"][2]["latency_us"]["p99"] >= 1000);
  BOOST_TEST(x["seconds"] == 3); // As ever.
  uint64_t counted_in_bars = 0;
  for (auto& bar : x["latency_bars"])
    counted_in_bars += bar["count"].get<uint64_t>();
  BOOST_TEST(counted_in_bars == 150u);
}

BOOST_AUTO_TEST_CASE(a_page_needs_nothing_but_itself) {
  auto x = page();
  for (auto outside : {"<script", "http:", "https:", "url(", "@import", "src=", "<link"})
    BOOST_TEST(!has(x, outside), outside);
}

BOOST_AUTO_TEST_CASE(a_page_says_whether_the_promises_were_kept) {
  BOOST_TEST(has(page(), "Every promise was kept."));
  judged.lost = 2;
  judged.examples = {"<b> is lost"};
  auto broken = page();
  BOOST_TEST(has(broken, "Promises were broken: lost 2."));
  BOOST_TEST(has(broken, "&lt;b&gt; is lost"));
}

BOOST_AUTO_TEST_CASE(a_page_has_the_figures_of_its_plots_in_a_table) {
  BOOST_TEST(has(page(), "<tr><td>0</td><td>100</td><td>0</td><td>10</td>"));
}

BOOST_AUTO_TEST_CASE(a_run_without_messages_has_a_page) {
  course none{counted};
  took.drained = true;
  BOOST_TEST(has(to_page(to_json(how, took, counted, none, judged)), "Every promise"));
  none.read(1, counted, 10);
  BOOST_TEST(has(to_page(to_json(how, took, counted, none, judged)), "there are no latencies"));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
