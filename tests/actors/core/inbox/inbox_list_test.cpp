#include "schema/limits/delivery.hpp"
#include "schema/limits/engine.hpp"
#include "tests/actors/core/inbox/list_on_disk.hpp"
#include "tests/support/callers.hpp"

#include <map>
#include <set>

BOOST_AUTO_TEST_SUITE(inbox_list_test)

using namespace parley;
using namespace parley::testing;
using namespace parley::testing::lists;
using parley::testing::lists::laptop;
using parley::testing::lists::phone;
using namespace std::chrono_literals;

namespace {

using order = std::vector<uint64_t>;

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, list_on_disk)

BOOST_AUTO_TEST_CASE(a_page_costs_the_same_however_many_conversations_rest) {
  auto queries_with = [this](uint64_t count, uint64_t from) {
    invalidate_index();
    for (auto i = from; i <= count; ++i) {
      add_room(i, "order", {i <= 3 ? "open" : "done"});
      store(i);
    }
    let_all_rest();
    heads_asked = queries_made = 0;
    begin();
    auto all = quiet_page({{}, 5, list::shown});
    BOOST_TEST(all.total == count);
    BOOST_TEST(all.unread == count);
    BOOST_TEST(index_of(all.conversations.at(4).id) == count - 4);
    BOOST_TEST(quiet_page({.after = {}, .which = list::shown, .tag = "open"}).unread == 3u);
    BOOST_TEST(heads_asked == 0u);
    return queries_made;
  };
  auto few = queries_with(30, 1);
  BOOST_TEST(queries_with(600, 31) == few);
}

BOOST_AUTO_TEST_CASE(a_note_brings_a_resting_conversation_to_the_top) {
  for (uint64_t i = 1; i <= 20; ++i)
    add_room(i);
  let_all_rest();
  store(3);
  write(keys::change_note(ada, room_of(3)), record::encode(record::counter{1}));
  heads_asked = 0;
  auto all = quiet_page({{}, 0, list::shown});
  BOOST_TEST(heads_asked == 1u);
  BOOST_TEST(all.conversations.size() == 20u);
  BOOST_TEST(index_of(all.conversations.at(0).id) == 3u);
  BOOST_TEST(all.total == 20u);
  BOOST_TEST(all.unread == 1u);
}

BOOST_AUTO_TEST_CASE(a_grant_that_a_note_has_overtaken_does_not_count) {
  for (uint64_t i = 1; i <= 20; ++i)
    add_room(i);
  slow_room = room_of(3);
  let_all_rest();
  store(3);
  write(keys::change_note(ada, room_of(3)), record::encode(record::counter{1}));
  BOOST_TEST(quiet_page({{}, 0, list::shown}).unread == 1u);
  step(inbox_event{late_grant});
  write(keys::change_note(ada, room_of(3)), {});
  store(3);
  BOOST_TEST(quiet_page({{}, 0, list::shown}).unread == 2u);
}

BOOST_AUTO_TEST_CASE(a_conversation_rests_although_its_waking_room_reports_a_change) {
  for (uint64_t i = 1; i <= 20; ++i)
    add_room(i);
  slow_room = room_of(3);
  let_all_rest();
  slow_room = {};
  step(inbox_event{row_changed{room_of(3)}});
  step(inbox_event{late_grant});
  pass_pauses();
  heads_asked = 0;
  quiet_page({});
  BOOST_TEST(heads_asked == 0u);
}

BOOST_AUTO_TEST_CASE(without_a_device_a_list_is_answered_although_a_leader_changes_meanwhile) {
  add_room(1);
  add_room(2);
  begin();
  silent_room = room_of(2);
  auto quiet = parley::testing::logged_in(origin{phone, ada, {7}, {}, "ada", true});
  step(inbox_event{requests{quiet, {{++numbers, wire::list_conversations{}, {}}}}});
  step(inbox_event{unsure{UINT64_MAX, {}}}); // The first room has answered already.
  BOOST_TEST(!answers.contains({phone, numbers}));
  silent_room = {};
  now.steady += limits::ask_again_after;
  step(inbox_event{tick{}});
  BOOST_TEST(answers.contains({phone, numbers}));
}

BOOST_AUTO_TEST_CASE(the_list_of_all_ends_whatever_a_client_says_of_the_last_page) {
  for (uint64_t i = 1; i <= 7; ++i)
    add_room(i);
  wake();
  std::set<uint64_t> seen;
  wire::list_conversations next{{}, 2, list::all};
  for (auto pages = 0; pages < 4; ++pages) {
    auto found = ask<wire::conversations_page>(next);
    for (auto& x : found.conversations)
      BOOST_TEST(seen.insert(index_of(x.id)).second);
    BOOST_TEST(found.more == (pages < 3));
    auto& last = found.conversations.back();
    next = {last.id, 2, list::all, last.active, last.pinned};
  }
  BOOST_TEST(seen.size() == 7u);
}

BOOST_AUTO_TEST_CASE(what_is_pinned_comes_first_then_where_something_happened_last) {
  for (auto i : {1u, 2u, 3u, 4u})
    add_room(i);
  store(2);
  wake();
  BOOST_TEST((order() == inbox_list_test::order{2, 4, 3, 1}));
  change(3, how::pin, true);
  BOOST_TEST((order() == inbox_list_test::order{3, 2, 4, 1}));
  tell(1, false);
  BOOST_TEST((order() == inbox_list_test::order{3, 1, 2, 4}));
  change(4, how::pin, true);
  BOOST_TEST((order() == inbox_list_test::order{4, 3, 1, 2}));
  change(3, how::pin, false);
  BOOST_TEST((order() == inbox_list_test::order{4, 1, 2, 3}));
  BOOST_TEST((order(list::all) == inbox_list_test::order{1, 2, 3, 4}));
}

BOOST_AUTO_TEST_CASE(pages_meet_while_others_move_up) {
  for (uint64_t i = 1; i <= 9; ++i)
    add_room(i);
  wake();
  change(2, how::pin, true);
  std::vector<uint64_t> seen;
  wire::list_conversations next{{}, 2, list::shown};
  for (auto more = true; more;) {
    auto found = ask<wire::conversations_page>(next);
    BOOST_TEST(found.total == 9u);
    for (auto& x : found.conversations) {
      seen.push_back(index_of(x.id));
      next.after = x.id;
      next.active = x.active;
      next.pinned = x.pinned;
    }
    more = found.more;
    tell(9); // Which was seen.
  }
  BOOST_TEST((seen == inbox_list_test::order{2, 9, 8, 7, 6, 5, 4, 3, 1}));
}

BOOST_AUTO_TEST_CASE(what_is_hidden_is_shown_again_with_the_next_message_that_counts) {
  add_room(1);
  add_room(2);
  wake();
  tell(1);
  BOOST_TEST(change(1, how::hide, true).hidden);
  BOOST_TEST((order() == inbox_list_test::order{2}));
  BOOST_TEST((order(list::hidden) == inbox_list_test::order{1}));
  BOOST_TEST(page().unread == 0u);
  tell(1, false);
  BOOST_TEST((order(list::hidden) == inbox_list_test::order{1}));
  tell(1);
  BOOST_TEST((order() == inbox_list_test::order{1, 2}));
  BOOST_TEST(page().unread == 2u);
  BOOST_TEST(change(1, how::hide, true).hidden);
  BOOST_TEST(!change(1, how::hide, false).hidden);
  BOOST_TEST((order() == inbox_list_test::order{1, 2}));
}

BOOST_AUTO_TEST_CASE(a_room_that_lets_the_user_out_is_shown_where_that_happened) {
  add_room(1);
  add_room(2);
  wake();
  tell(1);
  change(1, how::hide, true);
  store(1, false);
  now.wall += 1000;
  membership_change out{room_of(1), 3, wire::conversation_kind::room, {ada, "room", 1, 3, 0, {}}};
  step(inbox_event{out});
  BOOST_TEST((order() == inbox_list_test::order{1, 2}));
  tell(2);
  BOOST_TEST((order() == inbox_list_test::order{2, 1}));
  change(1, how::hide, true);
  wake();
  BOOST_TEST((order(list::hidden) == inbox_list_test::order{1}));
  ask<wire::conversation>(wire::read{{room_of(1), 3}});
  wake();
  BOOST_TEST((order(list::hidden) == inbox_list_test::order{1}));
}

BOOST_AUTO_TEST_CASE(what_is_muted_counts_apart_and_its_mentions_with_all_others) {
  add_room(1);
  add_room(2);
  wake();
  tell(1, true, true);
  tell(1);
  tell(2, true, true);
  auto before = page();
  BOOST_TEST(before.unread == 3u);
  BOOST_TEST(before.muted_unread == 0u);
  BOOST_TEST(before.mentions == 2u);
  auto until = now.wall + 60'000'000;
  BOOST_TEST(change(1, how::mute, {}, until).muted_until == until);
  auto muted = page();
  BOOST_TEST(muted.unread == 1u);
  BOOST_TEST(muted.muted_unread == 2u);
  BOOST_TEST(muted.mentions == 2u);
  now.wall = until;
  BOOST_TEST(page().unread == 3u);
  change(1, how::mute, {}, wire::for_ever);
  now.wall *= 1000;
  BOOST_TEST(page().muted_unread == 2u);
  change(1, how::mute, {}, 0);
  BOOST_TEST(page().unread == 3u);
}

BOOST_AUTO_TEST_CASE(a_change_is_said_when_it_is_durable_and_to_all_devices) {
  add_room(1);
  wake();
  tell(1, true, true);
  pushes.clear();
  holds_commits = true;
  auto number = say(phone, wire::change_conversation{room_of(1), how::pin, true});
  auto listed = say(phone, wire::list_conversations{{}, 0, list::shown});
  auto is_said = [&](uint64_t x) { return answers.contains({phone, x}); };
  BOOST_TEST(!is_said(number));
  BOOST_TEST(!is_said(listed));
  BOOST_TEST(!told());
  holds_commits = false;
  step(committed{held, ec::none});
  BOOST_TEST(is_said(number));
  BOOST_TEST(is_said(listed));
  BOOST_REQUIRE(told());
  BOOST_TEST(told()->pinned);
  BOOST_TEST(told()->unread == 1u);
  BOOST_TEST(told()->mentions == 1u);
}

BOOST_AUTO_TEST_CASE(what_is_so_already_is_answered_and_not_written) {
  add_room(1);
  wake();
  for (auto twice : {false, true}) {
    rows_written = 0;
    BOOST_TEST(change(1, how::pin, true).pinned);
    BOOST_TEST(change(1, how::hide, true).hidden);
    BOOST_TEST(change(1, how::mute, {}, now.wall + 1).muted_until == now.wall + 1);
    BOOST_TEST(rows_written == (twice ? 0u : 3u));
  }
}

BOOST_AUTO_TEST_CASE(another_life_knows_what_the_user_made_of_it) {
  add_room(1);
  add_room(2);
  wake();
  change(1, how::pin, true);
  change(1, how::mute, {}, wire::for_ever);
  change(2, how::hide, true);
  wake();
  auto found = page();
  BOOST_REQUIRE(found.conversations.size() == 1u);
  BOOST_TEST(found.conversations[0].pinned);
  BOOST_TEST(found.conversations[0].muted_until == wire::for_ever);
  BOOST_TEST((order(list::hidden) == inbox_list_test::order{2}));
}

BOOST_AUTO_TEST_CASE(pins_have_an_end) {
  for (uint64_t i = 1; i <= limits::pins_per_user + 1; ++i)
    add_room(i);
  wake();
  for (uint64_t i = 1; i <= limits::pins_per_user; ++i)
    change(i, how::pin, true);
  wire::change_conversation more{room_of(limits::pins_per_user + 1), how::pin, true};
  BOOST_TEST(refusal(more) == ec::too_many_pins);
  change(1, how::pin, true); // Is pinned already.
  change(1, how::pin, false);
  BOOST_TEST(ask<wire::conversation>(more).pinned);
  more.id = room_of(9999);
  BOOST_TEST(refusal(more) == ec::unknown_conversation);
}

BOOST_AUTO_TEST_CASE(mentions_are_counted_again_only_where_something_changed) {
  auto count = limits::mentions_counted_at_once + 2;
  for (uint64_t i = 1; i <= count; ++i) {
    add_room(i);
    store(i, true, true);
  }
  wake();
  BOOST_TEST(page().mentions == count);
  queries_made = 0;
  wire::list_conversations one{{}, 1, list::shown};
  BOOST_TEST(ask<wire::conversations_page>(one).mentions == count);
  BOOST_TEST(queries_made == 3u); // The last message, whether it is hidden and whether it is kept.
  tell(1, true, true);
  queries_made = 0;
  BOOST_TEST(ask<wire::conversations_page>(one).mentions == count + 1);
  BOOST_TEST(queries_made == 7u + 3u); // And the counts of that one.
  ask<wire::conversation>(wire::read{{room_of(2), 2}});
  BOOST_TEST(page().mentions == count);
}

/// What was on its way when the last device went was told to nobody here.
BOOST_AUTO_TEST_CASE(rooms_are_asked_what_they_know_of_who_comes_back) {
  add_room(1);
  wake();
  BOOST_TEST(asks_own);
  asks_own = false;
  step(inbox_event{detach{phone}});
  step(inbox_event{detach{laptop}});
  log_in();
  BOOST_TEST(asks_own);
  asks_own = false;
  step(inbox_event{unsure{UINT64_MAX, node_of(phone)}});
  log_in();
  BOOST_TEST(asks_own);
}

BOOST_AUTO_TEST_CASE(a_message_that_the_user_hid_is_no_preview) {
  add_room(1);
  store(1);
  wake();
  write(keys::hidden(room_of(1), ada, 2), record::encode(record::counter{1}));
  auto found = page();
  BOOST_REQUIRE(found.conversations.size() == 1u);
  auto last = wire::decode_server(found.conversations[0].last);
  BOOST_REQUIRE(last.has_value());
  BOOST_TEST(std::holds_alternative<wire::tombstone>(std::get<wire::message>(last->body).body));
}

BOOST_AUTO_TEST_CASE(the_first_list_has_the_preview_behind_any_number_of_other_records) {
  std::map<uint64_t, seq_t> last_messages;
  for (size_t others :
       {size_t{340}, size_t{341}, size_t{342}, size_t{1000}, limits::records_scanned + 1000}) {
    add_room(others);
    write(keys::conversation(room_of(others)), record::encode(record::conversation{}));
    store(others);
    last_messages[others] = store(others).seq;
    for (size_t i = 0; i < others; ++i)
      store(others, false);
  }
  begin();
  auto found = quiet_page({.after = {}, .which = list::shown, .previews = true});
  BOOST_TEST(found.conversations.size() == last_messages.size());
  for (auto& x : found.conversations) {
    auto preview = wire::decode_server(x.preview);
    BOOST_REQUIRE(preview.has_value());
    BOOST_TEST(std::get<wire::message>(preview->body).seq == last_messages[index_of(x.id)]);
  }
}

BOOST_AUTO_TEST_CASE(a_new_title_is_told_when_the_unread_count_is_known) {
  add_room(1);
  wake();
  membership_change change{
    room_of(1), 2, wire::conversation_kind::room, {ada, "room", 1, 1, 0, {}}};
  step(inbox_event{change});
  store(1);
  pushes.clear();
  change.version = 3;
  change.what = {ada, "new", 1, 0, 0, {}}; // The stay goes on, as after a block.
  step(inbox_event{change});
  BOOST_TEST(told().value().title == "new");
  for (auto& x : pushes[laptop])
    if (auto push = wire::decode_server(x);
        auto state = std::get_if<wire::conversation>(&push->body))
      BOOST_TEST(state->unread == 1u);
}

BOOST_AUTO_TEST_CASE(what_was_unread_before_a_block_is_unread_after_it) {
  add_room(1);
  wake();
  tell(1);
  tell(1);
  membership_change change{
    room_of(1), 2, wire::conversation_kind::room, {ada, "room", 1, 3, 0, {}}};
  step(inbox_event{change});
  pushes.clear();
  holds_commits = true;
  auto overtaken = say(phone, wire::change_conversation{room_of(1), how::pin, true});
  change.version = 3;
  change.what.left = 0;
  step(inbox_event{change});
  step(committed{held, ec::none}); // The room answers while the older count is not yet sent.
  holds_commits = false;
  step(committed{held, ec::none});
  auto answer =
    std::get<wire::conversation>(wire::decode_server(answers.at({phone, overtaken}))->body);
  BOOST_TEST(answer.unread == answer.head - answer.read);
  BOOST_TEST(told().value().unread == 2u);
}

BOOST_AUTO_TEST_CASE(what_was_written_since_an_entry_is_unread_although_the_entry_comes_late) {
  for (auto i = 0; i != 5; ++i)
    store(1); // And then the room gets another title.
  wake();
  membership_change change{room_of(1), 6, wire::conversation_kind::room, {}};
  change.what = {ada, "new", 1, 0, 5, {}};
  step(inbox_event{change});
  BOOST_TEST(page().conversations[0].unread == 0u); // As far as is known.
  change.version = 1;
  change.what.title = "old";
  change.what.ordinal = 0;
  step(inbox_event{change});
  BOOST_TEST(page().conversations[0].unread == 5u);
  BOOST_TEST(page().conversations[0].title == "new");
  BOOST_TEST(told()->unread == 5u);
}

BOOST_FIXTURE_TEST_CASE(a_message_can_be_read_or_marked_before_the_inbox_is_told_of_it,
                        list_on_disk) {
  add_room(1);
  wake();
  auto seq = store(1).seq;
  BOOST_TEST(ask<wire::conversation>(wire::read{{room_of(1), seq}}).read == seq);
  wire::change_conversation mark{.id = room_of(1), .what = how::mark_unread, .seq = store(1).seq};
  BOOST_TEST(ask<wire::conversation>(mark).unread_from == mark.seq);
  auto asked_before = heads_asked;
  BOOST_TEST(ask<wire::conversation>(wire::read{{room_of(1), 1000}}).read == mark.seq);
  BOOST_TEST(heads_asked == asked_before + 1);
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
