// Lives of one node with all that schools.hpp and help_desk.hpp do and judge.

#include "schema/limits/policy.hpp"
#include "tests/simulation/help_desk.hpp"
#include "tests/simulation/schools.hpp"

#include "schema/limits/engine.hpp"
#include "tests/simulation/node/node_life.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(schools_test)

using namespace parley;
using namespace parley::simulation;
using namespace std::chrono_literals;

namespace {

template <class Tenants>
class life_with_tenants : public node_life {
public:
  life_with_tenants(uint64_t seed, faults what) : node_life(seed, what), tenants_(node) {
    for (auto& account : schools::accounts())
      node.add_account(account, device_of(user_of(account.name), "only"), account.name);
    node.restart({.search = seed % 2 == 0, .backends = true, .format = record::format_version},
                 what);
  }

  /// Whether the deletion has ended while things still broke.
  bool ended_in_trouble = false;

private:
  void act() override {
    node_life::act();
    pass(3s, [this] { return tenants_.is_done(); });
    ended_in_trouble = tenants_.is_done();
    if constexpr (std::is_same_v<Tenants, help_desk>) { // The usage is folded while things break.
      node.wait(2 * limits::usage_period);
      pass(3s, [] { return false; });
    }
  }

  void heal() override {
    pass(600s, [this] { return tenants_.is_done(); });
    pass(2 * limits::outbox_repeat_max, [] { return false; });
    traces_ = tenants_.traces_in(node.disk());
    tenants_.look_back();
    pass(60s, [this] { return tenants_.is_done(); });
    pass(2s, [] { return false; });
  }

  void pass(std::chrono::seconds most, const std::function<bool()>& done) {
    for (auto until = node.now() + most; node.now() < until && !done();) {
      tenants_.look_after();
      auto next = node.now() + 250ms;
      while (node.step(next)) {}
      node.wait(std::max(next - node.now(), 0us));
    }
  }

  std::string broken_promises() override {
    return node_life::broken_promises() + traces_ + tenants_.broken_promises();
  }

  Tenants tenants_;
  std::string traces_;
};

template <class Tenants>
void live_with(faults what) {
  size_t lives = 0;
  size_t ended_in_trouble = 0;
  live_many(40, [&](uint64_t seed, bool trace) {
    life_with_tenants<Tenants> life{seed, what};
    auto why = life.live(100, trace);
    ++lives;
    ended_in_trouble += life.ended_in_trouble ? 1 : 0;
    return why;
  });
  BOOST_TEST_MESSAGE(ended_in_trouble << " of " << lives << " deletions ended before the healing");
  BOOST_TEST((lives < 20 || ended_in_trouble != 0));
}

} // namespace

BOOST_AUTO_TEST_CASE(a_tenant_is_deleted_whole_when_nothing_breaks) {
  live_with<schools>({});
}

BOOST_AUTO_TEST_CASE(a_tenant_is_deleted_whole_when_everything_breaks) {
  live_with<schools>({.lose = 20, .crash_actor = 5, .crash_node = 3, .tear = 5, .fill = 2});
}

BOOST_AUTO_TEST_CASE(conversations_are_deleted_and_usage_is_exact_when_nothing_breaks) {
  live_with<help_desk>({});
}

BOOST_AUTO_TEST_CASE(conversations_are_deleted_and_usage_is_exact_when_everything_breaks) {
  live_with<help_desk>({.lose = 20, .crash_actor = 5, .crash_node = 3, .tear = 5, .fill = 2});
}

BOOST_AUTO_TEST_SUITE_END()
