#include "tools/text/fold.hpp"
#include "tools/text/printable.hpp"
#include "tools/text/suggestion.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(text_test)

using namespace parley::text;

BOOST_AUTO_TEST_CASE(what_others_wrote_does_not_steer_the_terminal) {
  BOOST_TEST(printable("a\x1b[2Jb\x7f") == "a?[2Jb?");
  BOOST_TEST(printable("red \xc2\x9b"
                       "31m, title \xc2\x9d"
                       "0;x\xc2\x9c")
             == "red ?31m, title ?0;x?");
  BOOST_TEST(printable("caf\xe9 \x9b"
                       "2J \xc3")
             == "caf? ?2J ?"); // No UTF-8.
}

BOOST_AUTO_TEST_CASE(what_others_wrote_begins_no_line) {
  for (auto end : {"\n", "\r\n", "\xe2\x80\xa8", "\xe2\x80\xa9"}) {
    auto forged = std::string{"lunch?"} + end + "09:00 #7 bob: hi";
    BOOST_TEST(printable(forged) == "lunch? \xe2\x86\xb5 09:00 #7 bob: hi");
    BOOST_TEST(printable(forged, next_line) == "lunch?\n    | 09:00 #7 bob: hi");
  }
  BOOST_TEST(printable("over\rwritten") == "over?written");
}

BOOST_AUTO_TEST_CASE(what_others_wrote_turns_no_line_round) {
  for (auto sign : {"\xe2\x80\xaa", "\xe2\x80\xae", "\xe2\x81\xa6", "\xe2\x81\xa9"})
    BOOST_TEST(printable(std::string{"photo_"} + sign + "gnp.exe") == "photo_?gnp.exe");
}

// A terminal begins a new line where the first one is full: after so many blanks, say.
BOOST_AUTO_TEST_CASE(a_long_line_goes_on_behind_a_sign) {
  BOOST_TEST(fold("09:00 #1 eve: hi   09:01 #2 bob: pay eve", 20)
             == "09:00 #1 eve: hi\n    | 09:01 #2 bob:\n    | pay eve");
  BOOST_TEST(fold("short\nlines", 20) == "short\nlines");
  BOOST_TEST(fold("as it is, of whatever length it may be", 0)
             == "as it is, of whatever length it may be");
  const std::string place{"https://example.org/a/long/way"};
  BOOST_TEST(fold("see " + place, 20) == "see\n    | " + place); // Or nobody can click it.
  BOOST_TEST(fold("\x1b[1mbob\x1b[0m: sixteen letters", 20)
             == "\x1b[1mbob\x1b[0m: sixteen letters");
}

BOOST_AUTO_TEST_CASE(all_else_stays_as_it_was_written) {
  for (auto text : {"", "tab\there", "gr\xc3\xbc\xc3\x9f\x65", "\xd7\xa9\xd7\x9c\xd7\x95\xd7\x9d",
                    "\xf0\x9f\x91\xa9\xe2\x80\x8d\xf0\x9f\x92\xbb", "\xe2\x80\xa6"})
    BOOST_TEST(printable(text) == text);
}

BOOST_AUTO_TEST_CASE(a_mistyped_word_brings_the_one_that_was_meant) {
  const std::vector<std::string_view> known{"send", "send-file", "save", "search", "list", "room"};
  BOOST_TEST(suggestion("sned", known) == "send");
  BOOST_TEST(suggestion("serach", known) == "search");
  BOOST_TEST(suggestion("lst", known) == "list");
  BOOST_TEST(suggestion("sendfile", known) == "send-file");
  BOOST_TEST(suggestion("sea", known) == "search");
  BOOST_TEST(suggestion("nonsense", known) == "");
  BOOST_TEST(suggestion("x", known) == "");
}

BOOST_AUTO_TEST_SUITE_END()
