#include "schema/client/content.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(content_test)

using parley::wire::first_link;

BOOST_AUTO_TEST_CASE(a_link_ends_before_the_punctuation_of_its_sentence) {
  for (auto text : {"see http://a.test/x.", "(http://a.test/x), or", "“http://a.test/x”",
                    "*http://a.test/x*!", "http://a.test/x—really", "http://a.test/x。次"})
    BOOST_TEST(first_link(text) == "http://a.test/x");
}

BOOST_AUTO_TEST_CASE(the_brackets_of_markdown_are_no_part_of_a_link) {
  BOOST_TEST(first_link("[http://a.test/x](http://a.test/x)") == "http://a.test/x");
  BOOST_TEST(first_link("[tea](http://a.test/Tea_(meal)), please") == "http://a.test/Tea_(meal)");
}

BOOST_AUTO_TEST_CASE(paired_brackets_and_en_dashes_are_parts_of_a_link) {
  for (auto link : {"http://a.test/Tea_(meal)", "http://a.test/Ada–Bob", "http://a.test/?x[]=1"})
    BOOST_TEST(first_link(link) == link);
}

BOOST_AUTO_TEST_SUITE_END()
