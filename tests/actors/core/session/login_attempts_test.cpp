#include "actors/core/session/login_attempts.hpp"

#include "schema/identity.hpp"
#include "schema/limits/logins.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(login_attempts_test)

using namespace parley;
using namespace std::chrono_literals;

namespace {

struct login_attempts_fixture {
  core::session_commons node;
  core::address_limits address_limits;
  core::login_attempts attempts{node, address_limits.come("192.0.2.7", 1h)};
  origin stranger;
  uint64_t number = 0;

  /// A login by password with this outcome; what stands in the audit log.
  std::optional<core::login_attempts::line> login(ec outcome) {
    request x{++number, wire::login{"Ada", "secret", {}, {}}, {}};
    attempts.watch(stranger, x);
    if (auto refused = attempts.admit(stranger, x.body, 1h); refused != ec::none)
      outcome = refused;
    return attempts.take_outcome(number, outcome, 1h);
  }
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, login_attempts_fixture)

BOOST_AUTO_TEST_CASE(who_comes_in_and_who_does_not_is_told) {
  auto line = login(ec::none);
  BOOST_REQUIRE(line.has_value());
  BOOST_TEST(line->what == "login");
  BOOST_TEST(line->user == "ada");
  BOOST_TEST((login(ec::wrong_credentials)->outcome == ec::wrong_credentials));
  BOOST_TEST(attempts.empty());
}

BOOST_AUTO_TEST_CASE(wrong_passwords_of_an_address_are_bounded_and_right_ones_are_not) {
  for (unsigned i = 0; i < 3 * limits::address_guesses; ++i)
    BOOST_REQUIRE((login(ec::none)->outcome == ec::none));
  for (unsigned i = 0; i < limits::address_guesses; ++i)
    login(ec::wrong_credentials);
  request next{++number, wire::login{"ada", "secret", {}, {}}, {}};
  BOOST_TEST((attempts.admit(stranger, next.body, 1h) == ec::too_many_attempts));
  request by_token{++number, wire::login{"ada", {}, "token", {}}, {}};
  BOOST_TEST((attempts.admit(stranger, by_token.body, 1h) == ec::none));
}

BOOST_AUTO_TEST_CASE(one_line_marks_where_lines_are_dropped) {
  std::vector<std::string_view> events;
  for (int i = 0; i < 30; ++i)
    if (auto line = login(ec::wrong_credentials))
      events.push_back(line->what);
  std::vector<std::string_view> expected(20, "login");
  expected.emplace_back("lines-dropped");
  BOOST_TEST(events == expected);
}

BOOST_AUTO_TEST_CASE(a_device_that_comes_back_is_no_news) {
  attempts.watch(stranger, {1, wire::login{"ada", {}, "token", {}}, {}});
  BOOST_TEST(!attempts.take_outcome(1, ec::none, 1h).has_value());
  attempts.watch(stranger, {2, wire::send{}, {}});
  BOOST_TEST(attempts.empty());
}

BOOST_AUTO_TEST_CASE(each_user_may_ask_for_so_much_over_all_connections) {
  node.user_rates.rule({1s, 2});
  core::login_attempts second{node, address_limits.come("192.0.2.8", 1h)};
  origin ada{{}, user_of("ada"), {}, record::role::person, "ada"};
  BOOST_TEST((attempts.admit(ada, wire::send{}, 1h) == ec::none));
  BOOST_TEST((second.admit(ada, wire::send{}, 1h) == ec::none));
  BOOST_TEST((second.admit(ada, wire::send{}, 1h) == ec::too_fast));
  BOOST_TEST((second.admit(ada, wire::ack{}, 1h) == ec::none));
  origin service{{}, user_of("service"), {}, record::role::service, "service"};
  for (int i = 0; i < 9; ++i)
    BOOST_TEST((second.admit(service, wire::send{}, 1h) == ec::none));
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
