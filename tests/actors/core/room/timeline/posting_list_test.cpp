#include "actors/core/room/timeline/posting_list.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(posting_list_test)

using parley::seq_t;
using parley::core::in_all;
using parley::core::posting_list;

using seqs = std::vector<seq_t>;

BOOST_AUTO_TEST_CASE(what_stands_in_all_lists_is_found) {
  auto common = in_all({{{9, 7, 5, 3}}, {{8, 7, 3, 1}}});
  BOOST_TEST(common.found == (seqs{7, 3}));
  BOOST_TEST(common.likely.empty());
  BOOST_TEST(common.read_to == 0u);
}

BOOST_AUTO_TEST_CASE(the_rare_word_leads_beyond_what_was_read_of_the_common_one) {
  posting_list common{{99, 98, 97}, 97};
  posting_list rare{{98, 50, 2}};
  for (auto& lists : {std::vector{common, rare}, {rare, common}}) {
    auto both = in_all(lists);
    BOOST_TEST(both.found == seqs{98});
    BOOST_TEST(both.likely == (seqs{50, 2}));
    BOOST_TEST(both.read_to == 0u);
  }
}

BOOST_AUTO_TEST_CASE(what_one_list_lacks_is_not_likely) {
  auto common = in_all({{{99, 98}, 98}, {{50, 40}}, {{50}}});
  BOOST_TEST(common.likely == seqs{50});
}

BOOST_AUTO_TEST_CASE(of_two_forms_only_what_both_reach_is_known) {
  posting_list plain{{9, 7, 5}, 5};
  plain.merge({{8, 7, 6, 2}});
  BOOST_TEST(plain.seqs == (seqs{9, 8, 7, 6, 5}));
  BOOST_TEST((plain.has(2) == std::nullopt));
  BOOST_TEST((plain.has(6) == true));
}

BOOST_AUTO_TEST_SUITE_END()
