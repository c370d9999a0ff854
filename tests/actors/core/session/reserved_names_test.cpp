#include "actors/core/session/reserved_names.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(reserved_names_test)

using namespace parley::core;

BOOST_AUTO_TEST_CASE(a_name_is_reserved_by_any_of_its_parts) {
  reserved_names names;
  names.add("acme");
  for (auto name : {"admin", "parley.support", "the_mod", "acme-news"})
    BOOST_TEST(names.has(name), name);
  for (auto name : {"badminton", "modest", "ada"})
    BOOST_TEST(!names.has(name), name);
}

BOOST_AUTO_TEST_CASE(a_display_name_sounds_official_if_all_its_words_do) {
  reserved_names names;
  BOOST_TEST(names.sounds_official("Parley Support"));
  BOOST_TEST(names.sounds_official("* AD\u200bMIN *"));
  BOOST_TEST(!names.sounds_official("Anna Root"));
  BOOST_TEST(!names.sounds_official("東京"));
}

BOOST_AUTO_TEST_CASE(what_is_blank_or_turns_the_text_around_is_not_readable) {
  const std::string right_to_left{'\xe2', '\x80', '\xae'};
  BOOST_TEST(is_readable("東京"));
  BOOST_TEST(!is_readable(" \u200b\u3164"));
  BOOST_TEST(!is_readable(right_to_left + "nimda"));
}

BOOST_AUTO_TEST_SUITE_END()
