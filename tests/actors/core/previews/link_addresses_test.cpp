#include "actors/core/webhooks/address_rules.hpp"

#include <boost/test/unit_test.hpp>

// Addresses are only texts here: nothing connects to one.

BOOST_AUTO_TEST_SUITE(link_addresses_test)

using namespace parley;

BOOST_AUTO_TEST_CASE(a_public_address_has_only_the_port_of_its_scheme) {
  for (auto x : {"93.184.216.34", "2606:2800:220:1::1"})
    for (auto port : std::initializer_list<uint16_t>{0, 25, 80, 443, 8080}) {
      BOOST_TEST(core::address_rules{}.allows_link(x, port, false) == (port == 80));
      BOOST_TEST(core::address_rules{}.allows_link(x, port, true) == (port == 443));
    }
}

BOOST_AUTO_TEST_CASE(the_rules_for_development_admit_no_public_link) {
  core::address_rules rules;
  BOOST_TEST(rules.allows_link("93.184.216.34", 443, true));
  rules.public_links = false;
  BOOST_TEST(!rules.allows_link("93.184.216.34", 443, true));
}

BOOST_AUTO_TEST_CASE(a_private_address_must_be_allowed) {
  core::address_rules rules{{*core::network::parse("10.1.0.0/16")}};
  BOOST_TEST(rules.allows_link("10.1.2.3", 8080, false));
  for (auto x :
       {"10.2.0.1", "127.0.0.1", "::1", "fd12::1", "::ffff:192.168.0.1", "64:ff9b::7f00:1"})
    BOOST_TEST(!(rules.allows_link(x, 443, true) || rules.allows_link(x, 80, false)), x);
}

BOOST_AUTO_TEST_CASE(no_option_allows_link_local_and_metadata_addresses) {
  core::address_rules rules{{*core::network::parse("::/0")}};
  for (auto x : {"169.254.169.254", "2002:a9fe:a9fe::1", "fe80::1", "168.63.129.16", "0.0.0.0", ""})
    BOOST_TEST(!rules.allows_link(x, 80, false), x);
}

BOOST_AUTO_TEST_SUITE_END()
