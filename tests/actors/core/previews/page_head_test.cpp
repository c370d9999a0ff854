#include "actors/core/previews/page_head.hpp"

#include "schema/identity.hpp"
#include "schema/limits/previews.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(page_head_test)

using namespace parley;

std::string title_of(std::string_view page, std::string_view type = "text/html") {
  return core::read_page_head(page, type).title;
}

BOOST_AUTO_TEST_CASE(open_graph_comes_first_however_it_is_spelled) {
  auto head = core::read_page_head(R"(<!DOCTYPE html><html><head><title>plain</title>
    <meta property="og:title" content=" "><META Content = 'a > "b"' PROPERTY=OG:Title>
    <meta property="og:title" content="second"><meta name=description content=words />
    <meta name="og:site_name"content="Shop"/><meta name="twitter:image" content="/a?b&amp;c&d">)",
                                   "");
  BOOST_TEST(head.title == "a > \"b\"");
  BOOST_TEST(head.description == "words");
  BOOST_TEST(head.site == "Shop");
  BOOST_TEST(head.picture == "/a?b&c&d");
}

BOOST_AUTO_TEST_CASE(only_the_head_counts) {
  for (std::string end : {"</HEAD>", "<body class=a>"})
    BOOST_TEST(title_of("<title>a</title>" + end + "<meta name=og:title content=b>") == "a");
}

BOOST_AUTO_TEST_CASE(the_body_counts_if_the_head_has_no_title) {
  std::string page = "<head></head><body><svg><title>icon</title></svg><title>a</title>";
  BOOST_TEST(title_of(page) == "a");
  BOOST_TEST(!core::has_whole_head(page));
}

BOOST_AUTO_TEST_CASE(the_labels_of_browsers_name_charsets) {
  auto in = [](const std::string& label, const std::string& bytes) {
    return title_of("<title>" + bytes + "</title>", "text/html; charset=" + label);
  };
  BOOST_TEST(in("Windows-31J", "\x93\xfa") == "日");
  BOOST_TEST(in("ks_c_5601-1987", "\x81\x41") == "갂");
  BOOST_TEST(in("tis-620", "\xa1") == "ก");
  BOOST_TEST(in("cp1251", "\xc2") == "В");
  BOOST_TEST(in("iso8859-2", "\xb3") == "ł");
  BOOST_TEST(in("big5", "\xa4\xa4") == "中");
}

BOOST_AUTO_TEST_CASE(comments_scripts_and_values_hide_their_tags) {
  for (std::string before : {"<!-- > </head> -->", "<script>'<title>x</title><body>'</SCRIPT>",
                             "<link title='</head>'>", "<!-->", "1 < 2"}) {
    BOOST_TEST(!core::has_whole_head(before));
    BOOST_TEST(title_of(before + "<title>a <b></title>") == "a <b>");
  }
}

BOOST_AUTO_TEST_CASE(a_tag_that_is_cut_off_says_nothing) {
  std::string_view page = "<meta name='og:title' content='whole'>";
  for (size_t size = 0; size < page.size(); ++size)
    BOOST_TEST(title_of(page.substr(0, size)) == "");
}

BOOST_AUTO_TEST_CASE(references_are_read_once) {
  BOOST_TEST(
    title_of("<title>&amp;lt; &uuml;&yuml;&mdash;&#x1F600;&#146; &no; A&B &#xd800;</title>")
    == "&lt; üÿ—😀’ &no; A&B \ufffd");
}

BOOST_AUTO_TEST_CASE(all_named_characters_of_html_are_decoded) {
  BOOST_TEST(title_of("<title>&Nu;&epsilon;&alpha; &Lstrok;&oacute;d&zacute;</title>")
             == "Νεα Łódź");
  BOOST_TEST(title_of("<title>&AElig;&zwnj;&frac12;</title>") == "Æ\u200c½");
  BOOST_TEST(title_of("<title>&CounterClockwiseContourIntegral;&Afr;</title>") == "∳𝔄");
  BOOST_TEST(title_of("<title>&fjlig;&NotEqualTilde;</title>") == "fj\u2242\u0338");
  BOOST_TEST(title_of("<title>&zz; &ALPHA; &; &</title>") == "&zz; &ALPHA; &; &");
}

BOOST_AUTO_TEST_CASE(an_old_name_needs_no_semicolon_unless_it_is_a_parameter) {
  BOOST_TEST(title_of("<title>&copy 2020 &alpha &amp</title>") == "© 2020 &alpha &");
  BOOST_TEST(core::read_page_head("<meta name=og:image content='/a?b&copy=1&region'>", "").picture
             == "/a?b&copy=1&region");
}

BOOST_AUTO_TEST_CASE(a_text_is_one_line_without_controls) {
  BOOST_TEST(title_of("<title>\n a\r\n\tb\x1b&nbsp;c&#x202e;d&#10;</title>") == "a b cd");
}

BOOST_AUTO_TEST_CASE(the_charset_of_the_answer_comes_before_that_of_the_page) {
  BOOST_TEST(title_of("<meta charset=koi8-r><title>\xe9</title>", "text/html; charset=\"Latin1\"")
             == "é");
  BOOST_TEST(title_of("<title>\x93\xfa</title><meta charset=Shift_JIS>") == "日");
  BOOST_TEST(title_of("<meta http-equiv=Content-Type content='text/html; charset=gb2312'>"
                      "<title>\xd6\xd0</title>")
             == "中");
  BOOST_TEST(title_of("<meta charset=other><title>é\xff</title>") == "é\ufffd");
}

BOOST_AUTO_TEST_CASE(a_long_text_is_cut_between_letters_and_a_long_address_is_left_out) {
  std::string text;
  while (text.size() <= limits::link_bytes)
    text += "日";
  auto head = core::read_page_head(
    "<title>" + text + "</title><meta name=og:image content=" + text + ">", "");
  BOOST_TEST(head.title == cut_to(text, limits::link_title_bytes));
  BOOST_TEST(head.picture == "");
}

BOOST_AUTO_TEST_SUITE_END()
