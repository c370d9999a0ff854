#include "tools/swarm/world.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(world_test)

using namespace parley;

namespace {

/// A room whose guest came with the first message and left with the second.
struct room_with_guest {
  swarm::world where{{}};
  swarm::bot& owner = where.add_bot("owner", "token");
  swarm::bot& guest = where.add_bot("guest", "token");
  conversation_id room{1, 1};

  room_with_guest() {
    where.witnesses[room].owner = &owner;
    owner_sees(1, wire::event_kind::joined);
    owner_sees(2, wire::event_kind::left);
  }

  void owner_sees(seq_t seq, wire::event_kind kind) {
    wire::message x;
    x.conversation = room;
    x.seq = seq;
    where.witnessed(owner, x, {kind, {"guest"}});
  }

  uint64_t forged_if_guest_gets(seq_t upto) {
    for (seq_t seq = 1; seq <= upto; ++seq)
      where.judge.delivered(guest.device(), room, seq, device_id{1}, 0, seq);
    return where.judge.finish().forged;
  }
};

} // namespace

BOOST_FIXTURE_TEST_CASE(what_a_guest_gets_after_leaving_is_forged, room_with_guest) {
  BOOST_TEST(forged_if_guest_gets(4) == 2U);
}

BOOST_FIXTURE_TEST_CASE(a_leaving_that_is_seen_twice_does_not_end_the_next_stay, room_with_guest) {
  owner_sees(3, wire::event_kind::joined);
  owner_sees(2, wire::event_kind::left);
  BOOST_TEST(forged_if_guest_gets(4) == 0U);
}

BOOST_AUTO_TEST_SUITE_END()
