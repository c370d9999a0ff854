// Lives of one node with all that shop.hpp does and judges.

#include "tests/simulation/shop.hpp"

#include "schema/limits/engine.hpp"
#include "tests/simulation/node/node_life.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(shop_test)

using namespace parley;
using namespace parley::simulation;
using namespace std::chrono_literals;

namespace {

class life_with_shop : public node_life {
public:
  life_with_shop(uint64_t seed, faults what, tally& counted)
      : node_life(seed, what), shop_(node, seed), counted_(counted) {
    for (auto& account : shop::accounts())
      node.add_account(account, device_of(user_of(account.name), "only"), account.name);
    node.restart({.search = seed % 2 == 0, .backends = true}, what);
  }

private:
  /// The life is short, so the shop gets some steps of its own while things still break.
  void act() override {
    node_life::act();
    for (int i = 0; i < 10 && !shop_.is_done(); ++i) {
      shop_.look_after();
      node.step(node.now() + 100ms);
    }
  }

  void heal() override {
    pass(300s, [this] { return shop_.is_done(); });
    pass(2 * limits::outbox_repeat_max, [] { return false; });
    shop_.look_back();
    pass(60s, [this] { return shop_.is_done(); });
    pass(2s, [] { return false; });
  }

  void pass(std::chrono::seconds most, const std::function<bool()>& done) {
    for (auto until = node.now() + most; node.now() < until && !done();) {
      shop_.look_after();
      auto next = node.now() + 500ms;
      while (node.step(next)) {}
      node.wait(std::max(next - node.now(), 0us));
    }
  }

  std::string broken_promises() override {
    return node_life::broken_promises() + shop_.broken_promises(counted_);
  }

  shop shop_;
  tally& counted_;
};

void live_with_shop(faults what) {
  tally counted;
  size_t lives = 0;
  live_many(60, [&](uint64_t seed, bool trace) {
    ++lives;
    return life_with_shop{seed, what, counted}.live(100, trace);
  });
  for (auto name : shop::tallied)
    BOOST_TEST((lives < 50 || counted[name] != 0), name);
}

} // namespace

BOOST_AUTO_TEST_CASE(managed_rooms_shared_history_and_imports_hold_when_nothing_breaks) {
  live_with_shop({});
}

BOOST_AUTO_TEST_CASE(managed_rooms_shared_history_and_imports_hold_when_everything_breaks) {
  live_with_shop({.lose = 20, .crash_actor = 5, .crash_node = 3, .tear = 5, .fill = 2});
}

BOOST_AUTO_TEST_SUITE_END()
