#include "schema/keys.hpp"
#include "schema/record.hpp"
#include "tests/schema/hex.hpp"

#include <boost/test/unit_test.hpp>

// DO NOT CHANGE: disks hold these bytes.

BOOST_AUTO_TEST_SUITE(safety_record_test)

using namespace parley;
using testing::hex;

namespace {

const conversation_id room{0x11, 0x12};
const user_id bob{0x21, 0x22};

/// Written and read as these bytes, which have all of its fields.
template <class T>
void is(const T& x, std::string_view digits) {
  BOOST_TEST(hex(record::encode(x).bytes()) == digits);
  auto read = record::decode<T>(record::encode(x).bytes());
  BOOST_REQUIRE(read);
  BOOST_TEST(hex(record::encode(*read).bytes()) == hex(record::encode(x).bytes()));
}

} // namespace

BOOST_AUTO_TEST_CASE(golden_bytes_of_new_rows) {
  auto threat = wire::report_reason::threat;
  is(record::links{{{"hash", bob, 1, 2, 3}}}, "G");
  is(record::invitation{room, "title", "bob", 1, 2}, "G");
  is(record::mention{bob}, "G");
  is(record::report_case{1,
                         record::case_subject::room,
                         "bob",
                         "title",
                         {2},
                         3,
                         4,
                         true,
                         5,
                         {{"ada", 6, threat, "text"}},
                         record::case_decision::locked,
                         7},
     "G");
  is(record::evidence{{frame{std::string_view{"a record"}}}, true}, "G");
  is(record::reports_made{{{1, room, 2, "bob", threat}}}, "G");
}

BOOST_AUTO_TEST_CASE(golden_bytes_of_new_fields) {
  record::account account{"bob"};
  account.privacy = {wire::audience::contacts, wire::audience::nobody, {}, false};
  account.registered = true;
  account.reached_on = 1;
  account.reached = {2};
  is(account, "G");
  is(record::member{.name = "bob",
                    .since = 1,
                    .vouched = true,
                    .removed = true,
                    .returned_on = 2,
                    .returns = 3,
                    .discreet = true,
                    .before = 4,
                    .waits_from = 5,
                    .blocks = {{bob, {6, 7}, {8, 9}}}},
     "G");
  is(record::outsider{"bob", true, 1, 2, "reason", bob}, "G");
  record::conversation hall;
  hall.creator = "ada";
  hall.offered_to = "bob";
  hall.offered_until = 1;
  hall.orphaned = 2;
  hall.inviters = wire::room_role::admin;
  hall.slow = 3;
  hall.newcomers = 4;
  hall.logged = 5;
  hall.due = 6;
  hall.dissolved_at = 7;
  is(hall, "G");
  record::outbox order{room, 1, wire::conversation_kind::room, {}};
  order.wipe = {"ada", {2}, {bob}, 3, 4, "hash", "bob"};
  order.wiped = {room};
  is(order, "G");
}

BOOST_AUTO_TEST_CASE(golden_keys) {
  BOOST_TEST(hex(keys::room_log_entry(room, 1), 99) == "G");
  BOOST_TEST(hex(keys::links(room), 99) == "G");
  BOOST_TEST(hex(keys::report_case(room, 1), 99) == "G");
  BOOST_TEST(hex(keys::evidence(room, 1), 99) == "G");
  BOOST_TEST(hex(keys::reports_made(bob), 99) == "G");
  BOOST_TEST(hex(keys::invitation(bob, room), 99) == "G");
}

BOOST_AUTO_TEST_SUITE_END()
