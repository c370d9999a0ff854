#include "actors/core/room/members/inbox_checks.hpp"
#include "schema/limits/engine.hpp"
#include "schema/limits/files.hpp"
#include "schema/limits/requests.hpp"
#include "tests/actors/core/room/room_parts.hpp"

BOOST_AUTO_TEST_SUITE(inbox_checks_test)

using namespace parley;

namespace {

struct inbox_checks_fixture : testing::room_parts {
  core::inbox_checks checks{room};
  const std::string hash = std::string(limits::file_hash_bytes, 'h');
  const file_ref plan = *file_ref::of(hash, 3);

  wire::content with_file() const {
    auto extra = std::make_shared<wire::content_extra>();
    extra->thing = wire::file{"plan", {}, 3, hash};
    wire::content result{{}, "look"};
    result.extra = std::move(extra);
    return result;
  }

  void pass(std::chrono::microseconds time) {
    room.now.steady += time;
    checks.ask_again();
  }
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, inbox_checks_fixture)

BOOST_AUTO_TEST_CASE(a_user_is_asked_once_and_known_until_the_request_is_decided) {
  BOOST_TEST(!checks.know_users({"bob", "Bob"}, ada));
  BOOST_REQUIRE(out.inboxes.size() == 1u);
  BOOST_TEST((std::get<check_user>(out.inboxes[0].what).host == ada));
  BOOST_TEST(!checks.of(bob).exists);
  BOOST_TEST(checks.take(user_checked{bob, true}));
  BOOST_TEST(!checks.take(user_checked{bob, false})); // Nobody asked again.
  BOOST_TEST(checks.know_user(bob, ada));
  BOOST_TEST(checks.of(bob).exists);
  checks.forget();
  BOOST_TEST(!checks.know_user(bob, ada));
}

BOOST_AUTO_TEST_CASE(a_lost_question_is_repeated_soon_and_then_less_often) {
  using namespace std::chrono_literals;
  checks.know_user(bob, ada);
  for (auto pause : {500ms, 1000ms, 2000ms, 2000ms}) {
    out.inboxes.clear();
    pass(pause - 1ms);
    BOOST_TEST(out.inboxes.empty());
    pass(1ms);
    BOOST_TEST(out.inboxes.size() == 1u);
  }
  checks.take(user_checked{bob, true});
  BOOST_TEST((checks.deadline() == never));
  checks.know_user(ada, ada);
  BOOST_TEST((checks.deadline() == room.now.steady + 500ms));
}

BOOST_AUTO_TEST_CASE(a_file_may_be_named_by_who_has_it) {
  BOOST_TEST(checks.know_file(ada, {{}, "words"}));
  BOOST_TEST(checks.may_name(ada, {{}, "words"}) == ec::none);
  BOOST_TEST(!checks.know_file(ada, with_file()));
  checks.take(file_checked{ada, plan, true});
  BOOST_TEST(checks.know_file(ada, with_file()));
  BOOST_TEST(checks.may_name(ada, with_file()) == ec::none);
  BOOST_TEST(checks.may_name(bob, with_file()) == ec::unknown_file);
}

BOOST_AUTO_TEST_CASE(a_silent_shard_stalls_a_room_only_once) {
  using namespace std::chrono_literals;
  BOOST_REQUIRE((shard_of(ada) != shard_of(bob)));
  checks.know_user(ada, ada);
  pass(2s); // An election.
  BOOST_TEST(!checks.give_up().has_value());
  pass(4s);
  BOOST_TEST(checks.give_up().has_value());
  checks.know_user(ada, ada);
  BOOST_TEST(checks.give_up().has_value());
  checks.know_user(bob, bob);
  BOOST_TEST(!checks.give_up().has_value());
  checks.take(user_checked{.user = ada}); // Its shard is back.
  checks.know_user(ada, ada);
  BOOST_TEST(!checks.give_up().has_value());
}

BOOST_AUTO_TEST_CASE(nobody_waits_for_ever_for_a_file) {
  checks.know_file(ada, with_file());
  for (std::chrono::microseconds passed{}; passed <= limits::answer_within;
       passed += limits::ask_again_after)
    pass(limits::ask_again_after);
  BOOST_TEST(checks.know_file(ada, with_file()));
  BOOST_TEST(checks.may_name(ada, with_file()) == ec::retry);
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
