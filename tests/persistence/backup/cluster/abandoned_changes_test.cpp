#include "persistence/backup/cluster/abandoned_changes.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(abandoned_changes_test)

using namespace parley;

namespace {

constexpr time_us minute = 60'000'000;
constexpr auto original = incarnation::original;

/// 0xa and 0xb were restored from the original, and 0xc from 0xb.
const std::vector<timeline> takeovers{{1, 0xa, {{}, original, 10 * minute, 20 * minute}},
                                      {2, 0xb, {{}, original, 15 * minute, 30 * minute}},
                                      {3, 0xc, {{}, 0xb, 39 * minute, 40 * minute}}};

backup_manifest state_of(uint64_t id, time_us minutes) {
  backup_manifest result{.time = minutes * minute};
  result.incarnation.id = id;
  return result;
}

/// Returns the sentences from the timeline's name on, each on a line.
std::string abandoned_by(const backup_manifest& kept, const backup_manifest& later) {
  std::string result;
  for (auto& x : describe_abandoned(kept, later, takeovers))
    result += x.substr(x.find("timeline of ") + 12) + "\n";
  return result;
}

} // namespace

BOOST_AUTO_TEST_CASE(the_newest_state_abandons_nothing) {
  BOOST_TEST(abandoned_by(state_of(0xc, 50), state_of(0xc, 50)) == "");
}

BOOST_AUTO_TEST_CASE(an_earlier_moment_abandons_the_rest_of_its_timeline) {
  BOOST_TEST(abandoned_by(state_of(original, 10), state_of(original, 19))
             == "the original from 1970-01-01T00:10:00Z to 1970-01-01T00:19:00Z\n");
}

BOOST_AUTO_TEST_CASE(a_repeated_moment_abandons_only_the_successor) {
  BOOST_TEST(abandoned_by(state_of(original, 10), state_of(0xa, 29))
             == "incarnation 000000000000000a from 1970-01-01T00:20:00Z to 1970-01-01T00:29:00Z\n");
}

BOOST_AUTO_TEST_CASE(a_return_to_an_abandoned_branch_names_each_timeline_since_the_fork) {
  BOOST_TEST(abandoned_by(state_of(0xa, 25), state_of(0xc, 50))
             == "incarnation 000000000000000c from 1970-01-01T00:40:00Z to 1970-01-01T00:50:00Z\n"
                "incarnation 000000000000000b from 1970-01-01T00:30:00Z to 1970-01-01T00:39:00Z\n"
                "the original from 1970-01-01T00:10:00Z to 1970-01-01T00:15:00Z\n");
}

BOOST_AUTO_TEST_SUITE_END()
