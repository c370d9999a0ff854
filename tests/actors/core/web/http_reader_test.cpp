#include "actors/core/web/http_reader.hpp"

#include "schema/limits/http.hpp"

#include <boost/test/data/monomorphic.hpp>
#include <boost/test/data/test_case.hpp>
#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(http_reader_test)

using namespace parley;
using parley::core::http_reader;

namespace {

/// The status with which it is refused; 0 if it is not.
unsigned refusal_of(std::string_view text) {
  http_reader reader;
  reader.feed(text);
  while (reader.next())
    continue;
  return reader.refusal().status;
}

const std::vector<std::string> smuggled{
  "POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 3\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n",
  "POST / HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: xchunked\r\n\r\n0\r\n\r\n",
  "POST / HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: gzip, chunked\r\n\r\n0\r\n\r\n",
  "GET / HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\nTransfer-Encoding: chunked\r\n\r\n",
  "POST / HTTP/1.0\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n",
  "POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 3\r\nContent-Length: 3\r\n\r\nabc",
  "POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 3\r\nContent-Length: 4\r\n\r\nabc",
  "GET / HTTP/1.1\r\n\r\n",
  "GET / HTTP/1.1\r\nHost: a\r\nHost: a\r\n\r\n",
  "GET / HTTP/1.1\r\nHost: a\r\nX: 1\r\n 2\r\n\r\n",
  "GET / HTTP/1.1\r\nHost: a\nX: 1\r\n\r\n",
  "GET / HTTP/1.1\r\nHost: a\rX: 1\r\n\r\n",
  "GET / HTTP/1.1\r\nHost : a\r\n\r\n",
  "GET / HTTP/2.0\r\nHost: a\r\n\r\n",
  "hello\r\n\r\n",
};

} // namespace

BOOST_AUTO_TEST_CASE(requests_come_one_after_another_however_they_are_cut) {
  std::string text = "POST /a?b=c HTTP/1.1\r\nHost: x\r\nContent-Length: 3\r\n\r\nabc"
                     "GET /d HTTP/1.1\r\nhost: x\r\nConnection: keep-alive, Upgrade\r\n\r\n";
  for (size_t part : {size_t{1}, size_t{7}, text.size()}) {
    http_reader reader;
    std::vector<core::http_request> all;
    for (size_t at = 0; at < text.size(); at += part) {
      reader.feed(std::string_view{text}.substr(at, part));
      while (auto next = reader.next())
        all.push_back(*std::move(next));
    }
    BOOST_REQUIRE(all.size() == 2u);
    BOOST_TEST(all[0].method == "POST");
    BOOST_TEST(all[0].target == "/a?b=c");
    BOOST_TEST(all[0].path() == "/a");
    BOOST_TEST(all[0].body == "abc");
    BOOST_TEST((all[1].field("HOST") == "x"));
    BOOST_TEST(all[1].lists("connection", "upgrade"));
    BOOST_TEST(!reader.waits());
  }
}

BOOST_AUTO_TEST_CASE(a_body_in_chunks_is_joined) {
  http_reader reader;
  reader.feed("POST / HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n"
              "3\r\nabc\r\n2\r\nde\r\n0\r\n\r\n");
  auto read = reader.next();
  BOOST_REQUIRE(read.has_value());
  BOOST_TEST(read->body == "abcde");
}

BOOST_AUTO_TEST_CASE(a_body_in_chunks_comes_in_the_same_parts_however_it_is_cut) {
  std::string text = "3\r\nabc\r\n9\r\ndefghijkl\r\n0\r\n\r\nGET / HTTP/1.1\r\nHost: a\r\n\r\n";
  for (size_t cut = 1; cut <= text.size(); ++cut) {
    http_reader reader;
    reader.feed("PUT / HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n");
    BOOST_REQUIRE(reader.header() != nullptr);
    reader.begin_parts();
    std::string parts;
    for (size_t at = 0; at < text.size(); at += cut) {
      reader.feed(std::string_view{text}.substr(at, cut));
      while (auto part = reader.has_parts_left() ? reader.next_part(4) : std::nullopt)
        parts += part->bytes + (part->last ? "." : " ");
    }
    BOOST_TEST(parts == "abcd efgh ijkl.");
    BOOST_TEST(reader.next().has_value());
  }
}

BOOST_AUTO_TEST_CASE(a_body_can_be_taken_as_it_arrives) {
  for (auto [header, body] : {std::pair<std::string, std::string>{
                                "Transfer-Encoding: chunked", "2\r\nab\r\n3\r\ncde\r\n0\r\n\r\n"},
                              {"Content-Length: 5", "abcde"}}) {
    http_reader reader;
    reader.feed("POST / HTTP/1.1\r\nHost: a\r\n" + header + "\r\n\r\n");
    BOOST_REQUIRE(reader.header() != nullptr);
    reader.begin_parts();
    std::string parts;
    for (auto byte : body + "GET / HTTP/1.1\r\nHost: a\r\n\r\n") {
      reader.feed({&byte, 1});
      while (auto part = reader.has_parts_left() ? reader.next_arrived(4) : std::nullopt)
        parts += part->bytes + (part->last ? "." : " ");
    }
    BOOST_TEST((parts == "a b c d e ." || parts == "a b c d e."), parts);
    BOOST_TEST(reader.next().has_value());
  }
}

BOOST_AUTO_TEST_CASE(broken_or_endless_chunks_are_refused) {
  std::string head = "PUT / HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n";
  for (auto body : {"x\r\n", "\r\n", "1\r\nab\r\n", "0\r\nA: b\r\n", "000000000000000000001"})
    BOOST_TEST(refusal_of(head + body) == 400u, body);
  BOOST_TEST(refusal_of(head + "1\r\na\r\nffffffffffffffff\r\n") == 413u);
  BOOST_TEST(refusal_of(head + "10001\r\n" + std::string(0x10001, 'a') + "\r\n0\r\n\r\n") == 413u);
}

BOOST_AUTO_TEST_CASE(empty_lines_count_for_the_header_behind_them) {
  std::string request = "GET / HTTP/1.1\r\nHost: a\r\n\r\n";
  std::string lines;
  while (lines.size() < limits::http_request_bytes / 2)
    lines += "\r\n";
  BOOST_TEST(refusal_of(request + lines + request + lines + request + lines) == 0u);
  BOOST_TEST(refusal_of(request + lines + lines + "\r\n") == 431u);
}

BOOST_DATA_TEST_CASE(what_a_proxy_may_read_in_another_way_is_refused,
                     boost::unit_test::data::make(smuggled)) {
  BOOST_TEST(refusal_of(sample) == 400u);
}

BOOST_AUTO_TEST_CASE(headers_and_bodies_have_limits) {
  auto field = "X: " + std::string(limits::http_request_bytes, 'x');
  BOOST_TEST(refusal_of("GET / HTTP/1.1\r\nHost: a\r\n" + field) == 431u);
  BOOST_TEST(refusal_of("GET / HTTP/1.1\r\nHost: a\r\n" + field + "\r\n\r\n") == 431u);
  auto length = std::to_string(limits::web_body_bytes + 1);
  BOOST_TEST(refusal_of("POST / HTTP/1.1\r\nHost: a\r\nContent-Length: " + length + "\r\n\r\n")
             == 413u);
}

BOOST_AUTO_TEST_CASE(what_follows_an_upgrade_is_left) {
  http_reader reader;
  reader.feed("GET / HTTP/1.1\r\nHost: a\r\n\r\n\x82\x80");
  BOOST_TEST(reader.next().has_value());
  BOOST_TEST(reader.take_rest() == "\x82\x80");
}

BOOST_AUTO_TEST_SUITE_END()
