#include "tests/simulation/node/node_life.hpp"

#include "actors/core/timeline/visibility.hpp"
#include "tests/simulation/contacts_agree.hpp"
#include "tests/support/from_environment.hpp"
#include "tests/support/read_row.hpp"

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <iostream>

namespace parley::simulation {

namespace {

constexpr unsigned devices_of_first = 2;

/// The rows of contacts say what the rows of the conversations say.
void check_contacts(const memory_store& disk, std::string& why) {
  auto find = [&disk](const key& at) { return read_row(disk, at); };
  (void)disk.scan({key{}.byte(0), key{}.byte(keys::node_range)},
                  [&](std::string_view at, std::string_view value) {
                    if (at.size() >= 2 && at[1] == 'k')
                      why += contacts_agree(at, value, find);
                    return true;
                  });
}

/// The rows of each mailbox say what the rows of the conversations say.
void check_memberships(const memory_store& disk, std::string& why) {
  auto visit = [&](std::string_view at, std::string_view value) {
    if (at.size() < 2 || at[1] != 'm')
      return true;
    auto member = *record::decode<record::member>(value);
    if (member.name == deleted_name)
      return true;
    auto user = keys::user_at_end(at);
    auto conversation = keys::conversation_at_end(at.substr(0, at.size() - 16));
    auto row = read_row(disk, keys::mailbox(user, conversation));
    auto box = row ? record::decode<record::mailbox>(*row) : std::nullopt;
    if (box ? box->joined != member.joined || box->left != member.left : has_stay(member))
      why += "a mailbox of " + member.name + " is out of step\n";
    return true;
  };
  key_range all{key{}.byte(0), key{}.byte(keys::node_range)};
  (void)disk.scan(all, visit);
  auto outbox = [&](std::string_view at, std::string_view) {
    if (at.size() >= 2 && at[1] == 'o')
      why += "an outbox row was never delivered\n";
    return true;
  };
  (void)disk.scan(all, outbox);
}

} // namespace

node_life::node_life(uint64_t seed, faults what, preparation prepare) : node(seed, what) {
  for (uint64_t i = 0; i < users; ++i)
    add_device(name_of_user(i), i + 1, prepare);
  for (uint64_t i = 1; i < devices_of_first; ++i)
    add_device(name_of_user(0), users + i, prepare);
}

std::string node_life::name_of_user(uint64_t i) {
  return "user" + std::to_string(i % users);
}

std::vector<device*> node_life::everybody() const {
  std::vector<device*> result;
  result.reserve(devices.size());
  for (auto& one : devices)
    result.push_back(one.get());
  return result;
}

void node_life::add_device(const std::string& user, uint64_t id, preparation prepare) {
  auto token = "token" + std::to_string(id);
  record::account account{user, record::role::person, {}, {}, node.time().wall};
  if (prepare != nullptr)
    prepare(account);
  node.add_account(std::move(account), device_id{id}, token);
  devices.push_back(std::make_unique<device>(node, judge, user, device_id{id}, token));
}

void node_life::act() {
  auto& one = *devices[node.dice()() % devices.size()];
  auto other = name_of_user(node.dice()());
  auto what = node.dice()() % 100;
  if (what < 8)
    return one.disconnect();
  if (what < 30)
    return one.connect();
  if (what < 33)
    return one.create_room(node.dice()() % 3, {other, name_of_user(node.dice()())});
  if (what < 39)
    return one.revise_some(node.dice()());
  if (what < 42)
    return meet(one, other, node.dice()());
  if (what < 64 || one.rooms().empty())
    return one.send_to_user(other, next_text(one, other));
  auto room =
    *std::next(one.rooms().begin(), static_cast<ptrdiff_t>(node.dice()() % one.rooms().size()));
  if (what < 90)
    one.send_to(room, next_text(one, {}));
  else if (what < 93)
    one.change(room, other, true);
  else if (what < 96)
    one.change(room, other, false);
  else if (what < 97)
    one.leave(room);
  else
    one.read(room);
}

void node_life::look_after() {
  for (auto& x : devices)
    x->look_after();
}

void node_life::settle(int seconds) {
  auto until = node.now() + std::chrono::seconds{seconds};
  for (unsigned steps = 0; steps < 400'000 && node.now() < until; ++steps) {
    look_after();
    if (node.step(until))
      continue;
    if (std::all_of(devices.begin(), devices.end(), [](auto& x) { return x->settled(); }))
      break;
    node.wait(std::chrono::milliseconds{100}); // A client waits to repeat something.
  }
}

void node_life::run(unsigned actions) {
  for (unsigned i = 0; i < actions; ++i) {
    act();
    for (auto steps = node.dice()() % 40; steps > 0; --steps)
      node.step(node.now() + std::chrono::milliseconds{50});
    if (i % 10 == 0)
      look_after();
  }
}

void node_life::finish() {
  node.no_more_faults();
  heal();
  for (int round = 0; round < 3; ++round) {
    for (auto& x : devices)
      x->disconnect();
    settle(1);
    for (auto& x : devices)
      x->connect();
    settle(20);
    make_peace();
    settle(5);
  }
  judge.rest();
  for (auto& x : devices)
    x->ask_list();
  settle(5);
  for (auto& x : devices)
    x->audit();
  for (auto& x : devices)
    x->ask_members();
  settle(5);
}

void node_life::meet(device& one, const std::string& other, uint64_t n) {
  one.meet(other, n);
}

std::string node_life::next_text(device&, const std::string&) {
  return "text " + std::to_string(++texts);
}

void node_life::make_peace() {
  for (auto& x : devices)
    for (uint64_t i = 0; i < users; ++i)
      x->forgive(name_of_user(i));
}

std::string node_life::broken_promises() {
  auto verdict = judge.finish();
  std::string why;
  if (!verdict.ok())
    why += checker::in_words(verdict) + "\n";
  for (auto& one : devices) {
    if (!one->online())
      why += one->user() + " cannot come back\n";
    if (!one->settled())
      why += one->user() + " has sends that nobody answers\n";
    for (auto& [id, state] : one->listed)
      if (state.last_seq == 0 && one->held(id) < state.head)
        why += one->user() + " holds " + std::to_string(one->held(id)) + " of "
               + std::to_string(state.head) + "\n";
  }
  for (auto& one : devices)
    why += one->disagreements();
  check_memberships(node.disk(), why);
  check_contacts(node.disk(), why);
  return why;
}

std::string node_life::live(unsigned actions, bool trace) {
  run(actions);
  finish();
  if (trace) {
    std::cout << texts << " texts\n";
    for (auto& [fault, count] : node.counts)
      std::cout << "  " << fault << " " << count << "\n";
  }
  return broken_promises();
}

void live_many(uint64_t lives, const std::function<std::string(uint64_t seed, bool trace)>& live) {
  using testing::from_environment;
  if (auto seed = from_environment("PARLEY_SEED", 0)) {
    BOOST_CHECK_EQUAL(live(seed, true), "");
    return;
  }
  auto first = from_environment("PARLEY_FIRST_SEED", 1);
  lives = from_environment("PARLEY_SEEDS", lives);
  for (auto seed = first; seed < first + lives; ++seed) {
    BOOST_TEST_INFO_SCOPE("PARLEY_SEED=" << seed); // For a failed assertion.
    auto why = live(seed, false);
    BOOST_REQUIRE_MESSAGE(why.empty(), "PARLEY_SEED=" << seed << ": " << why);
  }
}

} // namespace parley::simulation
