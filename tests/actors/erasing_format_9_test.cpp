#include "schema/limits/requests.hpp"
#include "schema/limits/rooms.hpp"
#include "tests/actors/governed_town.hpp"

// Erasing finds what was written before format 10, which has no notes of it.

BOOST_AUTO_TEST_SUITE(erasing_format_9_test)

using namespace parley;
using namespace parley::testing;

namespace {

struct old_town : governed_town {
  old_town() {
    dir->agreed_format = record::format_with_safety - 1;
  }

  /// Nodes of format 9 have written the conversations' rows last.
  void upgrade() {
    let_pass(15min);
    std::vector<row> all;
    for (uint8_t i = 0; i < shard_count; ++i)
      (void)disk->scan(keys::conversations({i}, {}), [&all](auto at, std::string_view value) {
        auto x = *record::decode<record::conversation>(value);
        x.titled_by = x.pair.lower.addressee = x.pair.higher.addressee = {};
        x.titled_at = 0;
        x.titled_before.clear();
        x.noted = false;
        x.involved_from = 0;
        all.push_back({key::from(at), record::encode(x)});
        return true;
      });
    for (auto& x : all)
      put(x.key, x.value);
    dir->agreed_format = record::format_version;
  }

  void delete_bob() {
    order(admin::give_command{std::string{"bob"}, close_for_good{}});
  }

  /// The request of Bob to the stranger has run out, and only the stranger still has it.
  void leave_old_request() {
    auto bob = user_of("bob");
    auto other = user_of("stranger");
    put(keys::contact(other, bob),
        record::encode(record::contact{bob, "bob", 2, wire::contact_state::asked, 1, words}));
    record::conversation pair;
    pair.pair.lower = {1, words};
    put(keys::conversation(direct_conversation(bob, other)), record::encode(pair));
  }
};

constexpr std::chrono::minutes all_sweeps = 2 * limits::retention_sweep_every + 10min;

} // namespace

BOOST_FIXTURE_TEST_CASE(rooms_that_the_user_was_never_in_lose_the_name, old_town) {
  auto lodge = make_room(3, {});
  for (size_t i = 0; i < limits::page_rows; ++i)
    write("admin", lodge, "a page before");
  does("bob", wire::join{club});
  does("bob", wire::join{lodge});
  does("admin", wire::change_members{lodge, {"bob"}, wire::member_change::refuse});
  does("admin", wire::change_members{make_room(4, {}), {"bob"}, wire::member_change::ban});
  upgrade();
  delete_bob();
  BOOST_REQUIRE(!rows_with(*disk, "bob").empty());
  let_pass(all_sweeps);
  BOOST_TEST(rows_with(*disk, "bob") == "");
}

BOOST_FIXTURE_TEST_CASE(a_room_that_dropped_out_of_the_list_loses_the_words, old_town) {
  write("bob", hall, words);
  does("bob", wire::leave{hall});
  upgrade();
  put(keys::mailbox(user_of("bob"), hall), {});
  let_pass(all_sweeps);
  erase_bob();
  BOOST_TEST(rows_with(*disk, words) == "");
}

BOOST_FIXTURE_TEST_CASE(titles_and_greetings_are_erased_at_once, old_town) {
  bob_makes(words, {"ada"});
  auto taken_over = bob_makes(words, {"ada", "former"});
  does("former", wire::leave{taken_over});
  does("bob", wire::change_members{
                taken_over, {"ada"}, wire::member_change::role, wire::room_role::admin});
  rest();
  does("ada", wire::change_room{taken_over, wire::room_change::title, "words of hers"});
  does("bob", wire::change_contact{"stranger", how::request, words});
  upgrade();
  erase_bob();
  BOOST_TEST(rows_with(*disk, words) == "");
  BOOST_TEST(rows_with(*disk, "words of hers").find('c') != std::string::npos);
}

BOOST_FIXTURE_TEST_CASE(a_request_that_ran_out_goes_without_its_users, old_town) {
  does("ada", wire::change_contact{"stranger", how::request, "words of hers"});
  upgrade();
  leave_old_request();
  let_pass(all_sweeps);
  BOOST_TEST(rows_with(*disk, words) == "");
  BOOST_TEST(!read_row(*disk, keys::contact(user_of("stranger"), user_of("bob"))));
  BOOST_TEST(rows_with(*disk, "words of hers").size() == 3u); // The chat and both lists.
}

BOOST_AUTO_TEST_SUITE_END()
