#include "actors/core/session/logged_reads.hpp"

#include "schema/limits/operators.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(logged_reads_test)

using namespace parley;
using namespace std::chrono_literals;

namespace {

struct log_of_reads {
  core::logged_reads reads;
  core::read_line line{"shop", "backend", {1, 2}};
  size_t written = 0;
  bool full = false;

  log_of_reads() {
    reads.write = [this](const core::read_line&) {
      written += full ? 0 : 1;
      return !full;
    };
  }
};

} // namespace

BOOST_FIXTURE_TEST_CASE(each_key_and_conversation_gets_one_line_in_a_period, log_of_reads) {
  reads.log(line, 1h);
  reads.log(line, 1h + limits::read_logged_every - 1s);
  BOOST_TEST(written == 1u);
  reads.log({"shop", "another", {1, 2}}, 1h);
  reads.log({"shop", "backend", {1, 3}}, 1h);
  reads.log(line, 1h + limits::read_logged_every);
  BOOST_TEST(written == 4u);
}

BOOST_FIXTURE_TEST_CASE(a_read_is_refused_until_its_line_is_queued, log_of_reads) {
  full = true;
  BOOST_TEST(!reads.log(line, 1h));
  BOOST_TEST(!reads.log(line, 1h));
  full = false;
  BOOST_TEST(reads.log(line, 1h));
  BOOST_TEST(written == 1u);
}

BOOST_AUTO_TEST_SUITE_END()
