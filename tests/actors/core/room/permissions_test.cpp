#include "actors/core/access/access_table.hpp"
#include "actors/core/room/permissions.hpp"
#include "actors/core/session/requests.hpp"

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <fstream>
#include <sstream>
#include <string>
#include <vector>

BOOST_AUTO_TEST_SUITE(permissions_test)

using namespace parley;
using namespace parley::core;

BOOST_AUTO_TEST_CASE(a_higher_role_may_what_a_lower_one_may) {
  for (auto& row : permissions) {
    BOOST_TEST(may(wire::room_role::owner, row.what));
    BOOST_TEST(may(wire::room_role::admin, row.what) >= may(wire::room_role::member, row.what));
  }
}

BOOST_AUTO_TEST_CASE(the_page_for_clients_shows_the_table) {
  std::ifstream in{DOCS "/build/permissions.md"};
  std::ostringstream page;
  page << in.rdbuf();
  for (auto& row : permissions) {
    constexpr std::string_view roles[] = {"member", "admin", "owner"};
    auto line = "\n| `" + std::string{row.name} + "` | " + std::string{row.meaning} + " | "
                + std::string{roles[static_cast<size_t>(row.lowest)]} + " |\n";
    BOOST_TEST(page.str().find(line) != std::string::npos, row.name);
  }
}

BOOST_AUTO_TEST_CASE(the_page_for_clients_shows_every_request) {
  std::ifstream in{DOCS "/build/protocol.md"};
  constexpr std::string_view begins[] = {"| anyone |", "| anonymous clients |",
                                         "| logged-in users |", "| members of the conversation |",
                                         "| services |"};
  std::vector<std::string> lines;
  for (std::string line; std::getline(in, line);)
    lines.push_back(line);
  for (auto& row : request_table) {
    auto shown = std::any_of(lines.begin(), lines.end(), [&row, &begins](const std::string& x) {
      return x.starts_with(begins[static_cast<size_t>(access::table[row.index].callers.heading)])
             && x.find("`" + std::string{row.name} + "`") != std::string::npos;
    });
    BOOST_TEST(shown == (row.name != "none"), row.name);
  }
}

BOOST_AUTO_TEST_SUITE_END()
