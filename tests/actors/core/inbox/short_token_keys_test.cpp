#include "actors/core/inbox/logins/short_tokens.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(short_token_keys_test)

using namespace parley;

namespace {

struct two_incarnations {
  core::token_keys original{"one secret", {}, false};
  core::token_keys copy{"another secret", {}, false};
  record::account account;

  two_incarnations() {
    account.token_key = make_token();
  }

  bool accepts(const core::token_keys& by, const core::token_keys& issuer, time_us now = 50) const {
    auto token = sign_short_token(issuer, account, {{7}, 100'000'000});
    return read_short_token(by, account, token, now).has_value();
  }
};

} // namespace

BOOST_FIXTURE_TEST_CASE(a_token_holds_only_in_its_own_incarnation, two_incarnations) {
  BOOST_TEST(accepts(original, original));
  BOOST_TEST(!accepts(original, copy));
  BOOST_TEST(!accepts(original, core::token_keys::none()));
}

BOOST_FIXTURE_TEST_CASE(a_token_from_before_the_upgrade_holds_for_a_while, two_incarnations) {
  original.unbound_until = 60;
  BOOST_TEST(accepts(original, core::token_keys::none(), 59));
  BOOST_TEST(!accepts(original, core::token_keys::none(), 60));
}

BOOST_FIXTURE_TEST_CASE(an_older_node_accepts_what_is_signed_beside_it, two_incarnations) {
  original.signs_unbound = true;
  BOOST_TEST(accepts(core::token_keys::none(), original));
}

BOOST_FIXTURE_TEST_CASE(a_token_names_its_issuer, two_incarnations) {
  std::vector<std::string> tokens;
  for (uint64_t issuer = 0; issuer < 3; ++issuer) {
    core::short_token_claim claim{{7}, 100'000'000, issuer};
    BOOST_TEST(prepare_short_token(account, claim) == (issuer != 0));
    BOOST_TEST(!prepare_short_token(account, claim));
    tokens.push_back(sign_short_token(original, account, claim));
  }
  for (uint64_t issuer = 0; issuer < 3; ++issuer)
    BOOST_TEST(read_short_token(original, account, tokens[issuer], 50).value().issuer == issuer);
}

BOOST_AUTO_TEST_SUITE_END()
