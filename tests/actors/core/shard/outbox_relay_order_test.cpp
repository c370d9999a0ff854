#include "actors/core/shard/outbox_relay.hpp"
#include "persistence/memory_store.hpp"
#include "persistence/query.hpp"
#include "schema/identity.hpp"
#include "schema/limits/engine.hpp"
#include "schema/limits/requests.hpp"
#include "schema/limits/safety.hpp"
#include "tests/support/codes.hpp"

#include <boost/test/unit_test.hpp>

#include <deque>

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

BOOST_AUTO_TEST_CASE(an_outsider_forgets_a_conversation_only_after_its_last_change_of_lists) {
  const conversation_id room{1, 2};
  const auto guest = user_of("ada");
  core::outbox_relay relay{shard_of(room), writer_id{1}, 1};
  moment now;
  auto orders_after = [&](relay_event what) {
    actions out;
    relay.step(std::move(what), now, out);
    return std::ranges::count_if(
      out.inboxes, [](const auto& x) { return std::holds_alternative<job_news>(x.what); });
  };
  record::outbox order{room, 2, wire::conversation_kind::room, {}};
  order.order = {record::job_order::verb::forget_conversation, "north"};
  order.ordered = {guest};
  orders_after(outbox_added{{room, 1, order.kind, {{guest, "tea", 1, 2, 0, {}}}}, {}, 0});
  BOOST_TEST(orders_after(outbox_added{order, {}, 0}) == 0);
  orders_after(outbox_confirmed{room, 1, guest});
  now.steady += limits::outbox_repeat_max;
  BOOST_TEST(orders_after(tick{}) == 1);
}

/// A relay over rows in memory, whose orders to rooms wait for the test.
struct wiping_relay {
  static constexpr conversation_id owner{1, 2};

  memory_store disk;
  core::outbox_relay relay{shard_of(owner), writer_id{1}, 1};
  std::deque<outbox_confirmed> ordered;
  uint64_t numbers = 0;

  template <class Event>
  void step(const Event& x) {
    actions out;
    relay.step(x, {}, out);
    for (auto& y : out.rooms)
      ordered.push_back(std::get<wipe_order>(y.what).confirms);
    for (auto& y : out.appends)
      BOOST_REQUIRE(disk.write({&y.what, 1}).ok());
    for (auto& y : out.loads) {
      rows found{y.token, ec::none, {}};
      BOOST_REQUIRE(run_query(disk, y.queries.at(0), found.results.emplace_back()).ok());
      step(found);
    }
  }

  void add(size_t conversations) {
    record::outbox row{owner, ++numbers, wire::conversation_kind::room, {}};
    row.wipe.by = "service";
    while (row.wiped.size() < conversations)
      row.wiped.push_back({3, ++numbers});
    effect change;
    change.put(keys::outbox(owner, row.version), record::encode(row));
    BOOST_REQUIRE(disk.write({&change, 1}).ok());
    step(relay_event{outbox_added{row, {}, 0}});
  }
};

BOOST_FIXTURE_TEST_CASE(orders_to_wipe_wait_on_the_disk_and_each_gets_its_turn, wiping_relay) {
  for (int i = 0; i < 50; ++i)
    add(limits::page_rows);
  BOOST_TEST(ordered.size() == limits::wipes_per_relay);
  for (size_t i = 0; i < limits::wipes_per_relay + 100; ++i)
    add(1);
  BOOST_TEST(ordered.size() == 2 * limits::wipes_per_relay);
  size_t done = 0;
  for (; !ordered.empty(); ++done) {
    BOOST_REQUIRE(ordered.size() <= 2 * limits::wipes_per_relay);
    auto next = ordered.front();
    ordered.pop_front();
    step(relay_event{next});
  }
  BOOST_TEST(done == 50 * limits::page_rows + limits::wipes_per_relay + 100);
  BOOST_TEST(relay.undelivered() + disk.rows() == 0u);
}

BOOST_AUTO_TEST_SUITE_END()
