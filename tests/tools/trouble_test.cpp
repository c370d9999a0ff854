#include "tools/parley/trouble.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(trouble_test)

using namespace parley::chat;

BOOST_AUTO_TEST_CASE(what_can_be_done_is_said_where_it_is_known) {
  BOOST_TEST(explain("Connection refused", false, false) == "Connection refused");
  auto closed = "the server closed the connection";
  BOOST_TEST(explain(closed, false, false).find("--tls") != std::string::npos);
  BOOST_TEST(explain(closed, false, true) == closed); // The node was killed, say.
  BOOST_TEST(explain("TLS: self-signed certificate", true, false).find("--tls-ca FILE")
             != std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_certificate_does_not_get_better_by_waiting) {
  BOOST_TEST(is_lasting("TLS: IP address mismatch"));
  BOOST_TEST(!is_lasting("Connection refused"));
}

BOOST_AUTO_TEST_SUITE_END()
