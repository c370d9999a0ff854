#include "schema/limits/rooms.hpp"
#include "tests/simulation/node/node_life.hpp"
#include "tests/simulation/snoop.hpp"
#include "tests/simulation/trouble.hpp"

#include <boost/test/unit_test.hpp>

// Lives of one node with all that trouble.hpp and snoop.hpp do and judge.

BOOST_AUTO_TEST_SUITE(troubled_test)

using namespace parley;
using namespace parley::simulation;
using namespace std::chrono_literals;

namespace {

class troubled_life : public node_life, scene {
public:
  troubled_life(uint64_t seed, faults what, tally& counted)
      : node_life(seed, what, trouble::make_new), faults_(what), trouble_(*this, everybody()),
        counted_(counted) {
    node.restart({.notices = true}, what);
    node.keep_files();
    if (roll(4) == 0)
      add_snoop();
    node.wait(std::chrono::microseconds{trouble::beginning(seed) - node.time().wall});
    meet_in_rooms();
  }

private:
  // -- the life -----------------------------------------------------------------------------

  void add_snoop() {
    auto names = snoop::cast_in(all_shards(), {name_of_user(0), name_of_user(1)});
    node.add_account({names.own, record::role::person, {}, {}, wall()}, snoop::own_device,
                     std::string{snoop::token});
    snoop_.emplace(node, static_cast<scene&>(*this), std::move(names));
  }

  /// Nobody else does anything meanwhile: the life is too short for a whole visit.
  void let_snoop_visit() {
    for (snoop_->visit(); snoop_->is_here(); snoop_->look_after())
      node.step(never);
  }

  /// The life is too short for rooms, and an admin's recall of a reaction, to come about by chance.
  void meet_in_rooms() {
    for (auto& x : devices)
      x->connect();
    for (int i = 0; i < 10 && !(devices[0]->online() && devices[1]->online()); ++i)
      let_pass(100ms); // The shards look for their timers first.
    for (uint64_t i = 0; i < 2; ++i)
      devices[i]->create_room(i, {name_of_user(i + 1)});
    let_pass(100ms);
    for (auto room : std::set{devices[0]->rooms()}) {
      devices[0]->send_to(room, next_text(*devices[0], {}));
      let_pass(100ms);
      if (devices[1]->rooms().contains(room))
        devices[1]->react(room, 0);
      let_pass(100ms);
      devices[0]->recall_reaction(room, 0);
    }
  }

  void act() override {
    if (snoop_ && node.chance(4))
      return let_snoop_visit();
    if (!node.chance(370))
      return node_life::act();
    auto& one = *devices[roll(devices.size())];
    trouble_.act(one, name_of_user(roll(users)));
  }

  void meet(device& one, const std::string& other, uint64_t n) override {
    trouble_.meet(one, other, n);
  }

  std::string next_text(device& from, const std::string& to) override {
    auto text = node_life::next_text(from, to);
    trouble_.writes(from, to, text);
    return text;
  }

  void look_after() override {
    node_life::look_after();
    trouble_.look_after();
    go_on_purging();
  }

  void heal() override {
    if (snoop_)
      let_snoop_visit();
    for (auto& x : devices)
      if (trouble_.has_departed(*x))
        departed_.push_back(std::move(x));
    std::erase(devices, nullptr);
  }

  void make_peace() override {
    trouble_.make_peace();
    node_life::make_peace();
  }

  std::string broken_promises() override {
    auto why = node_life::broken_promises();
    if (finish_purge_)
      why += "the node never says `erased`\n";
    trouble_.fetch_all_files();
    let_pass(1s);
    why += trouble_.broken_promises(counted_);
    if (snoop_)
      why += snoop_->broken_promises(counted_);
    return why + trouble_.delete_dissolved_rooms(counted_);
  }

  void let_pass(std::chrono::microseconds time) {
    for (auto until = node.now() + time; node.now() < until && node.step(until);) {
      // Nobody does anything.
    }
  }

  // -- the scene ----------------------------------------------------------------------------

  uint32_t roll(size_t sides) override {
    return static_cast<uint32_t>(node.dice()() % sides);
  }

  std::chrono::microseconds time() const override {
    return node.now();
  }

  time_us wall() const override {
    return node.time().wall;
  }

  std::vector<shard_id> all_shards() const override {
    std::vector<shard_id> result(shard_count);
    for (uint8_t i = 0; i < shard_count; ++i)
      result[i] = {i};
    return result;
  }

  void order(addressee to, order_body what, on_outcome then) override {
    node.order(to, std::move(what), std::move(then));
  }

  void look_at_disks(const on_disk& look) override {
    look(node.disk());
  }

  /// One node has no log.
  void purge(on_purge finish) override {
    finish_purge_ = std::move(finish);
    go_on_purging();
  }

  void go_on_purging() {
    if (finish_purge_ && finish_purge_(node.for_purge()))
      finish_purge_ = {};
  }

  void sweep_with(const room_rules& rules) override {
    node.restart(rules, faults_);
    let_pass(limits::retention_sweep_every);
    node.no_more_faults();
    let_pass(2 * limits::retention_sweep_every);
    node.compact();
  }

  faults faults_;
  on_purge finish_purge_;
  std::vector<std::unique_ptr<device>> departed_;
  trouble trouble_;
  std::optional<snoop> snoop_;
  tally& counted_;
};

void live_in_trouble(faults what) {
  tally counted;
  size_t lives = 0;
  live_many(150, [&](uint64_t seed, bool trace) {
    ++lives;
    return troubled_life{seed, what, counted}.live(250, trace);
  });
  for (auto& [what, count] : counted)
    BOOST_TEST_MESSAGE(what << ": " << count);
  for (auto what : trouble::tallied)
    BOOST_TEST((lives < 100 || counted[what] != 0), what << ": " << counted[what]);
  for (auto what : snoop::tallied)
    BOOST_TEST((lives < 100 || counted[what] != 0), what << ": " << counted[what]);
}

} // namespace

BOOST_AUTO_TEST_CASE(people_are_safe_when_nothing_breaks) {
  live_in_trouble({});
}

BOOST_AUTO_TEST_CASE(people_are_safe_when_everything_breaks) {
  live_in_trouble({.lose = 20, .crash_actor = 2, .crash_node = 2, .tear = 2, .fill = 2});
}

BOOST_AUTO_TEST_SUITE_END()
