#include "schema/limits/safety.hpp"
#include "tests/actors/town.hpp"

// What a user's settings and blocks spare them. who_learns_test.cpp has the side of the others.

BOOST_AUTO_TEST_SUITE(privacy_test)

using namespace parley;
using namespace parley::testing;

namespace {

struct fixture : town {
  /// Of the hall.
  uint32_t mentions_of_bob() {
    rest();
    auto list = does<wire::conversations_page>("bob", wire::list_conversations{});
    return std::ranges::find(list.conversations, hall, &wire::conversation::id)->mentions;
  }

  void mention_bob(const std::string& who) {
    auto calls = std::make_shared<wire::content_extra>();
    calls->mentions = {"bob"};
    does(who, wire::send{hall, {}, ++counter, 0, {{}, "hey", calls}});
  }

  /// How far `whom` has read the hall, as `who` is shown.
  seq_t read_by(const std::string& whom, const std::string& who) {
    rest();
    auto page = does<wire::members_page>(who, wire::list_members{hall, {}});
    return std::ranges::find(page.members, user_of(whom), &wire::member::user)->read;
  }
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, fixture)

BOOST_AUTO_TEST_CASE(a_blocked_member_is_heard_and_mentions_nobody) {
  mention_bob("blocked");
  BOOST_TEST(mentions_of_bob() == 0u);
  BOOST_TEST(heads["bob"][hall] == heads["admin"][hall]);
  mention_bob("member");
  BOOST_TEST(mentions_of_bob() == 1u);
}

BOOST_AUTO_TEST_CASE(mentions_count_of_those_whom_the_setting_names) {
  does("admin", wire::invite{hall, {"contact"}});
  does("bob", wire::set_privacy{wire::privacy_change::mention, wire::audience::contacts});
  mention_bob("member");
  mention_bob("contact");
  BOOST_TEST(mentions_of_bob() == 1u);
}

BOOST_AUTO_TEST_CASE(receipts_are_off_in_both_directions) {
  does("bob", wire::set_privacy{wire::privacy_change::receipts, {}, false});
  auto seq = write("admin", hall, "news");
  for (auto name : {"bob", "member"})
    does(name, wire::read{{hall, seq}});
  BOOST_TEST(read_by("member", "admin") == seq);
  BOOST_TEST(read_by("bob", "admin") < seq);
  BOOST_TEST(read_by("member", "bob") < seq);
}

BOOST_AUTO_TEST_CASE(a_user_makes_only_so_many_reports_a_day) {
  for (size_t i = 0; i < limits::reports_per_day; ++i)
    does("bob", wire::report{hall, {write("member", hall, "spam")}});
  auto answer = ask("bob", wire::report{.user = "member"});
  BOOST_TEST(std::get<wire::error>(answer).code == ec::too_fast);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
