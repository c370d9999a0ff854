#include "actors/core/session/admission_control.hpp"

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <deque>
#include <memory>
#include <random>
#include <string>
#include <vector>

BOOST_AUTO_TEST_SUITE(admission_control_test)

using namespace parley;
using namespace std::chrono_literals;

namespace {

using ms = std::chrono::milliseconds;

struct sender {
  std::string tenant{};
  int per_ms = 0;              ///< New requests, whatever became of the earlier ones.
  size_t window = 0;           ///< Instead of that, it keeps so many requests in flight.
  size_t in_flight = 0;        ///< What each of its connections claims to have unanswered.
  size_t shards = shard_count; ///< It sends to the first so many.

  size_t waiting = 0;
  size_t refused = 0;
  std::vector<ms> waits{}; ///< Of its answered requests.

  double refused_share() const {
    return static_cast<double>(refused) / static_cast<double>(refused + waits.size());
  }

  ms p99() {
    std::ranges::sort(waits);
    return waits.at(waits.size() * 99 / 100);
  }
};

/// A node as one first-in, first-out queue that answers ten requests in each millisecond.
struct queue_model {
  static constexpr int capacity = 10;

  struct request {
    sender* from;
    core::admission_control::ticket ticket;
    ms at;
  };

  std::unique_ptr<core::admission_control> control = std::make_unique<core::admission_control>();
  std::deque<sender> senders;
  std::deque<request> queue;
  std::mt19937 random{126};
  ms now = 1h;
  bool is_stalled = false;
  int dead_shard = -1; ///< It answers nothing.
  size_t dead_requests = 0;
  size_t refused_by_live_shards = 0;

  sender& add(sender x) {
    return senders.emplace_back(std::move(x));
  }

  void offer(sender& from) {
    shard_id shard{static_cast<uint8_t>(random() % from.shards)};
    auto ticket = core::admission_control::ticket_for(shard, from.tenant);
    if (!control->admits(ticket, from.in_flight, now)) {
      control->count_refusal();
      ++from.refused;
      refused_by_live_shards += shard.value != dead_shard;
      return;
    }
    control->add(ticket);
    if (shard.value == dead_shard) {
      ++dead_requests;
      return;
    }
    ++from.waiting;
    queue.push_back({&from, ticket, now});
  }

  void run(ms time) {
    for (auto end = now + time; now < end; ++now) {
      for (auto& x : senders)
        for (auto n = x.window != 0 ? x.window - x.waiting : x.per_ms; n != 0; --n)
          offer(x);
      for (auto n = 0; n < capacity && !is_stalled && !queue.empty(); ++n, queue.pop_front()) {
        auto& [from, ticket, at] = queue.front();
        control->remove(ticket);
        --from->waiting;
        from->waits.push_back(now - at);
      }
    }
  }
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(modelled_node, queue_model)

BOOST_AUTO_TEST_CASE(a_flood_leaves_the_goodput_and_waits_under_two_seconds) {
  auto& flood = add({.per_ms = 5 * capacity});
  run(30s);
  BOOST_TEST(flood.waits.size() >= 29'900u * capacity);
  BOOST_TEST((flood.p99() < 2s));
}

BOOST_AUTO_TEST_CASE(a_flood_of_one_shard_is_limited_too) {
  auto& flood = add({.per_ms = 5 * capacity, .shards = 1});
  run(30s);
  BOOST_TEST(flood.waits.size() >= 29'900u * capacity);
  BOOST_TEST((flood.p99() < 2s));
}

BOOST_AUTO_TEST_CASE(a_load_just_above_the_capacity_is_limited_too) {
  auto& steady = add({.per_ms = capacity + 1});
  run(60s);
  BOOST_TEST((steady.p99() < 2s));
}

BOOST_AUTO_TEST_CASE(tenants_below_an_equal_share_are_served_beside_a_flood) {
  add({.tenant = "flood", .per_ms = 5 * capacity});
  auto& busy = add({.tenant = "busy", .per_ms = 3});
  auto& quiet = add({.tenant = "quiet", .per_ms = 1});
  run(5s); // The node works off what it has accepted before it noticed the flood.
  busy.refused = 0;
  run(25s);
  BOOST_TEST(busy.refused_share() < 0.01);
  BOOST_TEST(quiet.refused_share() < 0.01);
}

BOOST_AUTO_TEST_CASE(flooding_tenants_share_equally_whatever_they_offer) {
  auto& more = add({.tenant = "more", .per_ms = 8 * capacity});
  auto& less = add({.tenant = "less", .per_ms = 2 * capacity});
  run(30s);
  BOOST_TEST(more.waits.size() < less.waits.size() * 5 / 4);
}

BOOST_AUTO_TEST_CASE(light_connections_are_served_beside_heavy_ones_of_their_tenant) {
  add({.per_ms = 5 * capacity, .in_flight = 30});
  auto& light = add({.per_ms = 1});
  run(30s);
  BOOST_TEST(light.refused_share() < 0.05);
}

BOOST_AUTO_TEST_CASE(a_saturated_node_that_answers_within_a_second_refuses_nothing) {
  auto& patient = add({.window = size_t{800} * capacity});
  run(30s);
  BOOST_TEST((patient.p99() < 1s));
  BOOST_TEST(patient.refused == 0u);
}

BOOST_AUTO_TEST_CASE(a_short_stall_refuses_nothing) {
  auto& steady = add({.per_ms = capacity / 2});
  run(10s);
  is_stalled = true;
  run(700ms);
  is_stalled = false;
  run(10s);
  BOOST_TEST(steady.refused == 0u);
}

BOOST_AUTO_TEST_CASE(a_dead_shard_keeps_a_short_queue_and_affects_no_other) {
  add({.per_ms = capacity / 2});
  run(5s);
  dead_shard = 7;
  run(60s);
  BOOST_TEST(dead_requests < 500u);
  BOOST_TEST(refused_by_live_shards == 0u);
  BOOST_TEST(control->shards_behind() == 1u);
}

BOOST_AUTO_TEST_CASE(all_is_admitted_soon_after_a_flood) {
  auto& load = add({.per_ms = 5 * capacity});
  run(10s);
  load.per_ms = capacity / 2;
  run(1s);
  load.refused = 0;
  run(10s);
  BOOST_TEST(load.refused == 0u);
  BOOST_TEST(control->shards_behind() == 0u);
}

BOOST_AUTO_TEST_CASE(without_a_maximum_delay_all_is_admitted) {
  control->set_max_delay(0s);
  auto& flood = add({.per_ms = 5 * capacity});
  run(5s);
  BOOST_TEST(flood.refused == 0u);
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
