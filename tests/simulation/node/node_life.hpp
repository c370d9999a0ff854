#pragma once

#include "tests/simulation/device.hpp"
#include "tests/simulation/node/simulated_node.hpp"

#include <functional>
#include <memory>

namespace parley::simulation {

/// A short life of a node, from a seed: users write, come and go, rooms change, things break. At
/// the end everything stops breaking, everyone comes back, and the clients' histories are judged.
class node_life {
public:
  static constexpr unsigned users = 5;

  using preparation = void (*)(record::account&);

  node_life(uint64_t seed, faults what, preparation prepare = nullptr);
  virtual ~node_life() = default;

  /// Empty if every promise was kept.
  std::string live(unsigned actions, bool trace);

protected:
  static std::string name_of_user(uint64_t i);
  std::vector<device*> everybody() const;

  virtual void act();
  virtual void look_after();
  virtual void meet(device& one, const std::string& other, uint64_t n);

  /// A text that nobody else writes; `to` is empty in a room.
  virtual std::string next_text(device& from, const std::string& to);

  /// Nothing breaks any more, and the end has not begun.
  virtual void heal() {}

  /// Takes back what would keep receipts from others for good.
  virtual void make_peace();

  virtual std::string broken_promises();

  simulated_node node;
  checker::checker judge;
  std::vector<std::unique_ptr<device>> devices;

private:
  void add_device(const std::string& user, uint64_t id, preparation prepare);

  /// Lets everything happen that can, up to `seconds` of virtual time.
  void settle(int seconds);

  void run(unsigned actions);
  void finish();

  uint64_t texts = 0;
};

/// Requires that all of these lives end well, or as many and those that the environment names.
void live_many(uint64_t lives, const std::function<std::string(uint64_t seed, bool trace)>& live);

} // namespace parley::simulation
