#include "actors/io/slow_output.hpp"

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <vector>

BOOST_AUTO_TEST_SUITE(slow_output_test)

using namespace parley;
using namespace std::chrono_literals;

namespace {

struct connection {
  bool waits = true;
  int writes = 0;

  bool has_slow_output() const {
    return waits;
  }

  void write() {
    ++writes;
    waits = false;
  }
};

/// More connections wait than one round writes to.
struct crowd {
  std::vector<connection> all{limits::slow_writes + 2};
  slow_output<connection*> output;
  std::chrono::steady_clock::time_point begin;

  crowd() {
    for (auto& x : all)
      output.add(&x, begin);
  }

  size_t written() const {
    return static_cast<size_t>(std::ranges::count(all, 1, &connection::writes));
  }
};

} // namespace

BOOST_FIXTURE_TEST_CASE(each_round_writes_to_a_few_connections_and_the_oldest_first, crowd) {
  BOOST_TEST(output.write_some(begin, {}));
  BOOST_TEST(written() == limits::slow_writes);
  BOOST_TEST(all.back().writes == 0);
  BOOST_TEST(output.write_some(begin, {}));
  BOOST_TEST((written() == all.size() && output.empty()));
}

BOOST_FIXTURE_TEST_CASE(a_connection_that_was_written_meanwhile_takes_no_turn, crowd) {
  all[0].waits = all[1].waits = false;
  output.write_some(begin, {});
  BOOST_TEST((all[0].writes == 0 && all.back().writes == 1 && output.empty()));
}

BOOST_FIXTURE_TEST_CASE(output_waits_for_more_of_its_kind_but_not_for_ever, crowd) {
  BOOST_TEST(!output.write_some(begin + limits::slow_output_waits - 1ms, {.makes_more = true}));
  BOOST_TEST(written() == 0u);
  BOOST_TEST(output.write_some(begin + limits::slow_output_waits, {.makes_more = true}));
}

BOOST_FIXTURE_TEST_CASE(output_waits_longer_while_many_clients_write, crowd) {
  auto due = begin + limits::slow_output_waits_under_load;
  BOOST_TEST(!output.write_some(due - 1ms, {.reads = limits::busy_round_reads}));
  BOOST_TEST(output.write_some(due, {.reads = limits::busy_round_reads}));
}

BOOST_AUTO_TEST_SUITE_END()
