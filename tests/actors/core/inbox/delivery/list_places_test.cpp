#include "actors/core/inbox/delivery/list_places.hpp"
#include "schema/limits/delivery.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(list_places_test)

using namespace parley;
using core::list_places;

namespace {

constexpr auto most = limits::conversations_per_user;

conversation_id id_of(uint64_t i) {
  return {i, i};
}

record::mailbox box(wire::conversation_kind kind, time_us since = 0, bool guest = false) {
  record::mailbox x;
  x.kind = kind;
  x.since = since;
  x.guest = guest;
  return x;
}

const auto chat = box(wire::conversation_kind::direct);
const auto room = box(wire::conversation_kind::room);

} // namespace

BOOST_AUTO_TEST_CASE(rooms_and_what_was_left_take_no_place_of_a_chat) {
  list_places places;
  auto left = room;
  left.left = 1;
  for (size_t i = 0; i < 2 * most; ++i)
    places.count(id_of(i), i < most ? room : left);
  BOOST_TEST(places.has_place_for_chat());
  BOOST_TEST(!places.has_place_for_room());
  places.discount(id_of(0), room);
  BOOST_TEST(places.has_place_for_room());
}

BOOST_AUTO_TEST_CASE(chats_are_counted_too) {
  list_places places;
  for (size_t i = 0; i < most; ++i)
    places.count(id_of(i), chat);
  BOOST_TEST(!places.has_place_for_chat());
  BOOST_TEST(places.has_place_for_room());
}

BOOST_AUTO_TEST_CASE(of_too_many_rooms_the_one_that_others_put_the_user_into_first_is_left) {
  list_places places;
  for (size_t i = 3; i <= most; ++i)
    places.count(id_of(i), room);
  places.count(id_of(1), box(wire::conversation_kind::room, 20, true));
  places.count(id_of(2), box(wire::conversation_kind::room, 10, true));
  BOOST_TEST(places.has_place_for_room());
  BOOST_TEST(!places.room_to_leave());
  places.count(id_of(0), box(wire::conversation_kind::room, 30, true));
  BOOST_TEST((places.room_to_leave() == id_of(2)));
  BOOST_TEST(!places.room_to_leave()); // It is on its way.
  places.discount(id_of(2), box(wire::conversation_kind::room, 10, true));
  BOOST_TEST(!places.room_to_leave());
  BOOST_TEST(places.has_place_for_room());
}

BOOST_AUTO_TEST_CASE(of_what_was_left_the_newest_stays) {
  list_places places;
  for (size_t i = 0; i <= most; ++i) {
    auto x = box(wire::conversation_kind::room, static_cast<time_us>(100 + i));
    x.left = 1;
    BOOST_TEST(!places.past_to_forget(INT64_MAX));
    places.count(id_of(i), x);
  }
  BOOST_TEST(!places.past_to_forget(100)); // Too new.
  BOOST_TEST((places.past_to_forget(101) == id_of(0)));
}

BOOST_AUTO_TEST_SUITE_END()
