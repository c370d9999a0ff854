#include "actors/core/push/credentials.hpp"

#include "actors/core/net/trial_certificate.hpp"
#include "schema/limits/push.hpp"
#include "schema/limits/push_providers.hpp"
#include "tests/actors/core/push/push_samples.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(credentials_test)

using namespace parley;
using namespace parley::push_samples;

void is_refused(const push_app& app, std::string push_app::* setting, const std::string& value,
                std::string_view with) {
  auto x = app;
  x.*setting = value;
  auto said = core::check_app(x);
  BOOST_TEST(said.find(with) != std::string::npos, value << " gives: " << said);
}

BOOST_AUTO_TEST_CASE(complete_apps_pass) {
  for (auto& x : {ios_app(), android_app(), web_app()})
    BOOST_TEST(core::check_app(x) == "");
}

BOOST_AUTO_TEST_CASE(a_new_app_gets_the_urls_of_its_provider) {
  push_app apple;
  push_app google{.provider = wire::push_provider::fcm};
  core::complete_app(apple);
  core::complete_app(google);
  BOOST_TEST(apple.url == "https://api.push.apple.com");
  BOOST_TEST(google.url == "https://fcm.googleapis.com");
  BOOST_TEST(google.token_url == "https://oauth2.googleapis.com/token");
}

BOOST_AUTO_TEST_CASE(completing_changes_nothing_that_is_set) {
  for (auto& x : {ios_app(), android_app(), web_app()}) {
    auto again = x;
    core::complete_app(again);
    BOOST_TEST((again == x));
  }
  BOOST_TEST(decoded(web_app().public_key).size() == 65);
}

BOOST_AUTO_TEST_CASE(a_wrong_key_is_explained) {
  auto key = &push_app::key;
  auto curve = [](const char* name) { return EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", name); };
  is_refused(ios_app(), key, "", "missing");
  is_refused(ios_app(), key, "hello", "cannot be read");
  is_refused(ios_app(), key, ios_app().key.substr(0, 100), "cannot be read");
  is_refused(ios_app(), key, pem_of(curve("P-256"), "password"), "encrypted");
  is_refused(ios_app(), key, core::make_trial_certificate({"localhost"}).certificate,
             "certificate");
  is_refused(ios_app(), key, pem_of(curve("P-384")), "P-256");
  is_refused(ios_app(), key, android_app().key, "P-256");
  is_refused(android_app(), key, ios_app().key, "RSA");
  is_refused(android_app(), key, rsa_key(1024), "2048 bits");
  is_refused(web_app(), key, ios_app().key, "does not belong");
}

BOOST_AUTO_TEST_CASE(a_missing_or_malformed_setting_is_named) {
  for (auto wrong : {"", "a b", "a\r\nb"}) {
    is_refused(ios_app(), &push_app::name, wrong, "name");
    is_refused(ios_app(), &push_app::key_id, wrong, "key id");
    is_refused(ios_app(), &push_app::issuer, wrong, "team");
    is_refused(ios_app(), &push_app::topic, wrong, "bundle id");
    is_refused(android_app(), &push_app::topic, wrong, "project");
    is_refused(android_app(), &push_app::issuer, wrong, "client_email");
    is_refused(web_app(), &push_app::issuer, wrong, "contact");
  }
  is_refused(web_app(), &push_app::issuer, "ops@example.org", "mailto:");
}

BOOST_AUTO_TEST_CASE(a_url_is_https_or_on_loopback) {
  for (auto url : {"", "apns.invalid", "https://", "https://a.invalid/", "https://ada@a.invalid",
                   "https://a.invalid:0", "https://a.invalid:65536", "https://[::1", "https://a:"})
    is_refused(ios_app(), &push_app::url, url, "https://HOST");
  is_refused(ios_app(), &push_app::url, "http://127.invalid", "loopback");
  is_refused(android_app(), &push_app::token_url, "http://a.invalid/token", "loopback");
  auto x = ios_app();
  for (auto url : {"http://127.0.0.1:8080", "http://localhost", "http://[::1]:80"}) {
    x.url = url;
    BOOST_TEST(core::check_app(x) == "");
  }
}

BOOST_AUTO_TEST_CASE(settings_have_limits) {
  auto of = [](size_t size) { return std::string(size + 1, 'a'); };
  is_refused(ios_app(), &push_app::name, of(limits::push_app_name_bytes), "32");
  is_refused(ios_app(), &push_app::key, of(limits::push_key_bytes), "4096");
  is_refused(ios_app(), &push_app::topic, of(limits::push_setting_bytes), "255");
  auto x = web_app();
  x.hosts.assign(limits::push_hosts, "push.invalid");
  BOOST_TEST(core::check_app(x) == "");
  x.hosts.emplace_back("push.invalid");
  BOOST_TEST(core::check_app(x) == "an app can have at most 16 hosts");
  for (auto host : {"", "Push.invalid", "push.invalid/x", "https://push.invalid"}) {
    x.hosts = {host};
    BOOST_TEST(core::check_app(x).starts_with("a host must be"), host);
  }
}

BOOST_AUTO_TEST_SUITE_END()
