#include "actors/carry.hpp"
#include "actors/webhooks/dispatcher.hpp"
#include "actors/webhooks/http_client.hpp"
#include "actors/webhooks/screener.hpp"
#include "schema/identity.hpp"
#include "schema/limits/webhooks.hpp"
#include "tests/actors/fixture.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(webhook_actors_test)

using namespace parley;

struct with_webhook_actors : node_fixture {
  with_webhook_actors() {
    dir->http = std::make_shared<http_client>(http_client::options{});
    dir->screener = system.spawn(screener, dir);
    dir->dispatcher = system.spawn(dispatcher, dir);
    run();
  }

  with_webhook_actors(const with_webhook_actors&) = delete;
  with_webhook_actors& operator=(const with_webhook_actors&) = delete;

  ~with_webhook_actors() {
    caf::anon_send_exit(std::exchange(dir->screener, nullptr), caf::exit_reason::kill);
    caf::anon_send_exit(std::exchange(dir->dispatcher, nullptr), caf::exit_reason::kill);
  }

  template <class Handle>
  static bool is_alive(const Handle& x) {
    return !caf::actor_cast<caf::abstract_actor*>(x)->getf(caf::abstract_actor::is_terminated_flag);
  }

  /// How many of them reach the dispatcher.
  size_t hand_over(size_t count, const events_wait& x) {
    hand_to_dispatcher(*dir, std::vector<dispatcher_event>(count, x));
    auto& waiting = *caf::actor_cast<caf::scheduled_actor*>(dir->dispatcher);
    waiting.mailbox().fetch_more();
    auto result = waiting.mailbox().size();
    run();
    return result;
  }
};

BOOST_FIXTURE_TEST_CASE(announcements_wait_for_the_dispatcher_up_to_a_limit, with_webhook_actors) {
  constexpr auto most = limits::webhook_announcements;
  BOOST_TEST(hand_over(most + 1, {}) == most);
  BOOST_TEST(hand_over(1, {}) == 1u);
  BOOST_TEST(hand_over(most + 1, {.source = {}, .place = {}, .asked = true}) == most + 1);
}

BOOST_FIXTURE_TEST_CASE(both_outlive_a_step_that_throws, with_webhook_actors) {
  caf::anon_send(dir->dispatcher, dispatcher_event{command{1, passivate{}}});
  caf::anon_send(dir->screener, inbox_mails{{{user_of("ada"), detach{}}}});
  run();
  BOOST_TEST(is_alive(dir->dispatcher));
  BOOST_TEST(is_alive(dir->screener));
}

BOOST_AUTO_TEST_SUITE_END()
