#include "tools/parleyctl/transfer/import/message_ids.hpp"

#include <boost/test/unit_test.hpp>

#include <string>

BOOST_AUTO_TEST_SUITE(message_ids_test)

using namespace parley;

BOOST_AUTO_TEST_CASE(ids_beyond_the_memory_are_found_and_taken_once) {
  ctl::transfer::message_ids ids;
  constexpr seq_t count = 12 * ctl::transfer::message_ids::in_memory; // The table grows twice.
  for (seq_t seq = 1; seq <= count; ++seq)
    BOOST_REQUIRE(ids.add(std::to_string(seq), {seq, seq + 1}));
  for (seq_t seq = 1; seq <= count; ++seq) {
    BOOST_REQUIRE(!ids.add(std::to_string(seq), {1, 1}));
    auto found = ids.find(std::to_string(seq));
    BOOST_REQUIRE(found && found->first == seq && found->last == seq + 1);
  }
  BOOST_TEST(!ids.find("0"));
}

BOOST_AUTO_TEST_SUITE_END()
