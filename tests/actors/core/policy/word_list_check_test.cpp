#include "actors/core/policy/word_list_check.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(word_list_check_test)

using namespace parley;
using namespace parley::core;

BOOST_AUTO_TEST_CASE(commas_and_columns_are_refused_with_the_cause) {
  for (auto list : {"casino, lottery", "word;level\ncasino;3", "casino\thigh", "a|b", "darn # mild",
                    "笨蛋，傻瓜"}) {
    auto wrong = check_word_lines(list);
    BOOST_TEST((wrong == ec::bad_text), list);
    BOOST_TEST(wrong.text.find("commas or columns") != std::string::npos, wrong.text);
  }
  std::string one_long_line = "casino";
  for (int i = 0; i < 100; ++i)
    one_long_line += ", lottery";
  BOOST_TEST(check_word_lines(one_long_line).text.find("commas") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(the_error_names_all_bad_entries_and_no_good_one) {
  auto text = check_word_lines("fine\nc++\n...\n#tag\na,b\n!\n!(x)\nokay").text;
  for (auto entry : {"'c++'", "'...'", "'#tag'", "'a,b'", "'!'", "'!(x)'"})
    BOOST_TEST(text.find(entry) != std::string::npos, entry << " is not in " << text);
  BOOST_TEST(text.find("fine") == std::string::npos);
}

BOOST_AUTO_TEST_CASE(the_error_counts_the_entries_beyond_its_size) {
  std::string list;
  for (int i = 0; i < 10'000; ++i)
    list += "a,b\n";
  auto text = check_word_lines(list).text;
  BOOST_TEST(text.size() < 17'000U);
  BOOST_TEST(text.ends_with("more entries are bad"));
}

BOOST_AUTO_TEST_CASE(abbreviations_exemptions_and_blank_lines_are_accepted) {
  BOOST_TEST((check_word_lines("\ufeffs.o.b.\r\n\r\n\t!Peter \nspam.example\n") == ec::none));
  BOOST_TEST((check_word_lines("etc.") == ec::bad_text));
}

BOOST_AUTO_TEST_SUITE_END()
