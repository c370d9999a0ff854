#include "schema/app_ids.hpp"

#include "schema/id_text.hpp"
#include "schema/identity.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(app_ids_test)

using namespace parley;

// DO NOT CHANGE: disks hold these names. Python's hashlib.blake2b gives the same.
BOOST_AUTO_TEST_CASE(ids_and_keys_keep_their_hashes) {
  const std::string id_secret(32, 's');
  BOOST_TEST(derived_name(id_secret, "auth0|64f1") == "u-rklgkz6le2xehnfigdx345oboa");
  BOOST_TEST(in_hex(room_of_key(id_secret, "order-17")) == "fc6803ab48e0bb7ff9308dfb80463aed");
}

BOOST_AUTO_TEST_CASE(a_derived_name_is_a_name_and_is_told_from_others) {
  auto name = derived_name(std::string(32, 's'), "Ada@example.org");
  BOOST_TEST((normalize_name(name) == name));
  BOOST_TEST(is_derived_name(name));
  BOOST_TEST(!is_derived_name(name + "a"));
  BOOST_TEST(!is_derived_name(name.substr(0, name.size() - 1) + "1"));
}

BOOST_AUTO_TEST_SUITE_END()
