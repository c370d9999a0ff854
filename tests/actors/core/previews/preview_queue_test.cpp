#include "actors/core/previews/preview_queue.hpp"

#include "schema/limits/previews.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(preview_queue_test)

using namespace parley;
using namespace std::chrono_literals;

struct links {
  /// Returns how many jobs of the tenant the queue takes.
  size_t fill(const std::string& tenant, std::chrono::seconds pause = 1s) {
    size_t count = 0;
    while (queue.add({{}, 1, tenant, "link"}, now += pause))
      ++count;
    return count;
  }

  size_t start_all() {
    size_t count = 0;
    while (queue.start_next())
      ++count;
    return count;
  }

  core::preview_queue queue;
  std::chrono::seconds now{1};
};

BOOST_FIXTURE_TEST_CASE(each_tenant_has_its_own_rate, links) {
  for (auto tenant : {"a", "b", ""})
    BOOST_TEST(fill(tenant, 0s) == 10 * limits::tenant_links_per_second);
  now += 1s;
  BOOST_TEST(fill("a", 0s) == limits::tenant_links_per_second);
}

BOOST_FIXTURE_TEST_CASE(a_tenant_with_slow_sites_leaves_room_for_another, links) {
  BOOST_TEST(fill("slow") == limits::tenant_links_waiting);
  BOOST_TEST(start_all() == limits::tenant_links_fetched);
  fill("other");
  BOOST_TEST(queue.start_next().value().tenant == "other");
  queue.finish({{}, 1, "slow", "link"});
  BOOST_TEST(queue.start_next().value().tenant == "slow");
}

BOOST_FIXTURE_TEST_CASE(all_tenants_together_have_limits, links) {
  size_t taken = 0;
  for (int i = 0; i < 20; ++i)
    taken += fill(std::to_string(i));
  BOOST_TEST(taken == limits::links_waiting);
  BOOST_TEST(start_all() == limits::links_fetched);
}

BOOST_AUTO_TEST_SUITE_END()
