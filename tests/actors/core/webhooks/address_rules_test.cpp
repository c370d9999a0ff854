#include "actors/core/webhooks/address_rules.hpp"

#include <boost/test/unit_test.hpp>

// Addresses are only texts here: nothing connects to one.

BOOST_AUTO_TEST_SUITE(address_rules_test)

using namespace parley;

BOOST_AUTO_TEST_CASE(nobody_may_name_link_local_and_metadata_addresses) {
  core::address_rules rules{{*core::network::parse("::/0")}};
  for (auto x : {"169.254.169.254", "::ffff:169.254.169.254", "64:ff9b::a9fe:a9fe", "::a9fe:a9fe",
                 "2002:a9fe:a9fe::1", "fe80::1", "fe80::1%eth0", "fd00:ec2::254", "100.100.100.200",
                 "168.63.129.16", "0.0.0.0", "::", "224.0.0.1", "255.255.255.255", "ff02::1", ""})
    for (auto by_key : {false, true})
      BOOST_TEST(!rules.why_not(x, by_key, true).empty(), x);
}

BOOST_AUTO_TEST_CASE(private_addresses_are_for_operators_only) {
  for (auto x : {"127.0.0.1", "::1", "10.1.2.3", "172.31.0.1", "192.168.0.1", "100.64.0.1",
                 "198.18.0.1", "203.0.113.9", "fd12::1", "2001:db8::1", "::ffff:10.0.0.1",
                 "64:ff9b::7f00:1", "2002:a00:1::1", "::a00:1"}) {
    BOOST_TEST(core::address_rules{}.why_not(x, false, false).empty(), x);
    BOOST_TEST(!core::address_rules{}.why_not(x, true, true).empty(), x);
  }
}

BOOST_AUTO_TEST_CASE(a_key_may_name_public_https_and_what_is_allowed) {
  core::address_rules rules{{*core::network::parse("10.1.0.0/16")}};
  for (auto x : {"1.2.3.4", "172.32.0.1", "2a00::1", "64:ff9b::102:304"}) {
    BOOST_TEST(rules.why_not(x, true, true).empty(), x);
    BOOST_TEST(!rules.why_not(x, true, false).empty(), x);
  }
  BOOST_TEST(rules.why_not("10.1.2.3", true, false).empty());
  BOOST_TEST(!rules.why_not("10.2.2.3", true, false).empty());
}

BOOST_AUTO_TEST_SUITE_END()
