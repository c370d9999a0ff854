#include "tests/actors/town.hpp"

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

} // namespace

BOOST_FIXTURE_TEST_CASE(of_a_closed_account_only_rooms_that_it_asked_to_join_keep_the_name, town) {
  const std::string words = "words of his";
  auto lodge = make_room(3, {});
  does("bob", wire::set_profile{{words}});
  does("bob", wire::join{club});
  does("bob", wire::join{lodge});
  does("admin", wire::change_members{lodge, {"bob"}, wire::member_change::refuse});
  does("stranger", wire::set_privacy{wire::privacy_change::add, wire::audience::nobody});
  does("bob", wire::invite{hall, {"stranger"}});
  does("bob", wire::change_links{hall, wire::link_change::make, "sixteen bytes .."});
  does("bob", wire::create_room{1, "a title", {"ada"}});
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

  say(lines["bob"], 999, wire::close_account{});
  lines.erase("bob");
  for (int i = 0; i < 5; ++i)
    rest();
  BOOST_TEST(rows_with(*disk, words) == "");
  auto left = rows_with(*disk, "bob");
  std::ranges::sort(left);
  BOOST_TEST(left == "lllw"); // Where he was never in: three entries of logs, and a request.
}

BOOST_AUTO_TEST_SUITE_END()
