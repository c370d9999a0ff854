#include "actors/core/web/network.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(network_test)

using parley::core::network;

BOOST_AUTO_TEST_CASE(a_network_contains_its_addresses) {
  auto home = network::parse("10.1.0.0/15");
  BOOST_REQUIRE(home.has_value());
  BOOST_TEST(home->contains("10.0.0.1"));
  BOOST_TEST(home->contains("::ffff:10.1.255.255"));
  BOOST_TEST(!home->contains("10.2.0.0"));
  BOOST_TEST(!home->contains("2001:db8::1"));
  BOOST_TEST(!home->contains("localhost"));
  BOOST_TEST(network::parse("2001:db8::/33")->contains("2001:db8:7fff::1"));
  BOOST_TEST(!network::parse("2001:db8::/33")->contains("2001:db8:8000::1"));
  BOOST_TEST(network::parse("0.0.0.0/0")->contains("192.0.2.1"));
}

BOOST_AUTO_TEST_CASE(one_address_is_a_network_of_its_own) {
  BOOST_TEST(network::parse("127.0.0.1")->contains("127.0.0.1"));
  BOOST_TEST(!network::parse("127.0.0.1")->contains("127.0.0.2"));
}

BOOST_AUTO_TEST_CASE(what_is_no_network_is_none) {
  for (auto text : {"", "10.0.0.0/33", "10.0.0.0/", "10.0.0.0/8x", "2001:db8::/129", "example.org"})
    BOOST_TEST(!network::parse(text).has_value(), text);
}

BOOST_AUTO_TEST_CASE(only_addresses_and_localhost_are_loopback) {
  for (auto host : {"localhost", "127.0.0.1", "127.9.9.9", "127.1", "::1", "[::1]"})
    BOOST_TEST(parley::core::is_loopback_host(host), host);
  for (auto host : {"", "127.example.org", "127.0.0.1.example.org", "127.0.0.1.1", "0.0.0.0", "::"})
    BOOST_TEST(!parley::core::is_loopback_host(host), host);
}

BOOST_AUTO_TEST_SUITE_END()
