#include "tools/parley/directory.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(directory_test)

using namespace parley;
using chat::directory;

namespace {

struct fixture {
  directory names;

  conversation_id room(uint64_t number, std::string_view title, bool left = false) {
    wire::conversation x;
    x.id = {number << 56, 0};
    x.kind = wire::conversation_kind::room;
    x.title = title;
    x.last_seq = left ? 1 : 0;
    names.learn(x);
    return x.id;
  }

  /// The number of the room, or 0 and the reason in `why`.
  uint64_t find(std::string_view text) {
    conversation_id id;
    auto done = names.find(text, id);
    why = done.text;
    return done.ok() ? id.high >> 56 : 0;
  }

  /// As "number:text".
  std::string split(std::string_view line) {
    conversation_id id;
    std::string text;
    auto done = names.split(line, id, text);
    why = done.text;
    return done.ok() ? std::to_string(id.high >> 56) + ":" + text : "";
  }

  std::string why;
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, fixture)

BOOST_AUTO_TEST_CASE(a_room_is_found_by_its_id_its_title_or_how_they_begin) {
  room(0x17, "general");
  room(0x18, "gardening");
  BOOST_TEST(find("general") == 0x17u);
  BOOST_TEST(find("gen") == 0x17u);
  BOOST_TEST(find("18") == 0x18u);
  BOOST_TEST(find("18000000000000000000000000000000") == 0x18u);
  BOOST_TEST(find("none") == 0u);
  BOOST_TEST(why == "none: no such room in your list");
}

// Anybody may make a second one, and have people in it.
BOOST_AUTO_TEST_CASE(a_title_of_two_rooms_names_none_and_both_are_listed) {
  room(0x17, "general");
  room(0x18, "general");
  BOOST_TEST(find("general") == 0u);
  BOOST_TEST(why.starts_with("general: 2 rooms are called so"));
  BOOST_TEST(why.find("\n  17000000000000000000000000000000  general") != std::string::npos);
  BOOST_TEST(why.find("\n  18000000000000000000000000000000  general") != std::string::npos);
  BOOST_TEST(find("17") == 0x17u);
  BOOST_TEST(names.name_of(conversation_id{0x17ull << 56, 0}) == "general 17000000");
}

// Or a text goes to strangers when the user was put out of the other one.
BOOST_AUTO_TEST_CASE(a_room_that_was_left_still_counts) {
  room(0x17, "general", true);
  room(0x18, "general");
  BOOST_TEST(find("general") == 0u);
  BOOST_TEST(why.find("(left)") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_title_like_the_start_of_an_id_does_not_take_its_place) {
  room(0x17, "general");
  room(0x18, "17000000");
  BOOST_TEST(find("17000000") == 0u);
}

BOOST_AUTO_TEST_CASE(a_title_wins_over_those_that_only_begin_so) {
  room(1, "team");
  room(2, "team-leads");
  BOOST_TEST(find("team") == 1u);
  BOOST_TEST(find("tea") == 0u);
  BOOST_TEST(why.starts_with("tea: 2 rooms begin so"));
}

BOOST_AUTO_TEST_CASE(a_title_has_blanks_and_nothing_of_it_becomes_text) {
  room(1, "tea club");
  for (auto line : {"tea club", "\"tea club\"", "tea", "tea cl", "te"})
    BOOST_TEST(split(line) == "1:");
  for (auto line : {"tea club hello  you", "\"tea club\" hello  you", "te hello  you"})
    BOOST_TEST(split(line) == "1:hello  you");
  BOOST_TEST(split("tea clb hello") == "");
  BOOST_TEST(why.find("\"tea club\" TEXT") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_text_goes_nowhere_if_two_titles_fit) {
  room(1, "team");
  room(2, "team see");
  BOOST_TEST(split("team see you") == "");
  BOOST_TEST(split("team se") == "");
  BOOST_TEST(split("team see") == "2:"); // Nothing is sent.
  BOOST_TEST(split("\"team\" see you") == "1:see you");
  BOOST_TEST(split("team hello") == "1:hello");
}

BOOST_AUTO_TEST_CASE(people_are_no_rooms) {
  wire::conversation x;
  x.id = {1, 0};
  x.title = "bob";
  names.learn(x);
  BOOST_TEST(find("bob") == 0u);
  BOOST_TEST((names.people() == std::vector<std::string>{"bob"}));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
