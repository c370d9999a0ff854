#include "actors/core/web/api/routes.hpp"

#include "actors/core/web/api/api_docs.hpp"

#include <boost/test/unit_test.hpp>

#include <set>

BOOST_AUTO_TEST_SUITE(routes_test)

using namespace parley;
using core::find_route;

namespace {

const std::string room = "/v1/rooms/00000000000000010000000000000002";

} // namespace

BOOST_AUTO_TEST_CASE(a_path_leads_to_its_route_with_what_stands_in_it) {
  auto to = find_route("DELETE", room + "/members/@bob");
  BOOST_REQUIRE(to.way != nullptr);
  BOOST_TEST(to.way->member == "kick");
  BOOST_TEST(to.parameters["members"] == "@bob");
  BOOST_TEST(to.parameters["room"] == "00000000000000010000000000000002");
}

BOOST_AUTO_TEST_CASE(me_is_a_word_and_at_me_a_user) {
  BOOST_TEST(find_route("DELETE", room + "/members/me").way->member == "leave");
  BOOST_TEST(find_route("DELETE", room + "/members/@me").way->member == "kick");
}

// Browsers make R/ of R/members/.. and two dots are a valid name.
BOOST_AUTO_TEST_CASE(a_path_that_was_shortened_leads_nowhere) {
  BOOST_TEST(find_route("DELETE", room + "/").way == nullptr);
  BOOST_TEST(find_route("DELETE", room + "/members/..").way == nullptr);
  BOOST_TEST(find_route("DELETE", room + "/members/@..").way != nullptr);
}

BOOST_AUTO_TEST_CASE(a_user_may_stand_for_the_chat_with_them) {
  BOOST_TEST(find_route("GET", "/v1/conversations/@bob/messages").way != nullptr);
  BOOST_TEST(find_route("GET", "/v1/conversations/%40bob/messages").way != nullptr);
  BOOST_TEST(find_route("GET", "/v1/conversations/bob/messages").way == nullptr);
}

BOOST_AUTO_TEST_CASE(the_id_of_a_link_may_have_letters) {
  BOOST_TEST(find_route("DELETE", room + "/links/3f9a1c07d2b4e865").way != nullptr);
}

BOOST_AUTO_TEST_CASE(who_tries_something_else_is_told_what_there_is) {
  auto to = find_route("DELETE", "/v1/conversations");
  BOOST_TEST(to.way == nullptr);
  BOOST_TEST(to.methods == "GET");
}

BOOST_AUTO_TEST_CASE(every_route_has_its_own_name_and_makes_a_request_that_there_is) {
  std::set<std::string> seen;
  for (auto& x : core::all_routes()) {
    BOOST_TEST_CONTEXT(x.method << " " << x.path) {
      BOOST_TEST(seen.insert(std::string{x.method} + std::string{x.path}).second);
      BOOST_TEST(seen.emplace(x.name).second);
      BOOST_TEST((x.member.empty() || core::request_named(x.member) != nullptr));
      for (auto example : {x.also, x.example})
        BOOST_TEST((example.empty() || nlohmann::json::accept(example)));
    }
  }
}

BOOST_AUTO_TEST_SUITE_END()
