#include "actors/dashboard_sessions.hpp"
#include "schema/limits/operators.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(dashboard_sessions_test)

using namespace parley;

BOOST_AUTO_TEST_CASE(codes_and_sessions_end_after_their_times) {
  dashboard_sessions all;
  BOOST_TEST(!all.trade(all.make_code("key", {}), limits::dashboard_code_for).has_value());
  auto token = all.trade(all.make_code("key", {}), {}).value();
  BOOST_TEST(all.key_of(token, limits::dashboard_session_for - std::chrono::seconds{1}) == "key");
  BOOST_TEST(all.key_of(token, limits::dashboard_session_for).empty());
}

BOOST_AUTO_TEST_SUITE_END()
