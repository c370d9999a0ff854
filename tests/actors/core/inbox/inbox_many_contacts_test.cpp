#include "schema/limits/people.hpp"
#include "tests/actors/core/inbox/presence_town.hpp"

#include <random>
#include <set>

BOOST_AUTO_TEST_SUITE(inbox_many_contacts_test)

using namespace parley;
using namespace parley::testing;

namespace {

using relation = std::pair<wire::contact_state, bool>; // The state, and whether Ada blocks.

const user_id ada = user_of("ada");

/// Ada has more contacts than an inbox reads without an index. `truth` is what she was told.
struct popular : town {
  std::map<std::string, relation> truth;

  popular() {
    for (size_t i = 0; i < 2 * limits::contacts_indexed_from; ++i)
      write_as_release("friend" + std::to_string(i), {wire::contact_state::contact, false});
  }

  record::contact row_of(const std::string& name, relation x) {
    truth[name] = x;
    return {user_of(name), name, ++numbers, x.first, now.wall, {}, x.second, {}};
  }

  /// Release 0.5.0 knows no index.
  void write_as_release(const std::string& name, relation x) {
    write(keys::contact(ada, user_of(name)), record::encode(row_of(name, x)));
  }

  void change(const std::string& name, relation to) {
    auto x = row_of(name, to);
    deliver({ada, contact_news{direct_conversation(ada, x.user), x.version, x}});
    settle();
  }

  void passivate() {
    inboxes.erase(ada);
  }

  std::set<std::string> expected(wire::contact_list which) const {
    std::set<std::string> names;
    for (const auto& [name, x] : truth)
      if (which == wire::contact_list::blocked ? x.second : x.first == wire::contact_state::contact)
        names.insert(name);
    return names;
  }

  void check_list(const guest& device, wire::contact_list which, uint32_t page_size) {
    std::set<std::string> names;
    auto all = expected(which);
    wire::list_contacts asked{{}, page_size, which};
    for (auto more = true; more;) {
      auto bytes = answers[device.session].at(say(device, asked));
      auto decoded = wire::decode_server(bytes);
      auto page = std::get<wire::contacts_page>(decoded->body);
      BOOST_REQUIRE_EQUAL(page.total, all.size());
      BOOST_REQUIRE(!page.more || page.contacts.size() == page_size);
      for (const auto& x : page.contacts) {
        BOOST_REQUIRE(names.emplace(x.name).second);
        asked.after = x.user;
      }
      more = page.more;
    }
    BOOST_REQUIRE(names == all);
  }

  /// Only contacts see her presence, by default.
  bool sees_ada_online(const std::string& name) {
    make(name);
    auto device = come(name);
    auto found = ask(device, {"ada"});
    leave(device);
    return found == strings{"ada online"};
  }
};

} // namespace

BOOST_FIXTURE_TEST_CASE(a_waking_inbox_does_not_read_the_rows_of_plain_contacts, popular) {
  change("stranger", {wire::contact_state::asked, false});
  passivate();
  auto last =
    std::ranges::max_element(truth, {}, [](const auto& x) { return user_of(x.first); })->first;
  write(keys::contact(ada, user_of(last)), {});
  come("ada");
  BOOST_TEST(sees_ada_online(last));
}

BOOST_FIXTURE_TEST_CASE(a_block_by_a_leader_of_the_last_release_holds, popular) {
  change("stranger", {wire::contact_state::asked, false});
  fail_over("ada");
  write_as_release("friend1", {wire::contact_state::contact, true});
  come("ada");
  BOOST_TEST(!sees_ada_online("friend1"));
  BOOST_TEST(sees_ada_online("friend2"));
}

BOOST_FIXTURE_TEST_CASE(a_block_that_a_rescue_has_mended_holds_in_the_same_epoch, popular) {
  change("stranger", {wire::contact_state::asked, false});
  passivate();
  signing.incarnation = "rescued!";
  write_as_release("friend1", {wire::contact_state::contact, true});
  come("ada");
  BOOST_TEST(!sees_ada_online("friend1"));
  BOOST_TEST(sees_ada_online("friend2"));
}

BOOST_FIXTURE_TEST_CASE(a_list_that_was_short_meanwhile_does_not_use_its_old_index, popular) {
  for (size_t i = 10; i < 2 * limits::contacts_indexed_from; ++i)
    change("friend" + std::to_string(i), {wire::contact_state::none, false});
  passivate();
  now.wall += std::chrono::microseconds{2 * limits::contact_forgotten_after}.count();
  change("friend0", {wire::contact_state::contact, false}); // The ended ones are deleted.
  passivate();
  change("friend1", {wire::contact_state::contact, true});
  for (size_t i = 0; i < limits::contacts_indexed_from; ++i)
    change("new" + std::to_string(i), {wire::contact_state::contact, false});
  passivate();
  check_list(come("ada"), wire::contact_list::contacts, 50);
  BOOST_TEST(!sees_ada_online("friend1"));
}

BOOST_FIXTURE_TEST_CASE(lists_and_presence_follow_random_changes_across_lives, popular) {
  std::mt19937 dice{126};
  auto somebody = [&dice] { return "friend" + std::to_string(dice() % 200); };
  constexpr std::array states{wire::contact_state::none, wire::contact_state::asked,
                              wire::contact_state::contact, wire::contact_state::contact};
  for (int life = 0; life < 60; ++life) {
    for (auto changes = dice() % 12; changes > 0; --changes)
      change(somebody(), {states[dice() % states.size()], dice() % 8 == 0});
    if (dice() % 2 == 0)
      passivate();
    auto device = come("ada");
    auto name = somebody();
    auto is_plain = truth.contains(name) && truth[name] == relation{states.back(), false};
    BOOST_REQUIRE_EQUAL(sees_ada_online(name), is_plain);
    check_list(device, wire::contact_list::blocked, 5);
    check_list(device, wire::contact_list::contacts, static_cast<uint32_t>(1 + dice() % 40));
    leave(device);
    epoch += life % 25 == 24 ? 1 : 0;
    passivate();
  }
}

BOOST_AUTO_TEST_SUITE_END()
