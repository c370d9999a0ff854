#include "schema/peer/peer_frame.hpp"

#include "tests/schema/hex.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(peer_frame_test)

using namespace parley;
using namespace parley::testing;

namespace {

const frame eight{"12345678"};

/// Has something in every field.
peer_frame sample() {
  peer_frame x{1, {2}, 3, 4, 5, 6, {{shard_id{7}, eight, node_message_kind::info}}, eight, 8};
  x.reads = 10;
  return x;
}

} // namespace

// DO NOT CHANGE: nodes of other versions say this.
BOOST_AUTO_TEST_CASE(golden_bytes) {
  BOOST_TEST(hex(encode(sample()).bytes())
             == "0000000018000000 000000000e000400 010000000a000000 0100000000000000 "
                "0200000000000000 0300000000000000 0400000000000000 0500000000000000 "
                "0600000000000000 0800000000000000 0000000000000000 0000000000000000 "
                "0000000000000000 0000000000000000 0000000000000000 0000000000000000 "
                "0d00000017000000 1900000042000000 0000000000000000 0000000000000000 "
                "0400000001000100 0700070000000000 0100000042000000 3132333435363738 "
                "3132333435363738");
}

BOOST_AUTO_TEST_CASE(a_frame_of_version_0_5_0_is_read) {
  frame bytes{bytes_in("0000000016000000 000000000d000300 010000000a000000 0100000000000000 "
                       "0200000000000000 0300000000000000 0400000000000000 0500000000000000 "
                       "0600000000000000 0800000000000000 0000000000000000 0000000000000000 "
                       "0000000000000000 0000000000000000 0000000000000000 0900000017000000 "
                       "1500000042000000 0000000000000000 0400000001000100 0700070000000000 "
                       "0100000042000000 3132333435363738 3132333435363738")};
  BOOST_TEST(hex(encode(decode_peer_frame(bytes.bytes()).value()).bytes())
             == hex(encode(sample()).bytes()));
}

BOOST_AUTO_TEST_CASE(a_frame_of_version_0_3_0_is_read) {
  frame bytes{bytes_in("0000000011000000 0000000009000200 010000000a000000 0100000000000000 "
                       "0200000000000000 0300000000000000 0400000000000000 0500000000000000 "
                       "0600000000000000 0800000000000000 0000000000000000 0500000017000000 "
                       "1100000042000000 0400000001000100 0700070000000000 0100000042000000 "
                       "3132333435363738 3132333435363738")};
  auto x = decode_peer_frame(bytes.bytes());
  BOOST_REQUIRE(x);
  BOOST_TEST(hex(encode(*x).bytes()) == hex(encode(sample()).bytes()));
  BOOST_TEST(x->parent_incarnation == incarnation::unknown);
}

BOOST_AUTO_TEST_CASE(a_frame_of_version_0_2_0_is_read) {
  auto x = decode_peer_frame(
    frame{bytes_in("0000000010000000 0000000008000200 010000000a000000 0100000000000000 "
                   "0200000000000000 0300000000000000 0400000000000000 0500000000000000 "
                   "0600000000000000 0800000000000000 0500000017000000 1100000042000000 "
                   "0400000001000100 0700070000000000 0100000042000000 3132333435363738 "
                   "3132333435363738")}
      .bytes());
  BOOST_TEST(hex(encode(x.value()).bytes()) == hex(encode(sample()).bytes()));
}

BOOST_AUTO_TEST_CASE(a_frame_survives_the_round_trip) {
  auto x = decode_peer_frame(encode(sample()).bytes());
  BOOST_REQUIRE(x.has_value());
  BOOST_TEST(x->version == peer_version);
  BOOST_TEST(x->messages.size() == 1u);
  BOOST_TEST(hex(encode(*x).bytes()) == hex(encode(sample()).bytes()));
}

BOOST_AUTO_TEST_CASE(what_a_node_says_of_itself_survives_the_round_trip) {
  for (auto& x :
       {node_info{}, node_info{"here:1", true, 9, 10},
        node_info{"", false, 9, 10, "", file_report{shard_set{}.set(63), 2, {{{3}, 4, 5}}}}})
    BOOST_TEST((decode_node_info(encode(x).bytes()) == x));
}

BOOST_AUTO_TEST_CASE(of_a_frame_of_another_version_only_the_sender_is_read) {
  for (auto version : {peer_version - 1, peer_version + 1}) {
    auto other = sample();
    other.version = version;
    auto x = decode_peer_frame(encode(other).bytes());
    BOOST_REQUIRE(x.has_value());
    BOOST_TEST(x->version == version);
    BOOST_TEST(x->cluster == 1u);
    BOOST_TEST(x->from.value == 2u);
    BOOST_TEST(x->messages.empty());
    BOOST_TEST(x->mails.empty());
  }
}

BOOST_AUTO_TEST_CASE(a_letter_of_a_kind_that_is_not_known_yet_is_let_through) {
  auto other = sample();
  other.messages.push_back({shard_id{1}, eight, static_cast<node_message_kind>(99)});
  auto x = decode_peer_frame(encode(other).bytes());
  BOOST_REQUIRE(x.has_value()); // And nobody takes it for something else.
  BOOST_TEST((x->messages.at(1).kind == static_cast<node_message_kind>(99)));
}

BOOST_AUTO_TEST_CASE(a_letter_for_a_group_that_there_is_not_spoils_the_frame) {
  auto other = sample();
  other.messages[0].group = group_id{group_count};
  BOOST_TEST(!decode_peer_frame(encode(other).bytes()).has_value());
}

BOOST_AUTO_TEST_SUITE_END()
