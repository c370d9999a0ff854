#include "tests/actors/town.hpp"

#include "actors/admin/admin_session.hpp"
#include "tests/support/read_row.hpp"

BOOST_AUTO_TEST_SUITE(closed_account_test)

using namespace parley;
using namespace parley::testing;

namespace {

/// The kinds of the rows that have this text.
std::string rows_with(const store& disk, const std::string& text) {
  std::string kinds;
  auto note = [&](std::string_view at, std::string_view value) {
    if (value.find(text + '\0') != std::string_view::npos)
      kinds += at[1];
    return true;
  };
  BOOST_REQUIRE(disk.scan({key{}.byte(0), key{}.byte(keys::node_range)}, note).ok());
  return kinds;
}

/// A town with an operator.
struct governed_town : town {
  governed_town() {
    endpoint->dir = dir;
    endpoint->set_keys({make_token(), make_token(), make_token()});
    auto port = static_cast<uint16_t>(++connections);
    line = caf::io::connection_handle::from_int(port);
    network.provide_scribe("admin", port, line);
    auto spawned = system.middleman().spawn_client(admin_session, "admin", port, endpoint);
    guests.push_back(caf::actor_cast<caf::actor>(*spawned));
    run();
    order(admin::hello{admin::protocol_version, "a test", endpoint->keys().full});
  }

  void order(admin::request_body what) {
    send_bytes(line, admin::encode(admin::request{++counter, std::move(what)}).bytes());
    rest();
  }

  void erase_bob(time_us since = 0) {
    order(admin::give_command{std::string{"bob"}, erase_user{since}});
  }

  void close_bob() {
    say(lines["bob"], 999, wire::close_account{});
    lines.erase("bob");
    for (int i = 0; i < 5; ++i)
      rest();
  }

  conversation_id bob_makes(std::string_view title, std::vector<std::string_view> members) {
    return does<wire::change>("bob", wire::create_room{++counter, title, std::move(members)}).room;
  }

  /// How many frames with this text the user has got.
  size_t got(const std::string& who, const std::string& text) {
    auto has = [&text](const std::string& x) { return x.find(text) != std::string::npos; };
    return static_cast<size_t>(std::ranges::count_if(received[who], has));
  }

  admin_endpoint_ptr endpoint = std::make_shared<admin_endpoint>();
  caf::io::connection_handle line;
  const std::string words = "words of his";
};

} // namespace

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
  does("bob", wire::set_profile{{words}});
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
  say(lines["ada"], 999, wire::close_account{});
  lines.erase("ada");
  close_bob();
  BOOST_TEST(rows_with(*disk, "ada") + rows_with(*disk, "bob") == "");
  BOOST_TEST(rows_with(*disk, "service").find('o') == std::string::npos);
}

BOOST_AUTO_TEST_SUITE_END()
