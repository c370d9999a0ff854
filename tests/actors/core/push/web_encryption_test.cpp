#include "actors/core/push/web_encryption.hpp"

#include "schema/limits/push.hpp"
#include "tests/actors/core/push/push_samples.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(web_encryption_test)

using namespace parley;
using namespace parley::push_samples;

BOOST_AUTO_TEST_CASE(it_matches_the_example_of_rfc_8291) {
  auto body = core::encrypt_for_browser(
    "When I grow up, I want to be a watermelon", decoded(browser_public_key), decoded(browser_auth),
    {decoded("yfWPiYE-n46HLnH0KqZOF1fJJU3MYrct3AELtAQ-oRw"), decoded("DGv6ra1nlYgDCS1FRnbzlw")});
  BOOST_TEST(core::base64_for_urls(body)
             == "DGv6ra1nlYgDCS1FRnbzlwAAEABBBP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27ml"
                "mlMoZIIgDll6e3vCYLocInmYWAmS6TlzAC8wEqKK6PBru3jl7A_yl95bQpu6cVPT"
                "pK4Mqgkf1CXztLVBSt2Ks3oZwbuwXPXLWyouBWLVWGNWQexSgSxsj_Qulcy4a-fN");
}

BOOST_AUTO_TEST_CASE(each_message_has_its_own_key_and_salt) {
  auto one = core::message_secrets::draw();
  auto other = core::message_secrets::draw();
  BOOST_TEST(one.private_key != other.private_key);
  BOOST_TEST(one.salt != other.salt);
}

BOOST_AUTO_TEST_CASE(the_largest_payload_makes_4096_bytes) {
  BOOST_TEST(core::encrypt_for_browser(std::string(limits::push_payload_bytes, 'x'),
                                       decoded(browser_public_key), decoded(browser_auth),
                                       core::message_secrets::draw())
               .size()
             == 4096);
}

BOOST_AUTO_TEST_CASE(a_key_that_is_not_on_the_curve_is_refused) {
  auto with = core::message_secrets::draw();
  auto bent = decoded(browser_public_key);
  bent.back() ^= 1;
  for (auto& key : {bent, std::string(65, '\0'), std::string(1, '\0'), std::string{}})
    BOOST_TEST(core::encrypt_for_browser("x", key, decoded(browser_auth), with).empty());
  BOOST_TEST(core::encrypt_for_browser("x", decoded(browser_public_key), "short", with).empty());
}

BOOST_AUTO_TEST_SUITE_END()
