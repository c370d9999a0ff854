#include "schema/limits/rooms.hpp"
#include "tests/actors/governed_town.hpp"

BOOST_AUTO_TEST_SUITE(closed_account_test)

using namespace parley;
using namespace parley::testing;

BOOST_FIXTURE_TEST_CASE(erasing_a_user_takes_the_titles_that_they_gave, governed_town) {
  does("stranger", wire::set_privacy{wire::privacy_change::add, wire::audience::nobody});
  auto made = bob_makes(words, {"ada", "former", "stranger"});
  does("former", wire::leave{made});
  auto renamed = bob_makes("first", {"ada"});
  does("bob", wire::change_room{renamed, wire::room_change::title, words});
  auto taken_over = bob_makes(words, {"ada"});
  does("bob", wire::change_members{
                taken_over, {"ada"}, wire::member_change::role, wire::room_role::admin});
  does("ada", wire::change_room{taken_over, wire::room_change::title, "words of hers"});
  erase_bob();
  BOOST_TEST(rows_with(*disk, words) == "");
  BOOST_TEST(rows_with(*disk, "words of hers").find('c') != std::string::npos);
  BOOST_TEST(got("ada", "(deleted)") != 0u);
}

BOOST_FIXTURE_TEST_CASE(a_title_is_erased_in_a_room_too_large_to_rename, governed_town) {
  auto crowd = bob_makes(words, {});
  for (size_t i = 0; i < 2 * limits::renamed_members; ++i) {
    auto name = "guest" + std::to_string(i);
    import(name);
    say(lines["bob"], ++asked["bob"], wire::invite{crowd, {name}});
    heard(lines["bob"]);
  }
  BOOST_REQUIRE(rows_with(*disk, words).size() > 2 * limits::renamed_members);
  erase_bob();
  BOOST_TEST(rows_with(*disk, words).size() == 0u);
}

BOOST_FIXTURE_TEST_CASE(erasing_a_user_takes_their_greetings_and_remarks, governed_town) {
  does("bob", wire::change_contact{"stranger", how::request, words});
  does("bob", wire::change_contact{"former", how::request, words});
  does("former", wire::change_contact{"bob", how::reject});
  does("bob", wire::change_contact{"ada", how::remark, words});
  does("member", wire::change_contact{"bob", how::request, "words of hers"});
  write("member", hall, "hello");
  does("member", wire::send{{}, "bob", ++counter, 0, {{}, "hello"}});
  rest();
  auto before = got("stranger", "\"bob\"");
  erase_bob();
  BOOST_TEST(rows_with(*disk, words) == "");
  BOOST_TEST(rows_with(*disk, "words of hers").size() == 3u); // The chat and both lists.
  BOOST_TEST(got("stranger", "\"bob\"") == before + 1);
}

BOOST_FIXTURE_TEST_CASE(erasing_since_a_time_leaves_older_titles_and_greetings, governed_town) {
  bob_makes(words, {"ada"});
  does("bob", wire::change_contact{"stranger", how::request, words});
  does("bob", wire::change_contact{"ada", how::remark, words});
  auto before = rows_with(*disk, words);
  erase_bob(wire::for_ever - 1);
  BOOST_TEST(rows_with(*disk, words) == before);
}

BOOST_FIXTURE_TEST_CASE(who_is_banned_from_a_room_of_strangers_is_not_told, governed_town) {
  received.clear();
  does("admin", wire::expel{club, {"bob"}});
  rest();
  BOOST_TEST(got("bob", "") == 0u);
}

BOOST_FIXTURE_TEST_CASE(no_row_keeps_the_name_or_the_words_of_a_closed_account, governed_town) {
  auto lodge = make_room(3, {});
  does("bob", wire::set_profile{words});
  does("bob", wire::join{club});
  does("bob", wire::join{lodge});
  does("admin", wire::change_members{lodge, {"bob"}, wire::member_change::refuse});
  does("admin", wire::expel{make_room(4, {}), {"bob"}});
  does("bob", wire::set_privacy{wire::privacy_change::add, wire::audience::nobody});
  make_room(5, {"bob"}); // He is invited.
  does("stranger", wire::set_privacy{wire::privacy_change::add, wire::audience::nobody});
  does("bob", wire::invite{hall, {"stranger"}});
  does("bob", wire::change_links{hall, wire::link_change::make, "sixteen bytes .."});
  does("bob", wire::create_room{1, words, {"ada"}});
  approach();
  does("bob", wire::change_contact{"member", how::reject});
  does("bob", wire::change_contact{"ada", how::remark, words});
  come("dot");
  does("bob", wire::change_contact{"dot", how::request, words});
  does("former", wire::change_contact{"bob", how::block});
  does("bob", wire::send{{}, "former", ++counter, 0, {{}, words}});
  does("bob", wire::send{{}, "ada", ++counter, 0, {{}, words}});
  auto seq = write("bob", hall, "before");
  does("bob", wire::revise{hall, ++counter, 0, {seq, wire::revision_kind::edit, {{}, words}}});
  does("bob", wire::revise{hall, ++counter, 0, {2, wire::revision_kind::react, {}, words}});
  does("admin", wire::change_members{hall, {"bob"}, wire::member_change::mute, {}, 1});
  BOOST_REQUIRE(!rows_with(*disk, words).empty());
  close_bob();
  BOOST_TEST(rows_with(*disk, words) == "");
  BOOST_TEST(rows_with(*disk, "bob") == "");
}

BOOST_FIXTURE_TEST_CASE(a_chat_that_the_user_kept_out_loses_their_name_too, governed_town) {
  does("bob", wire::set_privacy{wire::privacy_change::write, wire::audience::nobody});
  does("stranger", wire::send{{}, "bob", ++counter, 0, {{}, "hello"}});
  close_bob();
  BOOST_TEST(rows_with(*disk, "bob") == "");
}

BOOST_FIXTURE_TEST_CASE(a_block_of_an_empty_chat_keeps_no_name, governed_town) {
  does("contact", wire::change_contact{"bob", how::block});
  close_bob();
  BOOST_TEST(rows_with(*disk, "bob") == "");
}

BOOST_FIXTURE_TEST_CASE(a_ban_ends_the_invitation_that_has_the_name_of_the_host, governed_town) {
  does("stranger", wire::set_privacy{wire::privacy_change::add, wire::audience::nobody});
  does("bob", wire::invite{hall, {"stranger"}});
  does("admin", wire::expel{hall, {"stranger"}});
  close_bob();
  BOOST_TEST(rows_with(*disk, "bob") == "");
}

BOOST_FIXTURE_TEST_CASE(later_blocks_and_bans_do_not_bring_the_name_back, governed_town) {
  close_bob();
  does("ada", wire::change_contact{"bob", how::block});
  does("admin", wire::expel{club, {"bob"}});
  rest();
  BOOST_TEST(rows_with(*disk, "bob") == "");
}

BOOST_FIXTURE_TEST_CASE(who_blocked_is_shown_no_chat_when_the_writer_is_deleted, governed_town) {
  does("stranger", wire::change_contact{"bob", how::block});
  auto chat = does<wire::sent>("bob", wire::send{{}, "stranger", ++counter, 0, {{}, words}});
  close_bob();
  BOOST_TEST(!read_row(*disk, keys::mailbox(user_of("stranger"), chat.conversation)));
}

BOOST_FIXTURE_TEST_CASE(two_who_are_deleted_at_once_leave_no_names_and_no_orders, governed_town) {
  does("bob", wire::send{{}, "ada", ++counter, 0, {{}, words}});
  allow_closing();
  say(lines["ada"], 999, wire::close_account{});
  lines.erase("ada");
  close_bob();
  BOOST_TEST(rows_with(*disk, "ada") + rows_with(*disk, "bob") == "");
  BOOST_TEST(rows_with(*disk, "service").find('o') == std::string::npos);
}

BOOST_FIXTURE_TEST_CASE(a_user_is_erased_in_a_chat_whose_news_is_on_its_way, governed_town) {
  auto chat = does<wire::sent>("bob", wire::send{{}, "stranger", ++counter, 0, {{}, words}});
  let_pass(15min);
  put(keys::mailbox(user_of("bob"), chat.conversation), {});
  record::outbox news{chat.conversation, 1, wire::conversation_kind::direct, {}};
  news.members = {{user_of("bob"), "stranger", 1, 0, 0, {}}};
  put(keys::outbox(chat.conversation, 1), record::encode(news));
  erase_bob();
  BOOST_TEST(rows_with(*disk, words) == "");
}

BOOST_FIXTURE_TEST_CASE(an_earlier_title_leaves_past_members_and_guests, governed_town) {
  does("stranger", wire::set_privacy{wire::privacy_change::add, wire::audience::nobody});
  auto room = bob_makes(words, {"ada", "former", "member", "stranger"});
  does("former", wire::leave{room});
  does("bob",
       wire::change_members{room, {"ada"}, wire::member_change::role, wire::room_role::admin});
  does("ada", wire::change_room{room, wire::room_change::title, "words of hers"});
  rest();
  does("member", wire::leave{room});
  auto hers = rows_with(*disk, "words of hers");
  erase_bob();
  BOOST_TEST(rows_with(*disk, words) == "");
  BOOST_TEST(rows_with(*disk, "words of hers") == hers);
}

BOOST_FIXTURE_TEST_CASE(notices_that_nobody_has_confirmed_lose_name_and_title, governed_town) {
  dir->notices = true;
  import("sleeper");
  does("bob", wire::send{{}, "sleeper", ++counter, 0, {{}, "hello"}});
  write("ada", bob_makes(words, {"ada", "sleeper"}), "hello");
  rest();
  auto notices_with = [this](const std::string& text) {
    return std::ranges::count(rows_with(*disk, text), 'n');
  };
  BOOST_REQUIRE(notices_with("bob") == 1 && notices_with(words) == 1);
  close_bob();
  BOOST_TEST(rows_with(*disk, "bob") + rows_with(*disk, words) == "");
  BOOST_TEST(notices_with("sleeper") == 2);
  BOOST_TEST(notices_with("ada") == 1);
}

BOOST_FIXTURE_TEST_CASE(notices_of_a_deleted_room_lose_sender_and_title, governed_town) {
  dir->notices = true;
  dir->keep.dissolved = 1;
  import("sleeper");
  auto room = bob_makes(words, {"sleeper"});
  write("bob", room, "hello");
  does("bob", wire::change_room{room, wire::room_change::dissolve});
  BOOST_REQUIRE(rows_with(*disk, "bob").find('n') != std::string::npos);
  let_pass(15min);
  auto dissolved = record::decode<record::conversation>(*read_row(*disk, keys::conversation(room)));
  dissolved->dissolved_at = 1; // The wall clock is real.
  put(keys::conversation(room), record::encode(*dissolved));
  let_pass(3 * limits::retention_sweep_every);
  BOOST_TEST(rows_with(*disk, words) == "");
  BOOST_TEST(rows_with(*disk, "bob").find('n') == std::string::npos);
}

BOOST_FIXTURE_TEST_CASE(notices_for_a_closed_account_are_deleted, governed_town) {
  dir->notices = true;
  import("sleeper");
  does("ada", wire::send{{}, "sleeper", ++counter, 0, {{}, "hello"}});
  rest();
  BOOST_REQUIRE(rows_with(*disk, "ada").find('n') != std::string::npos);
  order(admin::give_command{std::string{"sleeper"}, close_for_good{}});
  BOOST_TEST(rows_with(*disk, "sleeper") == "");
  BOOST_TEST(rows_with(*disk, "ada").find('n') == std::string::npos);
}

BOOST_AUTO_TEST_SUITE_END()
