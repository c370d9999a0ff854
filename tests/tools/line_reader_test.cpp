#include "tools/parleyctl/transfer/import/line_reader.hpp"

#include "schema/json/request.hpp"
#include "tests/support/temp_dir.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(line_reader_test)

using namespace parley;
using namespace std::literals;
using ctl::transfer::line_reader;

namespace {

struct file_with {
  explicit file_with(const std::string& bytes) {
    std::ofstream{path, std::ios::binary} << bytes;
  }

  testing::temp_dir folder;
  std::filesystem::path path = folder.path() / "lines";
};

/// Returns NUMBER:TEXT of each line. A reader that begins at the line's place must see the same.
std::string lines_of(const std::string& bytes) {
  file_with file{bytes};
  std::string result;
  for (line_reader lines{file.path}; lines.next();) {
    line_reader again{file.path, lines.place()};
    BOOST_TEST((again.next() && again.text() == lines.text()));
    result += std::to_string(again.place().number) + ":" + std::string{lines.text()} + " ";
  }
  return result;
}

} // namespace

BOOST_AUTO_TEST_CASE(blank_lines_are_passed_over_but_counted) {
  BOOST_TEST(lines_of("\xef\xbb\xbf\r\n a\r\n\t\n\xef\xbb\xbfz") == "2:a 4:z ");
  BOOST_TEST(lines_of("").empty());
  BOOST_TEST(lines_of("a") == "1:a ");
}

BOOST_AUTO_TEST_CASE(half_a_character_of_utf16_ends_no_line) {
  BOOST_TEST(lines_of("\xff\xfe\x0a\x4e\r\0\n\0z\0"s) == "1:上 2:z ");
  BOOST_TEST(lines_of("\xfe\xff\x4e\x0a\0\n\0z"s) == "1:上 2:z ");
}

BOOST_AUTO_TEST_CASE(an_endless_line_is_wrong_and_the_next_one_is_read) {
  file_with file{std::string(line_reader::line_bytes + 9, 'a') + "\nz\n"};
  line_reader lines{file.path};
  BOOST_TEST(lines.next());
  BOOST_CHECK_THROW(lines.text(), wire::bad_json);
  BOOST_TEST((lines.next() && lines.text() == "z" && lines.place().number == 2));
}

BOOST_AUTO_TEST_SUITE_END()
