#include "actors/core/settings/push_changes.hpp"

#include <boost/test/unit_test.hpp>

// The changes that parleyctl refuses before it asks. tests/node/push has the other changes.

BOOST_AUTO_TEST_SUITE(push_changes_test)

using namespace parley;

using verb = change_push::verb;

struct with_web_app {
  /// Returns the reason of the refusal.
  std::string refuses(const change_push& x, ec code) const {
    auto changed = settings;
    facts shown;
    BOOST_TEST((core::apply(x, changed, shown) == code));
    return std::get<std::string>(shown.at(0).value);
  }

  push_app app{.name = "web", .provider = wire::push_provider::web, .key = "private"};
  push_settings settings{{app}};
};

BOOST_FIXTURE_TEST_CASE(the_key_of_web_push_never_changes, with_web_app) {
  app.key = "another";
  BOOST_TEST(refuses({verb::change, app, change_push::key}, ec::forbidden).ends_with("on it"));
}

BOOST_FIXTURE_TEST_CASE(credentials_of_another_provider_are_refused, with_web_app) {
  app.provider = wire::push_provider::apns;
  BOOST_TEST(refuses({verb::change, app, change_push::issuer}, ec::conflict)
             == "web is an app of another provider");
}

BOOST_FIXTURE_TEST_CASE(a_longer_delay_is_refused_with_the_limit, with_web_app) {
  BOOST_TEST(refuses({.what = verb::delay, .delay_ms = 30'001}, ec::malformed)
             == "the delay is at most 30 seconds");
}

BOOST_AUTO_TEST_SUITE_END()
