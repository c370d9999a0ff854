#include "tests/simulation/growth.hpp"
#include "tests/simulation/node/node_life.hpp"

#include <boost/test/unit_test.hpp>

// Lives of one node with all that growth.hpp does and judges.

BOOST_AUTO_TEST_SUITE(growing_test)

using namespace parley;
using namespace parley::simulation;
using namespace std::chrono_literals;

namespace {

class growing_life : public node_life {
public:
  growing_life(uint64_t seed, faults what, tally& counted)
      : node_life(seed, what), growth_(node, judge, everybody(), seed), counted_(counted) {
    // nop
  }

private:
  void act() override {
    if (node.chance(200))
      return growth_.act(*devices[node.dice()() % devices.size()], name_of_user(node.dice()()));
    node_life::act();
    growth_.look_after();
  }

  void look_after() override {
    node_life::look_after();
    growth_.look_after();
  }

  void heal() override {
    growth_.calm_down();
    for (auto& x : devices) // One whose inbox has crashed gets nothing until then.
      x->disconnect();
    pass(8s, [] { return false; });
    pass(30s, [this] { return growth_.who_lacks_something().empty(); });
    growth_.end_all();
    pass(60s, [this] { return growth_.is_over(); });
  }

  /// Writers have timers of their own, so time passes in small steps.
  void pass(std::chrono::seconds most, const std::function<bool()>& done) {
    for (auto until = node.now() + most; node.now() < until && !done();) {
      auto next = node.now() + 250ms;
      while (node.step(next)) {}
      node.wait(std::max(next - node.now(), 0us));
      for (auto& x : devices)
        x->connect();
      look_after();
    }
  }

  std::string broken_promises() override {
    return node_life::broken_promises() + growth_.broken_promises(counted_);
  }

  growth growth_;
  tally& counted_;
};

void live_with_growth(faults what, std::initializer_list<const char*> expected) {
  tally counted;
  size_t lives = 0;
  live_many(60, [&](uint64_t seed, bool trace) {
    ++lives;
    return growing_life{seed, what, counted}.live(200, trace);
  });
  for (auto& [name, count] : counted)
    BOOST_TEST_MESSAGE(name << ": " << count);
  for (auto name : expected)
    BOOST_TEST((lives < 20 || counted[name] != 0), name);
}

} // namespace

BOOST_AUTO_TEST_CASE(growing_messages_keep_every_promise_when_nothing_breaks) {
  live_with_growth({}, {"finished", "interrupted", "caught up", "read along", "withheld pieces"});
}

BOOST_AUTO_TEST_CASE(growing_messages_keep_every_promise_when_everything_breaks) {
  live_with_growth({.lose = 20, .crash_actor = 2, .crash_node = 5, .tear = 2, .fill = 5},
                   {"finished", "interrupted", "late", "begun again", "caught up", "read along"});
}

BOOST_AUTO_TEST_SUITE_END()
