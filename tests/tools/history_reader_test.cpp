#include "tools/parley/history_reader.hpp"

#include "schema/codec.hpp"

#include <boost/test/unit_test.hpp>

#include <algorithm>

BOOST_AUTO_TEST_SUITE(history_reader_test)

using namespace parley;
using chat::history_reader;

namespace {

/// A conversation of 100 messages whose node gives 7 at a time.
struct node {
  static constexpr seq_t head = 100;
  static constexpr seq_t per_page = 7;

  std::vector<seq_t> read(const wire::read_history& what) {
    history_reader reader{what};
    for (auto more = true; more;) {
      auto asked = reader.next();
      auto first = std::max<seq_t>(asked.from, 1);
      auto last = asked.to == 0 ? head : asked.to;
      auto count = std::min({last + 1 - first, per_page, seq_t{asked.limit}});
      auto begin = asked.back ? last + 1 - count : first;
      wire::history_page page;
      std::vector<frame> records;
      for (auto seq = begin; seq < begin + count; ++seq) {
        wire::message x;
        x.seq = seq;
        x.aside = seq > poll && seq < head ? static_cast<uint32_t>(seq - poll) : 0;
        x.body = wire::content{{}, "text"};
        records.push_back(wire::encode_answer(0, x));
      }
      for (auto& x : records)
        page.records.push_back(x.bytes());
      page.more = asked.back ? begin > first : begin + count <= last;
      more = reader.take(page);
      ++pages;
    }
    std::vector<seq_t> result;
    for (auto& x : reader.records())
      result.push_back(std::get<wire::message>(wire::decode_server(x)->body).seq);
    has_more = reader.has_more();
    return result;
  }

  seq_t poll = head; ///< The records between this one and the head are aside.
  size_t pages = 0;
  bool has_more = false;
};

std::vector<seq_t> from_to(seq_t first, seq_t last) {
  std::vector<seq_t> result;
  for (auto seq = first; seq <= last; ++seq)
    result.push_back(seq);
  return result;
}

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, node)

BOOST_AUTO_TEST_CASE(the_last_messages_are_all_there_in_their_order) {
  wire::read_history what{{}, 0, 0, 40};
  what.back = true;
  BOOST_TEST(read(what) == from_to(61, 100));
  BOOST_TEST(pages == 6u);
  BOOST_TEST(has_more);
}

BOOST_AUTO_TEST_CASE(the_first_messages_are_all_there_in_their_order) {
  BOOST_TEST(read({{}, 11, 0, 40}) == from_to(11, 50));
}

BOOST_AUTO_TEST_CASE(records_aside_do_not_count) {
  poll = 10;
  wire::read_history what{{}, 0, 0, 3};
  what.back = true;
  BOOST_TEST(read(what) == (std::vector<seq_t>{9, 10, 100}));
  BOOST_TEST(pages == 2u);
  BOOST_TEST(has_more);
  BOOST_TEST(read({{}, 9, 0, 3}) == (std::vector<seq_t>{9, 10, 100}));
}

BOOST_AUTO_TEST_CASE(it_ends_where_the_messages_end) {
  wire::read_history what{{}, 90, 0, 40};
  BOOST_TEST(read(what) == from_to(90, 100));
  what.back = true;
  BOOST_TEST(read(what) == from_to(90, 100));
  BOOST_TEST(!has_more);
  BOOST_TEST(read({{}, 1, 0, 0}) == from_to(1, 100)); // Whatever there is.
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
