#include "actors/core/previews/link_answer.hpp"

#include "schema/limits/previews.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(link_answer_test)

using namespace parley;

struct begun_page {
  begun_page() {
    for (auto line : {"HTTP/1.1 103 Hints\r\n", "\r\n", "HTTP/1.1 200 OK\r\n",
                      "content-TYPE: text/html; a=b\r\n"})
      BOOST_REQUIRE(answer.take_header(line));
  }

  core::link_answer answer{link_target::page};
};

BOOST_FIXTURE_TEST_CASE(reading_ends_with_the_head_also_byte_by_byte, begun_page) {
  for (auto x : std::string_view{"<title>a</title><script>'</head>'</script></head"})
    BOOST_TEST(answer.take_body({&x, 1}));
  BOOST_TEST((answer.outcome(false) == preview_outcome::failed));
  BOOST_TEST(!answer.take_body(">"));
  BOOST_TEST((answer.outcome(false) == preview_outcome::fetched));
}

BOOST_FIXTURE_TEST_CASE(the_header_and_the_page_have_limits, begun_page) {
  BOOST_TEST(!answer.take_header(std::string(limits::link_header_bytes, 'a')));
  BOOST_TEST(answer.take_body(std::string(limits::link_page_bytes - 1, 'a')));
  BOOST_TEST(!answer.take_body("bc"));
  BOOST_TEST(answer.body().size() == limits::link_page_bytes);
}

BOOST_FIXTURE_TEST_CASE(only_one_layer_of_gzip_passes, begun_page) {
  for (auto line : {"Content-Encoding: gzip, gzip\r\n", "Content-Encoding:zstd\r\n",
                    "Transfer-Encoding: gzip, chunked\r\n"})
    BOOST_TEST(!core::link_answer{answer}.take_header(line), line);
  BOOST_TEST(answer.take_header("Content-Encoding: gzip\r\n"));
  BOOST_TEST(!answer.take_header("Content-Encoding: gzip\r\n"));
}

BOOST_AUTO_TEST_SUITE_END()
