#include "actors/core/settings/issuer_changes.hpp"

#include "schema/limits/logins.hpp"

#include <boost/test/unit_test.hpp>

#include <algorithm>

BOOST_AUTO_TEST_SUITE(issuer_changes_test)

using namespace parley;

namespace {

constexpr time_us day = std::chrono::microseconds{std::chrono::days{1}}.count();
constexpr grant token{.issuer = 7};

/// Returns what each order of arrival makes of the changes.
std::vector<issuer_ends> in_all_orders(std::vector<issuer_end> changes) {
  std::vector<issuer_ends> result;
  do {
    auto& all = result.emplace_back();
    for (auto& x : changes)
      std::ignore = core::apply(x, all, day);
  } while (std::ranges::next_permutation(changes, {}, &issuer_end::changed).found);
  return result;
}

} // namespace

BOOST_AUTO_TEST_CASE(the_newest_expiry_holds_in_any_order) {
  for (auto& all : in_all_orders({{7, 2 * day, 1}, {7, 0, 2}, {7, 5 * day, 3}, {3, day, 4}})) {
    BOOST_TEST(!has_ended(token, &all, 5 * day - 1));
    BOOST_TEST(has_ended(token, &all, 5 * day));
    BOOST_TEST(!has_ended({.issuer = 5}, &all, 9 * day));
  }
}

BOOST_AUTO_TEST_CASE(a_removal_holds_even_if_its_leader_had_an_earlier_clock) {
  for (auto& all : in_all_orders({{7, issuer_end::removed, 1}, {7, 0, 2}, {7, 5 * day, 3}}))
    BOOST_TEST(has_ended(token, &all, day));
}

BOOST_AUTO_TEST_CASE(a_removed_key_is_forgotten_only_after_its_tokens_have_expired) {
  constexpr auto unused = std::chrono::microseconds{limits::issued_token_unused_for}.count();
  issuer_ends all{{7, issuer_end::removed, day}};
  std::ignore = core::apply({8, 9 * unused, day}, all, day + unused);
  BOOST_TEST(has_ended(token, &all, day + unused));
  std::ignore = core::apply({9, issuer_end::removed, 2 * unused}, all, 2 * unused);
  BOOST_REQUIRE(all.size() == 2u);
  BOOST_TEST(all.front().issuer == 8u);
}

BOOST_AUTO_TEST_SUITE_END()
