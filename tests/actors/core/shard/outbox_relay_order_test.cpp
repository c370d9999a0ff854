#include "actors/core/shard/outbox_relay.hpp"
#include "schema/identity.hpp"
#include "schema/limits.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(outbox_relay_order_test)

using namespace parley;

BOOST_AUTO_TEST_CASE(the_end_of_an_invitation_waits_until_the_invitation_is_confirmed) {
  const conversation_id room{1, 2};
  const auto guest = user_of("ada");
  core::outbox_relay relay{shard_of(room), writer_id{1}, 1};
  moment now{1'700'000'000'000'000, std::chrono::hours{1}};
  auto versions_told = [&](relay_event what) {
    actions out;
    relay.step(std::move(what), now, out);
    std::string result;
    for (auto& x : out.inboxes)
      result += std::to_string(std::get<invitation_news>(x.what).version);
    return result;
  };
  auto add = [&](uint64_t version, time_us until) {
    record::outbox row{room, version, wire::conversation_kind::room, {}};
    row.invitation.room = room;
    row.invitation.until = until;
    row.invited = {guest};
    return versions_told(outbox_added{row, {}, 0});
  };
  BOOST_TEST(add(1, wire::for_ever) == "1");
  BOOST_TEST(add(2, 0) == "");
  versions_told(outbox_confirmed{room, 1, guest});
  now.steady += limits::outbox_repeat_max;
  BOOST_TEST(versions_told(tick{}) == "2");
}

BOOST_AUTO_TEST_CASE(holders_erase_their_copies_when_the_last_one_is_made) {
  const conversation_id room{1, 2};
  const auto away = user_of("ada");
  core::outbox_relay relay{shard_of(room), writer_id{1}, 1};
  auto wipes_after = [&](relay_event what) {
    actions out;
    relay.step(std::move(what), {}, out);
    return std::ranges::count_if(
      out.inboxes, [](const auto& x) { return std::holds_alternative<wipe_order>(x.what); });
  };
  record::outbox note{room, keys::outbox_of_absence | 1, wire::conversation_kind::room, {}};
  note.absence = {"bob", 1, 1, 1, {{away}}};
  record::outbox order{room, keys::outbox_of_absence | 2, wire::conversation_kind::room, {}};
  order.wipe = {.by = "service", .users = {user_of("bob")}, .forget = true};
  order.holders = {nobody_in(shard_of(away))};
  wipes_after(outbox_added{note, {}, 0});
  BOOST_TEST(wipes_after(outbox_added{order, {}, 0}) == 0);
  BOOST_TEST(wipes_after(outbox_confirmed{room, note.version, away}) == 1);
}

BOOST_AUTO_TEST_SUITE_END()
