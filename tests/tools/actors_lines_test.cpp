#include "tools/parleyctl/render/render_facts.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(actors_lines_test)

using namespace parley;

namespace {

std::string shown(uint64_t silent) {
  facts rooms{{"actor", uint64_t{7}, {{"kind", std::string{"room"}}}}};
  return ctl::actors_lines({{"silent", silent}, {"actors", fact::list{1}, std::move(rooms)}}, 80,
                           "kind");
}

} // namespace

BOOST_AUTO_TEST_CASE(a_list_with_gaps_says_so) {
  BOOST_TEST(shown(0).find("room") != std::string::npos);
  BOOST_TEST(shown(0).find("did not answer") == std::string::npos);
  BOOST_TEST(shown(3).starts_with(shown(0) + "3 of the shards and I/O threads did not answer"));
}

BOOST_AUTO_TEST_SUITE_END()
