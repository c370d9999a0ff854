#include "schema/text/text_file.hpp"
#include "tests/support/temp_dir.hpp"

#include <boost/test/unit_test.hpp>

#include <fstream>

BOOST_AUTO_TEST_SUITE(text_file_test)

using namespace parley;
using namespace std::string_literals;

namespace {

struct fixture {
  testing::temp_dir dir;
  std::filesystem::path file = dir.path() / "file";

  void write(const std::string& bytes) const {
    std::ofstream{file, std::ios::binary} << bytes;
  }

  std::string text_of(const std::string& bytes) const {
    write(bytes);
    text_file found;
    auto done = read_text_file(file, found);
    BOOST_TEST(done.ok(), done.text);
    BOOST_TEST(found.bytes == bytes);
    return found.text;
  }

  std::string first_line_of(const std::string& bytes) const {
    write(bytes);
    text_file found;
    auto done = read_first_line(file, found);
    BOOST_TEST(done.ok(), done.text);
    return found.text;
  }

  std::string why_not(const std::string& bytes) const {
    write(bytes);
    text_file found;
    auto done = read_text_file(file, found);
    BOOST_TEST(!done.ok());
    BOOST_TEST(found.bytes == bytes); // For whoever can use them all the same.
    return done.text;
  }
};

std::string utf16(std::u16string_view text, bool little) {
  std::string result = little ? "\xff\xfe" : "\xfe\xff";
  for (auto c : text) {
    auto low = static_cast<char>(c & 0xff);
    auto high = static_cast<char>(c >> 8);
    result += little ? low : high;
    result += little ? high : low;
  }
  return result;
}

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, fixture)

BOOST_AUTO_TEST_CASE(a_text_is_the_same_whatever_editor_saved_it) {
  auto text = "gr\xc3\xbc\xc3\x9f\x65 \xe2\x82\xac \xf0\x9f\x91\x8d\nand more\n"s;
  BOOST_TEST(text_of(text) == text);
  BOOST_TEST(text_of("\xef\xbb\xbf" + text) == text);
  BOOST_TEST(text_of("gr\xc3\xbc\xc3\x9f\x65 \xe2\x82\xac \xf0\x9f\x91\x8d\r\nand more\r\n")
             == text);
  for (auto little : {true, false})
    BOOST_TEST(text_of(utf16(u"gr\u00fc\u00dfe \u20ac \U0001f44d\r\nand more\r\n", little))
               == text);
  BOOST_TEST(text_of("") == "");
}

BOOST_AUTO_TEST_CASE(only_line_ends_lose_their_carriage_return) {
  BOOST_TEST(text_of("a\rb\r\r\nc\r") == "a\rb\r\nc\r");
}

// A path may have such a name.
BOOST_AUTO_TEST_CASE(bytes_that_are_no_utf8_stay) {
  BOOST_TEST(text_of("caf\xe9\n") == "caf\xe9\n");
}

BOOST_AUTO_TEST_CASE(an_error_names_file_and_line) {
  auto at = [this](int line) { return file.string() + ":" + std::to_string(line) + ": "; };
  auto half = utf16(u"one\ntwo \xd83d!\n", true);
  BOOST_TEST(why_not(half).starts_with(at(2) + "half a character"));
  BOOST_TEST(why_not(utf16(u"one", true) + "x").starts_with(at(1) + "the file ends within"));
  BOOST_TEST(why_not("o\0n\0e\0"s).starts_with(at(1) + "no text"));
  BOOST_TEST(wrong_line("parley.toml", 7, "no such option").text
             == "parley.toml:7: no such option");
}

BOOST_AUTO_TEST_CASE(what_cannot_be_read_says_why) {
  text_file found;
  BOOST_TEST(read_text_file(dir.path() / "none", found).text
             == "cannot read " + (dir.path() / "none").string() + ": No such file or directory");
  BOOST_TEST(read_text_file(dir.path(), found).text.ends_with(": Is a directory"));
  BOOST_TEST(
    read_first_line(dir.path() / "none", found).text.ends_with("No such file or directory"));
  BOOST_TEST(read_first_line(dir.path(), found).text.ends_with(": Is a directory"));
  write("");
  BOOST_TEST(read_first_line(file, found).text == file.string() + " is empty");
}

BOOST_AUTO_TEST_CASE(a_first_line_is_what_was_typed_there) {
  for (auto bytes : {"blue horse", "blue horse\n", "blue horse\r\n", "blue horse\r",
                     "\xef\xbb\xbf\x62lue horse\r\nmore\n"})
    BOOST_TEST(first_line_of(bytes) == "blue horse");
  for (auto little : {true, false})
    for (auto text : {u"blue \u010a\u0a05", u"blue \u010a\u0a05\r\n", u"blue \u010a\u0a05\nmore\n"})
      BOOST_TEST(first_line_of(utf16(text, little)) == "blue \xc4\x8a\xe0\xa8\x85");
  BOOST_TEST(first_line_of("\nmore") == "");
}

BOOST_AUTO_TEST_CASE(the_bytes_of_a_first_line_are_kept_as_they_stand) {
  write("\xef\xbb\xbf"
        "blue\r\nmore");
  text_file found;
  BOOST_TEST(read_first_line(file, found).ok());
  BOOST_TEST(found.text == "blue");
  BOOST_TEST(found.bytes
             == "\xef\xbb\xbf"
                "blue\r");
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
