#include "tools/parley/console/completion.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(completion_test)

using namespace parley::chat;

namespace {

using words = std::vector<std::string>;

const vocabulary known{{{"msg", "NAME TEXT"},
                        {"room", "ROOM TEXT"},
                        {"room create", "TITLE NAMES..."},
                        {"invite", "NAMES..."},
                        {"mute", "MINUTES NAMES..."},
                        {"entrance", "open|request|closed"},
                        {"save", "N PATH"},
                        {"leave", "[ROOM]"}},
                       {"ada", "bob", "bert"},
                       {"tea club", "team", "reading"},
                       {}};

/// As when Tab is pressed at the end of the line.
words tab(std::string_view line) {
  auto blank = line.find_last_of(' ');
  auto found = complete(line, blank == std::string_view::npos ? 0 : blank + 1, known);
  return found ? *found : words{"a file"};
}

} // namespace

BOOST_AUTO_TEST_CASE(a_command_is_completed) {
  BOOST_TEST(tab("/ro") == (words{"/room"}));
  BOOST_TEST(tab("/m") == (words{"/msg", "/mute"}));
  BOOST_TEST(tab("/none").empty());
}

BOOST_AUTO_TEST_CASE(people_are_completed_where_a_name_belongs) {
  BOOST_TEST(tab("/msg b") == (words{"bert", "bob"}));
  BOOST_TEST(tab("/msg bob b").empty());
  BOOST_TEST(tab("/invite ada bo") == (words{"bob"}));
  BOOST_TEST(tab("/mute 5 ad") == (words{"ada"}));
  BOOST_TEST(tab("/room create books bo") == (words{"bob"}));
  BOOST_TEST(tab("thank you, @bo") == (words{"@bob"}));
}

BOOST_AUTO_TEST_CASE(rooms_are_completed_by_titles_with_blanks) {
  BOOST_TEST(tab("/room re") == (words{"reading"}));
  BOOST_TEST(tab("/room te") == (words{"tea club", "team"}));
  BOOST_TEST(tab("/room tea c") == (words{"club"}));
  BOOST_TEST(tab("/leave tea cl") == (words{"club"}));
  BOOST_TEST(tab("/room cr") == (words{"create"}));
}

BOOST_AUTO_TEST_CASE(other_words_are_what_help_says) {
  BOOST_TEST(tab("/entrance c") == (words{"closed"}));
  BOOST_TEST(tab("/save 3 pl") == (words{"a file"}));
  BOOST_TEST(tab("hello").empty());
}

BOOST_AUTO_TEST_CASE(what_all_have_in_common_ends_with_a_character) {
  BOOST_TEST(common_start({"tea club", "team"}) == "tea");
  BOOST_TEST(common_start({"gr\xc3\xbc\xc3\x9f\x65", "gr\xc3\xbcn", "gr\xc3\xb6n"}) == "gr");
  BOOST_TEST(common_start({"bob"}) == "bob");
  BOOST_TEST(common_start({}) == "");
}

BOOST_AUTO_TEST_SUITE_END()
