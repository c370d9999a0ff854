#include "persistence/objects/s3_signature.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(s3_signature_test)

using namespace parley;

/// Signs with the key and the time of the examples in AWS's reference for S3.
std::string authorization_for(const std::string& url) {
  s3_signer example{{"id", "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY"}, "us-east-1"};
  return signed_headers({"S3", "GET", url, {}, {}, example}, 1'369'353'600'000'000).back();
}

BOOST_AUTO_TEST_CASE(a_listing_has_the_signature_that_aws_publishes) {
  BOOST_TEST(authorization_for("https://examplebucket.s3.amazonaws.com/?max-keys=2&prefix=J")
             == "Authorization: AWS4-HMAC-SHA256 Credential=id/20130524/us-east-1/s3/aws4_request, "
                "SignedHeaders=host;x-amz-content-sha256;x-amz-date, "
                "Signature=34b48302e7b5fa45bde8084f4b7868a86f0a534bc59db6670ed5711ef69dc6f7");
}

BOOST_AUTO_TEST_CASE(a_plus_sign_in_a_query_is_no_blank) {
  BOOST_TEST(authorization_for("https://s3/?a=%2B") != authorization_for("https://s3/?a=%20"));
}

BOOST_AUTO_TEST_CASE(a_port_is_signed_unless_it_is_the_default) {
  BOOST_TEST(authorization_for("https://s3:443/") == authorization_for("https://s3/"));
  BOOST_TEST(authorization_for("https://s3:9000/") != authorization_for("https://s3/"));
}

BOOST_AUTO_TEST_SUITE_END()
