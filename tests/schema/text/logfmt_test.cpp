#include "schema/text/logfmt.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(logfmt_test)

using namespace parley::logfmt;

BOOST_AUTO_TEST_CASE(words_stand_for_themselves) {
  for (auto x : {"ada", "wrong_credentials", "127.0.0.1", "281479271677952/17", "-", "007", "1.",
                 "1e", "2026-11-30T21:10:13.466+00:00", "parley-data/audit.log"})
    BOOST_TEST(is_plain(x), x);
}

BOOST_AUTO_TEST_CASE(what_reads_like_something_else_is_put_in_quotes) {
  for (auto x : {"", "two words", "a=b", "a\"b", "a\\b", "a\nb", "\x7f", "\xc3\xa9", "true", "null",
                 "0", "-17", "1.5", "1e9", "2E-3"})
    BOOST_TEST(!is_plain(x), x);
}

BOOST_AUTO_TEST_CASE(nobody_can_forge_a_line_or_steer_a_terminal) {
  BOOST_TEST(quoted("x\" event=stopped\nevent=stopped") == R"("x\" event=stopped\nevent=stopped")");
  BOOST_TEST(quoted("\x1b[2J\t\\\r") == R"("\u001b[2J\t\\\u000d")");
  BOOST_TEST(quoted("\xc2\x9b\xc2\x85") == R"("\u009b\u0085")");         // CSI, NEL
  BOOST_TEST(quoted("\xe2\x80\xa8\xe2\x80\xa9") == R"("\u2028\u2029")"); // Also ends of lines.
  BOOST_TEST(quoted("\xc3\xa9\xe2\x82\xac\xc2\xa0") == "\"\xc3\xa9\xe2\x82\xac\xc2\xa0\"");
  BOOST_TEST(quoted("\xff\x41") == R"("\ufffdA")");
}

BOOST_AUTO_TEST_CASE(nobody_can_reorder_a_line) {
  BOOST_TEST(quoted("x\xe2\x80\xaey\xe2\x80\xacz") == R"("x\u202ey\u202cz")");
  BOOST_TEST(quoted("\xe2\x81\xa7x\xe2\x81\xa9") == R"("\u2067x\u2069")");
  BOOST_TEST(quoted("\xd8\x9cx\xe2\x80\x8fy") == R"("\u061cx\u200fy")");
  BOOST_TEST(quoted("\u0628\u2026\u202f") == "\"\u0628\u2026\u202f\"");
}

BOOST_AUTO_TEST_CASE(a_line_becomes_an_object_in_which_numbers_stay_numbers) {
  BOOST_TEST(as_json(R"(event=x count=3 share=0.5 done=true user=ada name="17" text="a \"b\" c")")
             == R"({"event":"x","count":3,"share":0.5,"done":true,"user":"ada","name":"17",)"
                R"("text":"a \"b\" c"})");
}

BOOST_AUTO_TEST_CASE(whatever_comes_is_one_object) {
  BOOST_TEST(as_json("") == "{}");
  BOOST_TEST(as_json("no line") == R"({"text":"no line"})");
  BOOST_TEST(as_json("a=\"open") == R"({"text":"a=\"open"})");
  BOOST_TEST(as_json("a=\"b\"c=1") == R"({"text":"a=\"b\"c=1"})");
  BOOST_TEST(as_json("a=\"b\"cd=1") == R"({"text":"a=\"b\"cd=1"})");
  BOOST_TEST(as_json("a=") == R"({"text":"a="})");
  BOOST_TEST(as_json("a=b\\c") == R"({"a":"b\\c"})");
}

BOOST_AUTO_TEST_SUITE_END()
