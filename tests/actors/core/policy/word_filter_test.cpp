#include "actors/core/policy/word_filter.hpp"

#include "actors/core/policy/judged_text.hpp"
#include "schema/client/mentions.hpp"

#include <boost/test/unit_test.hpp>

#include <random>
#include <set>

BOOST_AUTO_TEST_SUITE(word_filter_test)

using namespace parley;
using namespace parley::core;

namespace {

std::string masked_by(std::string_view list, std::string_view text) {
  word_filter filter;
  filter.add(list, wire::word_action::mask);
  return std::string{judge_text(text, {}, {&filter}).text};
}

} // namespace

BOOST_AUTO_TEST_CASE(only_whole_words_match) {
  BOOST_TEST(masked_by("cunt\nass", "Scunthorpe has a class") == "Scunthorpe has a class");
  BOOST_TEST(masked_by("ass", "ass, _ass_ and (ass") == "***, _***_ and (***");
  BOOST_TEST(masked_by("ass", "déjà assé classé") == "déjà assé classé");
}

BOOST_AUTO_TEST_CASE(every_kind_of_line_end_separates_entries) {
  BOOST_TEST(masked_by("a\rb\r\nc\nd\r", "d c b a") == "* * * *");
}

BOOST_AUTO_TEST_CASE(case_accents_and_invisible_characters_hide_no_word) {
  for (auto text :
       {"DARN", "dárn", "da\u0301rn", "d\u200ba\u00adrn", "darn\u0301", "ｄａｒｎ", "𝐝𝐚𝐫𝐧"})
    BOOST_TEST(masked_by("Darn", text).find_first_not_of('*') == std::string::npos, text);
  BOOST_TEST(masked_by("scheiße", "SCHEISSE!") == "********!");
}

BOOST_AUTO_TEST_CASE(look_alikes_hide_no_word) {
  BOOST_TEST(masked_by("crap", "\u0441r\u0430\u0440") == "****");      // Cyrillic.
  BOOST_TEST(masked_by("boot", "\u0412\u039f\u041e\u0422") == "****"); // Capitals.
  BOOST_TEST(masked_by("ass", "a55 4ss") == "*** ***");
  BOOST_TEST(masked_by("дурак", "ДУРАК, дураки") == "*****, дураки");
}

BOOST_AUTO_TEST_CASE(an_entry_with_accents_matches_only_those_accents) {
  BOOST_TEST(masked_by("chó", "cho chờ chợ CHÓ ch0\u0301") == "cho chờ chợ *** ****");
  BOOST_TEST(masked_by("jätkä", "jatka jätka jatkä jätkä") == "jatka jätka jatkä *****");
  BOOST_TEST(masked_by("đĩ", "dĩ đi Đĩ") == "dĩ đi **");
  BOOST_TEST(masked_by("chợ", "cho\u0323\u031b cho\u031b\u0323") == "***** *****");
  BOOST_TEST(masked_by("con chó", "con cho, Con  chó") == "con cho, ***  ***");
  BOOST_TEST(masked_by("itö", "İTÖ") == "***");
  BOOST_TEST(masked_by("chó\ncho", "cho chợ") == "*** ***");
}

BOOST_AUTO_TEST_CASE(an_exemption_frees_its_exact_spelling) {
  BOOST_TEST(masked_by("sik\n!sık", "sık sik SIK s1k") == "sık *** *** ***");
  BOOST_TEST(masked_by("\ufeff!Peter\npeter", "PETER péter") == "PETER *****");
  BOOST_TEST(masked_by("cop\n!\u0441\u043e\u0440", "\u0441\u043e\u0440 cop")
             == "\u0441\u043e\u0440 ***");
  BOOST_TEST(masked_by("dick\n!moby dick\n!dick van dyke", "Moby Dick, dick, Dick van Dyke")
             == "Moby Dick, ****, Dick van Dyke");
  BOOST_TEST(masked_by("!moby dick", "moby dick") == "moby dick");
}

BOOST_AUTO_TEST_CASE(an_exemption_applies_only_to_its_own_list) {
  word_filter tenant;
  tenant.add("darn\n!darn", wire::word_action::refuse);
  tenant.add("darn", wire::word_action::mask);
  word_filter app;
  app.add("heck", wire::word_action::mask);
  tenant.add("!heck", wire::word_action::mask);
  auto judged = judge_text("darn heck", {}, {&app, &tenant});
  BOOST_TEST((!judged.refused && judged.text == "**** ****"));
}

BOOST_AUTO_TEST_CASE(a_number_spells_no_word_and_a_word_no_number) {
  BOOST_TEST(masked_by("ass", "room 455") == "room 455");
  BOOST_TEST(masked_by("455", "ass 455 4555") == "ass *** 4555");
}

BOOST_AUTO_TEST_CASE(entries_match_inside_scripts_without_spaces) {
  BOOST_TEST(masked_by("笨蛋", "你是笨蛋吗，鸡蛋") == "你是**吗，鸡蛋");
  BOOST_TEST(masked_by("バカ", "ばかだ ﾊﾞｶ はか") == "**だ *** はか");
  BOOST_TEST(masked_by("바보", "바보야 밥보") == "**야 밥보");
  BOOST_TEST(masked_by("โง่", "คนโง่มาก") == "คน***มาก");
  BOOST_TEST(masked_by("darn", "真darn啊") == "真****啊");
}

BOOST_AUTO_TEST_CASE(a_phrase_matches_only_whole) {
  BOOST_TEST(masked_by("go to hell\nto do", "go go  to HELL; go to bed")
             == "go **  ** ****; go to bed");
  BOOST_TEST(masked_by("🖕", "so🖕🏽!") == "so*🏽!");
}

BOOST_AUTO_TEST_CASE(the_strictest_list_decides_and_flags_name_their_words) {
  word_filter tenant;
  word_filter type;
  tenant.add("darn", wire::word_action::mask);
  tenant.add("knife\r\n\n  gun ", wire::word_action::flag);
  type.add("heck", wire::word_action::refuse);
  auto judged = judge_text("darn Knife and gun", {}, {&tenant, &type, nullptr});
  BOOST_TEST(!judged.refused);
  BOOST_TEST(judged.text == "**** Knife and gun");
  BOOST_TEST(judged.flagged == "Knife, gun");
  BOOST_TEST(judge_text("darn heck", {}, {&tenant, &type}).refused);
  BOOST_TEST(judge_text("heck", "darn it", {&tenant, &type}).text == "**** it");
}

BOOST_AUTO_TEST_CASE(mentions_keep_their_places_in_a_rewritten_text) {
  auto sent = wire::content{{}, "dárn @Bo and @Bo, @Cy"}.with(
    [](wire::content_extra& x) { x.mention_spans = {{"bo", 14, 3}, {"cy", 19, 3}}; });
  auto masked = with_text(sent, "**** @Bo and @Bo, @Cy");
  BOOST_TEST(masked.extra->mention_spans[0].offset == 13u);
  BOOST_TEST(masked.extra->mention_spans[1].offset == 18u);
  auto replaced = with_text(sent, "hello @Cy");
  BOOST_TEST_REQUIRE(replaced.extra->mention_spans.size() == 1u);
  BOOST_TEST(replaced.extra->mention_spans[0].offset == 6u);
  BOOST_TEST(wire::why_wrong_spans(replaced) == "");
  BOOST_TEST(wire::mentioned_in(*replaced.extra).size() == 2u);
}

/// The model splits at everything but letters. The accent sends a text the slow way.
BOOST_AUTO_TEST_CASE(a_large_list_matches_as_a_set_of_words_does) {
  std::mt19937 dice{87};
  auto word = [&dice] {
    std::string result(1 + dice() % 5, ' ');
    for (auto& x : result)
      x = static_cast<char>('a' + dice() % 9);
    return result;
  };
  std::set<std::string> listed;
  std::string lines;
  while (listed.size() < 10'000)
    lines += *listed.insert(word()).first + "\n";
  word_filter filter;
  filter.add(lines, wire::word_action::mask);
  for (int i = 0; i < 2'000; ++i) {
    std::string text = i % 2 == 0 ? "" : "zé ";
    auto wanted = text;
    for (auto left = dice() % 8; left != 0; --left) {
      auto one = word();
      std::string gap(left == 1 ? dice() % 2 : 1 + dice() % 2, " .,-"[dice() % 4]);
      text += one + gap;
      wanted += (listed.contains(one) ? std::string(one.size(), '*') : one) + gap;
    }
    BOOST_TEST_REQUIRE(judge_text(text, {}, {&filter}).text == wanted);
  }
}

BOOST_AUTO_TEST_SUITE_END()
