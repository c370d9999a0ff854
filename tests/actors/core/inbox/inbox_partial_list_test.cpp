#include "actors/core/mail/people_of_page.hpp"
#include "actors/core/timeline/wide_cursor.hpp"
#include "tests/actors/core/inbox/list_on_disk.hpp"

#include <map>
#include <set>

BOOST_AUTO_TEST_SUITE(inbox_partial_list_test)

using namespace parley;
using namespace parley::testing::lists;

namespace {

constexpr shard_mask shard_1 = 2;
using numbers_of_rooms = std::set<uint64_t>;

/// Ada is in a cluster. Her rooms from `far_room` on are in the shard that goes down.
struct fixture : list_on_disk {
  numbers_of_rooms healthy;
  numbers_of_rooms stopped;

  /// Each has an unread message. The conversations of a long list rest.
  void add_rooms(uint64_t per_shard) {
    BOOST_REQUIRE(!is_in(shard_1, ada));
    for (uint64_t i = 0; i < per_shard; ++i) {
      healthy.insert(1 + i);
      stopped.insert(far_room + i);
      for (auto room : {1 + i, far_room + i}) {
        add_room(room);
        write(keys::conversation(room_of(room)), record::encode(record::conversation{}));
        store(room);
      }
    }
    let_all_rest();
    restart();
  }

  void restart() {
    begin();
    inbox->follow_format(record::format_with_list_index);
    inbox->run_in_cluster(true);
  }

  /// A message of which the inbox is not told.
  void store_with_note(uint64_t i) {
    store(i);
    write(keys::change_note(ada, room_of(i)), record::encode(record::counter{1}));
  }

  /// Lets more time pass than any retry of the inbox takes.
  void pass_time() {
    for (auto i = 0; i < 3; ++i)
      pass_pauses();
  }

  wire::server_body answer_to(const wire::client_body& body) {
    auto quiet = testing::logged_in(origin{phone, ada, {7}, {}, "ada", true});
    step(inbox_event{requests{quiet, {{++numbers, body, {}}}}});
    if (!answers.contains({phone, numbers}))
      pass_time();
    BOOST_REQUIRE((answers.contains({phone, numbers})));
    return wire::decode_server(answers.at({phone, numbers})).value_or(wire::server_frame{}).body;
  }

  bool must_retry(const wire::client_body& body) {
    auto said = answer_to(body);
    auto error = std::get_if<wire::error>(&said);
    return error != nullptr && error->code == ec::retry;
  }

  wire::conversations_page changes(std::string_view cursor = {}, uint32_t limit = 0) {
    return std::get<wire::conversations_page>(
      answer_to(wire::list_conversations{.after = {},
                                         .limit = limit,
                                         .which = list::shown,
                                         .with_cursor = true,
                                         .changed_since = cursor,
                                         .previews = true}));
  }

  /// Applies all changes to a cache, as an SDK does, and returns the new cursor.
  std::string_view sync(std::map<uint64_t, wire::conversation>& cache, std::string_view cursor) {
    for (auto pages = 0; pages < 100; ++pages) {
      auto found = changes(cursor, cursor.empty() ? 0 : 2);
      BOOST_TEST(!found.too_old);
      BOOST_TEST(found.removed.empty());
      for (auto& x : found.conversations)
        cache[index_of(x.id)] = x;
      cursor = found.cursor;
      if (!found.more_changes)
        return cursor;
    }
    BOOST_FAIL("the changes do not end");
    return {};
  }

  void check_current(const std::map<uint64_t, wire::conversation>& cache) {
    BOOST_TEST(cache.size() == rooms.size());
    for (auto& [i, x] : cache) {
      BOOST_TEST(x.head == rooms[x.id].head);
      BOOST_TEST(x.unread == rooms[x.id].ordinal);
      BOOST_TEST(!x.preview.empty());
    }
  }

  bool was_pushed(session_id to, uint64_t room) {
    return std::ranges::any_of(pushes[to], [&](const frame& x) {
      auto push = wire::decode_server(x).value_or(wire::server_frame{});
      auto message = std::get_if<wire::message>(&push.body);
      return message != nullptr && message->conversation == room_of(room)
             && message->seq == rooms[room_of(room)].head;
    });
  }

  /// Returns the conversations that a page of a search names, and replaces the page by the next.
  numbers_of_rooms search(std::string& page) {
    auto said = answer_to(wire::search_all{.files = wire::file_filter::any, .page = page});
    auto cursor =
      core::wide_cursor::from(std::get<wire::found_all>(said).next).value_or(core::wide_cursor{});
    numbers_of_rooms result;
    for (auto& x : std::exchange(cursor.open, {}))
      result.insert(index_of(x.conversation));
    page = cursor.next();
    return result;
  }

  void check_list_during_and_after_outage(uint64_t per_shard) {
    add_rooms(per_shard);
    store_with_note(1);
    store_with_note(far_room);
    down = shard_1;
    auto during = changes();
    BOOST_TEST(during.partial);
    BOOST_TEST(during.conversations.size() == 2 * per_shard);
    for (auto& x : during.conversations)
      if (!is_in(down, x.id)) {
        BOOST_TEST(x.head == rooms[x.id].head);
        BOOST_TEST(!x.preview.empty());
      }
    down = 0;
    pass_time();
    auto after = changes();
    BOOST_TEST(!after.partial);
    BOOST_TEST(after.unread == 2 * per_shard + 2);
  }

  void check_cache_after_outage(uint64_t per_shard, bool had_cursor) {
    add_rooms(per_shard);
    std::map<uint64_t, wire::conversation> cache;
    auto cursor = had_cursor ? sync(cache, {}) : std::string_view{};
    for (auto i : {uint64_t{1}, far_room, far_room + 1})
      store_with_note(i);
    restart();
    down = shard_1;
    cursor = sync(cache, sync(cache, cursor));
    BOOST_TEST(cache.at(1).unread == 2u);
    for (auto& x : changes().conversations) // A page replaces cached rows, too.
      cache[index_of(x.id)] = x;
    down = 0;
    restart();
    sync(cache, cursor);
    check_current(cache);
  }
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, fixture)

BOOST_AUTO_TEST_CASE(a_short_list_has_all_rows_and_is_partial_while_a_shard_is_down) {
  check_list_during_and_after_outage(3);
}

BOOST_AUTO_TEST_CASE(a_resting_list_has_all_rows_and_is_partial_while_a_shard_is_down) {
  check_list_during_and_after_outage(10);
}

BOOST_AUTO_TEST_CASE(a_shard_without_conversations_of_the_user_makes_no_list_partial) {
  add_rooms(10);
  down = ~(shard_mask{3} | mask_of(shard_of(ada)));
  BOOST_TEST(!changes().partial);
}

BOOST_AUTO_TEST_CASE(a_list_that_skipped_a_shard_is_partial_although_the_shard_returns_meanwhile) {
  add_rooms(10);
  down = shard_1;
  changes();
  store_with_note(far_room);
  down = 0;
  holds_other_shards = true;
  auto quiet = testing::logged_in(origin{phone, ada, {7}, {}, "ada", true});
  step(inbox_event{requests{quiet, {{++numbers, wire::list_conversations{}, {}}}}});
  holds_other_shards = false;
  pass_time();
  for (auto& x : std::exchange(held_rows, {}))
    step(std::move(x));
  auto said = wire::decode_server(answers.at({phone, numbers})).value_or(wire::server_frame{});
  BOOST_TEST(std::get<wire::conversations_page>(said.body).partial);
}

BOOST_AUTO_TEST_CASE(a_cursor_of_a_short_list_skips_nothing_of_an_absent_shard) {
  check_cache_after_outage(3, true);
}

BOOST_AUTO_TEST_CASE(a_cursor_of_a_resting_list_skips_nothing_of_an_absent_shard) {
  check_cache_after_outage(10, true);
}

BOOST_AUTO_TEST_CASE(the_first_cursor_skips_nothing_of_an_absent_shard) {
  check_cache_after_outage(10, false);
}

BOOST_AUTO_TEST_CASE(a_device_gets_healthy_rooms_at_once_and_the_others_when_they_return) {
  add_rooms(10);
  for (auto& [session, device] : devices) // Only the notes show that they lack anything.
    for (auto& [id, x] : rooms)
      write(keys::cursor(ada, device, id), record::encode(record::cursor{x.head, 0, x.head}));
  store_with_note(1);
  store_with_note(far_room);
  down = shard_1;
  log_in();
  BOOST_TEST(was_pushed(phone, 1));
  BOOST_TEST(!was_pushed(phone, far_room));
  pass_time();
  down = 0;
  pass_time();
  BOOST_TEST(was_pushed(phone, far_room));
}

BOOST_AUTO_TEST_CASE(a_new_device_gets_pushes_while_a_shard_is_down_and_misses_none_of_it) {
  record::account account{"ada", record::role::person, {}, {}, 1};
  account.devices.push_back({{7}, hash_token("token 7"), 1, false});
  write(keys::account(ada), record::encode(account));
  devices.erase(laptop);
  add_rooms(3);
  down = shard_1;
  log_in();
  pass_time();
  tell(1);
  BOOST_TEST(was_pushed(phone, 1));
  store(far_room);
  down = 0;
  pass_time();
  BOOST_TEST(was_pushed(phone, far_room));
}

BOOST_AUTO_TEST_CASE(a_device_with_row_updates_gets_the_rows_of_a_shard_that_returns) {
  add_rooms(3);
  down = shard_1;
  wire::login login{"ada", {}, "token 7", {}};
  login.row_updates = true;
  say(phone, login);
  pass_time();
  down = 0;
  pass_time();
  numbers_of_rooms updated;
  for (auto& x : pushes[phone]) {
    auto push = wire::decode_server(x).value_or(wire::server_frame{});
    if (auto page = std::get_if<wire::conversations_page>(&push.body))
      for (auto& row : page->conversations)
        if (!row.preview.empty())
          updated.insert(index_of(row.id));
  }
  BOOST_TEST(updated == stopped);
}

BOOST_AUTO_TEST_CASE(a_search_ends_with_the_shard_that_was_absent_when_it_began) {
  add_rooms(10);
  down = shard_1;
  std::string page;
  BOOST_TEST(search(page) == healthy);
  BOOST_TEST(must_retry(wire::search_all{.files = wire::file_filter::any, .page = page}));
  down = 0;
  pass_time();
  BOOST_TEST(search(page) == stopped);
  BOOST_TEST(page.empty());
}

BOOST_AUTO_TEST_CASE(requests_that_need_an_absent_shard_get_retry_and_others_succeed) {
  add_rooms(3);
  down = shard_1;
  BOOST_TEST(must_retry(wire::read{{room_of(far_room), 2}}));
  BOOST_TEST(must_retry(wire::read_all{}));
  BOOST_TEST(std::get<wire::conversation>(answer_to(wire::read{{room_of(1), 2}})).unread == 0u);
}

BOOST_AUTO_TEST_CASE(a_page_gets_the_profiles_of_all_shards_that_answer) {
  for (auto name : {"bob", "eve"})
    write(keys::account(user_of(name)),
          record::encode(record::account{name, record::role::person, {}, {}, 1}));
  add_rooms(1);
  down = mask_of(shard_of(user_of("eve")));
  wire::ask_people question{{"bob", "eve"}};
  BOOST_TEST(must_retry(question));
  question.with = {people_of_page};
  auto found = std::get<wire::profiles>(answer_to(question)).people;
  BOOST_REQUIRE(found.size() == 1u);
  BOOST_TEST(found[0].name == "bob");
}

BOOST_AUTO_TEST_CASE(an_app_that_starts_gets_its_missed_messages_with_its_list_or_without_one) {
  add_rooms(10);
  wire::login login{"ada", {}, "token 7", {}};
  login.row_updates = true;
  for (auto lists : {true, false}) {
    restart();
    auto room = lists ? 1u : 2u;
    store_with_note(room);
    say(phone, login);
    lists ? void(page()) : pass_time();
    BOOST_TEST(was_pushed(phone, room));
  }
}

BOOST_AUTO_TEST_CASE(the_totals_are_the_sum_of_rows_that_change_while_their_page_is_read) {
  add_rooms(2);
  log_in();
  holds_other_shards = true;
  auto listing =
    say(phone, wire::list_conversations{.after = {}, .which = list::shown, .previews = true});
  holds_other_shards = false;
  BOOST_REQUIRE(held_rows.size() == 1u);
  say(laptop, wire::read{{room_of(1), 2}});
  step(rows{held_rows.front()});
  auto said = wire::decode_server(answers.at({phone, listing})).value_or(wire::server_frame{});
  auto& found = std::get<wire::conversations_page>(said.body);
  uint64_t sum = 0;
  for (auto& x : found.conversations)
    sum += x.unread;
  BOOST_TEST(found.unread == sum);
}

namespace {

/// The local replica of the far room has its messages, but not the room's row yet.
struct lagging_replica : fixture {
  void carry(actions&& out) override {
    for (auto& load : out.loads)
      for (auto& x : load.queries)
        if (!load.latest && x.range.from == keys::conversation(room_of(far_room)))
          x = query::of_row(keys::conversation(room_of(far_room + 1)));
    fixture::carry(std::move(out));
  }
};

} // namespace

BOOST_FIXTURE_TEST_CASE(a_former_member_gets_kept_from_although_a_replica_lags, lagging_replica) {
  for (auto i = 0; i < 5; ++i)
    store(far_room);
  record::mailbox box;
  box.kind = wire::conversation_kind::room;
  box.joined = 1;
  box.left = box.version = 5;
  write(keys::mailbox(ada, room_of(far_room)), record::encode(box));
  record::conversation trimmed;
  trimmed.first = 3;
  write(keys::conversation(room_of(far_room)), record::encode(trimmed));
  restart();
  auto found = quiet_page({.after = {}, .which = list::all});
  BOOST_REQUIRE(found.conversations.size() == 1u);
  BOOST_TEST(found.conversations[0].kept_from == 3u);
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
