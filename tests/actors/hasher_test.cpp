#include "actors/chat/hasher.hpp"

#include "schema/limits/logins.hpp"

#include <boost/test/unit_test.hpp>

#include <fstream>

#include <sys/resource.h>
#include <unistd.h>

BOOST_AUTO_TEST_SUITE(hasher_suite)

using namespace parley;

BOOST_AUTO_TEST_CASE(knows_its_own_hash_and_no_other) {
  auto hash = hash_password("correct horse");
  BOOST_REQUIRE(hash);
  BOOST_TEST(hash->starts_with("$argon2id$v=19$m=19456,t=2,p=1$"));
  BOOST_TEST(check_password("correct horse", *hash).value());
  BOOST_TEST(!check_password("correct hors", *hash).value());
}

BOOST_AUTO_TEST_CASE(matches_nothing_for_an_account_without_a_password) {
  BOOST_TEST(!check_password("nobody has this password", "none").value());
  BOOST_TEST(!check_password("", "").value());
}

BOOST_AUTO_TEST_CASE(a_password_is_neither_right_nor_wrong_without_memory) {
  auto hash = hash_password("correct horse").value();
  rlimit before{};
  BOOST_REQUIRE(getrlimit(RLIMIT_AS, &before) == 0);
  size_t pages = 0;
  std::ifstream{"/proc/self/statm"} >> pages;
  auto used = pages * static_cast<size_t>(getpagesize());
  rlimit too_little{used + limits::argon2_bytes / 2, before.rlim_max}; // Sanitizers need some.
  BOOST_REQUIRE(setrlimit(RLIMIT_AS, &too_little) == 0);
  auto answer = check_password("correct horse", hash);
  setrlimit(RLIMIT_AS, &before);
  BOOST_TEST(!answer);
  BOOST_TEST(check_password("correct horse", hash).value());
}

BOOST_AUTO_TEST_SUITE_END()
