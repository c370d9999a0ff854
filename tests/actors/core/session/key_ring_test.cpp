#include "actors/core/session/key_ring.hpp"

#include "schema/limits/logins.hpp"
#include "tests/support/signed_jwt.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(key_ring_test)

using namespace parley;
using namespace std::chrono_literals;

namespace {

/// A ring that follows an issuer, and has loaded its key "a". Each key's secret is made of its id.
struct fixture {
  key_ring ring{{}, key_ring::renewal::automatic};
  key_ring::time now = 1000h;

  fixture() {
    BOOST_REQUIRE(ring.begin_load(now));
    ring.end_load(keys_named({"a"}));
  }

  static std::string secret_of(const std::string& id) {
    return id + std::string(limits::jwt_secret_bytes_min, 's');
  }

  static jwt_keys keys_named(std::initializer_list<std::string> ids) {
    jwt_keys result;
    for (auto& id : ids)
      result.push_back({id, {"HS256"}, secret_of(id)});
    return result;
  }

  static std::string_view login(key_ring& at, const std::string& id) {
    auto header = R"({"kid": ")" + id + "\"}";
    auto token = testing::sign_jwt(R"({"sub": "ada", "exp": 9})", secret_of(id), JWT_ALG_HS256,
                                   header.c_str());
    return name_of(at.check(token, "ada", 0).code);
  }

  std::string_view login(const std::string& id) {
    return login(ring, id);
  }

  bool loads_after(key_ring::time wait) {
    return ring.begin_load(now += wait);
  }
};

} // namespace

BOOST_AUTO_TEST_CASE(logins_wait_for_the_first_keys) {
  key_ring ring{{}, key_ring::renewal::automatic};
  BOOST_TEST(ring.begin_load(1000h));
  BOOST_TEST(fixture::login(ring, "a") == "retry");
  ring.end_load(std::nullopt);
  BOOST_TEST(fixture::login(ring, "a") == "retry");
  BOOST_TEST(!ring.begin_load(1000h + 29s));
  BOOST_TEST(ring.begin_load(1000h + 30s));
  ring.end_load(fixture::keys_named({"a"}));
  BOOST_TEST(fixture::login(ring, "a") == "none");
}

BOOST_FIXTURE_TEST_CASE(a_new_key_is_loaded_at_its_first_use, fixture) {
  BOOST_TEST(!loads_after(1s));
  BOOST_TEST(login("b") == "retry");
  BOOST_TEST(loads_after(1s));
  BOOST_TEST(login("b") == "retry");
  BOOST_TEST(login("a") == "none");
  BOOST_TEST(ring.end_load(keys_named({"a", "b"})));
  BOOST_TEST(login("b") == "none");
}

BOOST_FIXTURE_TEST_CASE(a_key_is_refused_only_after_a_load_for_it, fixture) {
  BOOST_TEST(login("forged") == "retry");
  BOOST_TEST(loads_after(1s));
  BOOST_TEST(login("b") == "retry"); // The issuer has made it while the load was under way.
  BOOST_TEST(!ring.end_load(keys_named({"a"})));
  BOOST_TEST(login("forged") == "wrong_credentials");
  BOOST_TEST(login("b") == "retry");
  BOOST_TEST(!loads_after(29s));
  BOOST_TEST(loads_after(1s));
  ring.end_load(keys_named({"a", "b"}));
  BOOST_TEST(login("b") == "none");
}

BOOST_FIXTURE_TEST_CASE(a_flood_of_unknown_keys_neither_floods_the_issuer_nor_locks_out, fixture) {
  int loads = 0;
  for (int i = 0; i < 600; ++i) {
    BOOST_TEST(login(std::to_string(i)) == "retry");
    if (loads_after(100ms) && ++loads != 0)
      ring.end_load(keys_named({"a"}));
  }
  BOOST_TEST(loads == 2);
  BOOST_TEST(login("b") == "retry");
  BOOST_TEST(loads_after(1s));
  ring.end_load(keys_named({"b"}));
  BOOST_TEST(login("b") == "none");
  BOOST_TEST(login("302") == "wrong_credentials");
  BOOST_TEST(login("599") == "retry"); // The ring had no place to note it.
}

BOOST_FIXTURE_TEST_CASE(a_withdrawn_key_ends_with_the_next_regular_load, fixture) {
  BOOST_TEST(!loads_after(limits::jwks_every - 1s));
  BOOST_TEST(loads_after(1s));
  BOOST_TEST(!loads_after(limits::jwks_every)); // One load at a time.
  ring.end_load(keys_named({"b"}));
  BOOST_TEST(login("a") != "none");
}

BOOST_FIXTURE_TEST_CASE(keys_hold_for_a_day_while_the_issuer_is_down, fixture) {
  BOOST_TEST(loads_after(limits::jwks_hold_for));
  ring.end_load(std::nullopt);
  BOOST_TEST(login("a") == "none");
  BOOST_TEST(login("b") == "retry");
  BOOST_TEST(loads_after(limits::jwks_pause));
  BOOST_TEST(login("a") == "retry");
  BOOST_TEST(ring.end_load(keys_named({"a"})));
  BOOST_TEST(login("a") == "none");
}

BOOST_AUTO_TEST_CASE(a_file_is_read_only_on_order_and_its_keys_never_end) {
  key_ring ring{{}, key_ring::renewal::on_order};
  BOOST_TEST(ring.begin_load(1000h));
  ring.end_load(fixture::keys_named({"a"}));
  BOOST_TEST(!ring.begin_load(2000h));
  ring.order_load();
  BOOST_TEST(ring.begin_load(2000h));
  ring.end_load(std::nullopt);
  BOOST_TEST(!ring.begin_load(3000h));
  BOOST_TEST(fixture::login(ring, "a") == "none");
}

BOOST_AUTO_TEST_SUITE_END()
