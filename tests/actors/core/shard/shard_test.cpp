#include "actors/core/shard/shard.hpp"
#include "schema/limits/engine.hpp"
#include "tests/support/callers.hpp"

#include <boost/test/unit_test.hpp>

#include <map>
#include <memory>
#include <optional>
#include <string>

BOOST_AUTO_TEST_SUITE(shard_test)

using namespace parley;
using namespace std::chrono_literals;

namespace {

const node_id here{1};
const node_id there{2};
const conversation_id room{1, 1};
const user_id user{1, 2};

/// Writes down what a shard wants done.
struct shard_host {
  struct resident {
    std::string name;
    life as;
    std::vector<std::string> heard; ///< As the index of each event.
  };
  using handle = std::shared_ptr<resident>;
  using room = handle;
  using inbox = handle;
  using keeper = handle;
  using relay = handle;

  moment time{1'700'000'000'000'000, 1h};
  uint64_t writers = 0;
  std::vector<handle> born;
  std::vector<std::string> ended;
  std::vector<writer_id> fences;
  std::map<node_id, size_t> sent_on;
  size_t resyncs = 0;
  actions out;

  handle begin(const std::string& name, life as) {
    return born.emplace_back(std::make_shared<resident>(resident{name, as, {}}));
  }

  handle wake(conversation_id, life as) {
    return begin("room", as);
  }

  handle wake(user_id, life as) {
    return begin("inbox", as);
  }

  handle wake(keeper_id, life as) {
    return begin("inbox", as);
  }

  handle begin_relay(life as) {
    return begin("relay", as);
  }

  void send(const handle& to, room_event&& x) {
    to->heard.push_back(std::holds_alternative<requests>(x) ? "requests"
                        : std::holds_alternative<tick>(x)   ? "tick"
                                                            : "other");
  }

  template <class Event>
  void send(const handle& to, Event&&) {
    to->heard.push_back("event");
  }

  void retire(const handle& x) {
    ended.push_back(x->name);
  }

  void kill(const handle& x) {
    if (x)
      ended.push_back(x->name + " killed");
  }

  void fence(writer_id x) {
    fences.push_back(x);
  }

  void send_on(node_id to, node_mails&& what) {
    sent_on[to] += what.items.size();
  }

  void resync(const unsure&) {
    ++resyncs;
  }

  writer_id next_writer() {
    return {++writers};
  }

  moment now() const {
    return time;
  }

  void carry(actions&& what) {
    for (auto& x : what.parcels)
      out.parcels.push_back(std::move(x));
    for (auto& x : what.loads)
      out.loads.push_back(std::move(x));
  }
};

struct shard_fixture {
  shard_host host;
  core::shard<shard_host> shard{{0}, here, host};

  static room_mail request() {
    auto ada = parley::testing::logged_in(origin{{7}, user, {1}, record::role::person, "ada"});
    requests what{ada, {}};
    what.items.push_back({5, wire::send{}, {}});
    return {room, std::move(what)};
  }

  void ask() {
    room_mails x;
    x.items.push_back(request());
    shard.forward(x);
  }

  /// The code of the last refusal, if there was one.
  std::optional<ec> refusal() const {
    if (host.out.parcels.empty())
      return std::nullopt;
    auto frame = wire::decode_server(host.out.parcels.back().frames.front().bytes.bytes());
    return std::get<wire::error>(frame->body).code;
  }
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, shard_fixture)

BOOST_AUTO_TEST_CASE(a_room_that_ends_with_a_timer_is_woken_at_its_time) {
  auto look = [this](std::chrono::microseconds later, const std::vector<row>& due) {
    host.time.wall += later.count();
    host.time.steady += later;
    shard.step(tick{});
    for (auto& x : std::exchange(host.out.loads, {}))
      if (core::timer_watch::asked(x.token))
        shard.take(rows{x.token, ec::none, {due, {}}}, {}, record::format_with_safety);
  };
  shard.follow(here, 3);
  look(0s, {});
  ask();
  auto at = host.time.wall + 10'000'000;
  shard.done(room, 1, false, at);
  auto lives = host.born.size();
  look(9s, {{keys::timer(room, at), {}}});
  BOOST_TEST(host.born.size() == lives);
  look(1s, {{keys::timer(room, at), {}}});
  BOOST_TEST(host.born.size() == lives + 1);
  BOOST_TEST(host.born.back()->name == "room");
}

BOOST_AUTO_TEST_CASE(mail_wakes_a_room_which_goes_when_it_has_handled_all) {
  shard.follow(here, 3);
  ask();
  auto made = host.born.back();
  BOOST_TEST(made->name == "room");
  BOOST_TEST(made->as.epoch == 3u);
  ask();
  BOOST_TEST(host.born.back() == made);
  BOOST_TEST(made->heard.size() == 2u);
  shard.done(room, 1, false); // It has not seen the second.
  BOOST_TEST(host.ended.empty());
  shard.done(room, 2, false);
  BOOST_TEST(host.ended == std::vector<std::string>{"room"});
  ask();
  BOOST_TEST(host.born.back() != made);
}

BOOST_AUTO_TEST_CASE(a_watched_room_hears_of_changed_profiles_before_its_first_lease) {
  shard.follow(here, 3);
  room_mails watch;
  watch.items.push_back(request());
  std::get<requests>(watch.items[0].what).items[0].body = wire::watch{room};
  shard.forward(watch);
  auto watched = host.born.back();
  inbox_mails change;
  change.items.push_back({nobody_in({0}), profile_change{user}});
  shard.forward(change);
  host.time.steady += 1s;
  shard.step(tick{});
  BOOST_TEST(watched->heard == (std::vector<std::string>{"requests", "other"}));
}

BOOST_AUTO_TEST_CASE(mail_waits_for_a_leader_but_not_for_ever) {
  ask();
  ask();
  BOOST_TEST(host.born.empty());
  shard.follow(there, 3);
  BOOST_TEST(host.sent_on[there] == 2u);
  shard.follow({}, 3);
  ask();
  host.time.steady += limits::leader_within;
  BOOST_TEST((shard.next_deadline() <= host.time.steady));
  shard.step(tick{});
  BOOST_TEST((refusal() == ec::retry));
  BOOST_TEST(host.out.parcels.back().frames.front().bytes.bytes().contains("has no leader"));
  BOOST_TEST(host.resyncs == 1u);
}

BOOST_AUTO_TEST_CASE(what_came_from_another_node_is_not_sent_to_a_third) {
  shard.follow(there, 3);
  arrived_mails x;
  x.items.emplace_back(request());
  shard.forward(x);
  BOOST_TEST(host.sent_on.empty());
  BOOST_TEST((refusal() == ec::retry));
}

BOOST_AUTO_TEST_CASE(everybody_ends_with_the_epoch_in_which_they_woke) {
  shard.follow(here, 3);
  ask();
  shard.follow(there, 4);
  BOOST_TEST((host.ended == std::vector<std::string>{"room killed", "relay killed"}));
  BOOST_TEST(host.resyncs == 1u);
  shard.follow(here, 5);
  ask();
  BOOST_TEST(host.born.back()->as.epoch == 5u);
}

BOOST_AUTO_TEST_CASE(after_a_crash_the_next_life_waits_until_the_journal_has_let_go) {
  shard.follow(here, 3);
  ask();
  auto first = host.born.back();
  BOOST_TEST(
    (shard.crashed([&](auto& x) { return x == first; }) == core::shard<shard_host>::kind::room));
  BOOST_TEST((host.fences == std::vector{first->as.writer}));
  ask();
  BOOST_TEST(host.born.back() == first);
  shard.fenced(first->as.writer);
  auto second = host.born.back();
  BOOST_TEST(second != first);
  BOOST_TEST((second->heard == std::vector<std::string>{"tick", "requests"}));
}

BOOST_AUTO_TEST_CASE(a_room_that_fails_at_each_start_restarts_once_per_backoff) {
  shard.follow(here, 3);
  ask();
  auto fail = [this] {
    auto last = host.born.back();
    shard.arm(room, host.time.steady + 1ms); // Its timer must not shorten the backoff.
    shard.done(room, last->heard.size(), true);
    shard.fenced(last->as.writer);
    return last;
  };
  auto pass = [this](std::chrono::microseconds time) {
    host.time.steady += time;
    shard.step(tick{});
  };
  fail();
  for (auto round = 0; round < 3; ++round) {
    auto failed = fail();
    ask();
    pass(limits::restart_backoff - 1us);
    BOOST_TEST(host.born.back() == failed);
    BOOST_TEST((shard.next_deadline() <= host.time.steady + 1us));
    pass(1us);
    BOOST_REQUIRE(host.born.back() != failed);
    BOOST_TEST((host.born.back()->heard == std::vector<std::string>{"tick", "requests"}));
  }
  pass(limits::restart_backoff);
  auto failed = fail();
  BOOST_TEST(host.born.back() != failed);
}

BOOST_AUTO_TEST_CASE(what_is_asked_after_a_failure_waits_for_the_next_life) {
  shard.follow(here, 3);
  ask();
  auto first = host.born.back();
  shard.failed(first->as.writer);
  ask();
  BOOST_TEST((first->heard == std::vector<std::string>{"requests"}));
  shard.done(room, 1, true);
  BOOST_TEST((host.fences == std::vector{first->as.writer}));
  shard.fenced(first->as.writer);
  shard.failed(first->as.writer); // Late news does not concern the next life.
  ask();
  BOOST_TEST((host.born.back()->heard == std::vector<std::string>{"tick", "requests", "requests"}));
}

BOOST_AUTO_TEST_CASE(who_is_not_online_is_not_woken_by_news) {
  shard.follow(here, 3);
  tell news{room, {user}, show{}};
  shard.forward(news);
  BOOST_TEST(host.born.size() == 1u); // The relay.
}

BOOST_AUTO_TEST_CASE(a_timer_wakes_nobody_twice) {
  shard.follow(here, 3);
  ask();
  shard.arm(room, host.time.steady + 5s);
  host.time.steady += 5s;
  shard.step(tick{});
  shard.step(tick{});
  BOOST_TEST((host.born.back()->heard == std::vector<std::string>{"requests", "tick"}));
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
