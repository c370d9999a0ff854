#include "tests/simulation/cluster/cluster_world.hpp"

#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/record.hpp"
#include "tests/simulation/cluster/cluster_node.hpp"
#include "tests/simulation/contacts_agree.hpp"
#include "tests/simulation/seed_engine.hpp"
#include "tests/support/read_row.hpp"

#include <algorithm>

namespace parley::simulation {

namespace {

using namespace std::chrono_literals;

/// Few shards make a life cheap; users, chats and rooms are chosen to live there.
const std::vector<shard_id> shards_in_use{{11}, {44}};
constexpr unsigned users = 3;
constexpr unsigned devices_of_first = 2;

/// Its visits cost as much as all else in a life. Odd, so that it meets each trouble::beginning.
constexpr unsigned lives_per_snoop = 9;

template <class Id>
bool in_use(Id x) {
  return std::count(shards_in_use.begin(), shards_in_use.end(), shard_of(x)) != 0;
}

/// Names whose inboxes and direct chats live in the shards in use.
const std::vector<std::string>& names() {
  static const auto result = [] {
    std::vector<std::string> chosen;
    for (unsigned i = 0; chosen.size() < users; ++i) {
      auto name = "user" + std::to_string(i);
      auto id = user_of(name);
      if (in_use(id) && std::all_of(chosen.begin(), chosen.end(), [id](auto& other) {
            return in_use(direct_conversation(id, user_of(other)));
          }))
        chosen.push_back(name);
    }
    return chosen;
  }();
  return result;
}

/// The `n`th room that a device can make in a shard in use.
uint64_t nonce_of_room(user_id user, device_id device, unsigned n) {
  for (uint64_t nonce = 1;; ++nonce)
    if (in_use(room_conversation(user, device, nonce)) && n-- == 0)
      return nonce;
}

join_node joining(node_id x) {
  return {x, {"host", static_cast<uint16_t>(x.value)}, {}};
}

parley::cluster_node in_map(node_id x) {
  return {x, joining(x).at, {}, 0, false};
}

} // namespace

std::string in_words(const cluster_counts& x) {
  std::string words;
  for (auto& [name, count] : x.of)
    words += (words.empty() ? "" : ", ") + name + " " + std::to_string(count);
  return words;
}

// -- a way in -------------------------------------------------------------------------------

session_id entrance::connect(receiver receive) {
  auto& to = only_node ? world_.node(only_node) : world_.any_node(next_++);
  return to.up() ? to.connect(std::move(receive)) : session_id{};
}

void entrance::close(session_id session) {
  if (auto& to = world_.node(node_of(session)); to.up())
    to.close(session);
}

void entrance::submit(session_id session, const frame& bytes) {
  if (!session)
    return;
  if (auto& to = world_.node(node_of(session)); to.up())
    to.submit(session, bytes);
}

microseconds entrance::now() const {
  return world_.now.steady;
}

// -- the world ------------------------------------------------------------------------------

cluster_world::cluster_world(uint64_t seed, const cluster_setting& setting)
    : setting(setting), dice_(seed * 7919 + 13) {
  seed_engine(seed);
  now.wall = setting.troubled ? trouble::beginning(seed) : 1'700'000'000'000'000;
  now.steady = std::chrono::hours{1};
  rules.notices = setting.troubled;
  rules.format = setting.format;
  if (setting.lasting_faults)
    rules.keep.seconds = uint64_t{30} * 86'400;
  if (setting.comers != 0 || setting.replicas != 0)
    first_number_ = dice(1, 50);
  uint64_t device_number = 0;
  for (unsigned i = 0; i < users; ++i) {
    record::account account{names()[i], record::role::person, {}, {}, now.wall};
    account.visibility = wire::visibility::everyone; // The judge compares receipts.
    if (setting.troubled)
      trouble::make_new(account);
    for (unsigned n = i == 0 ? devices_of_first : 1; n != 0; --n)
      clients_.push_back(add_client(account, {++device_number}, judge_));
    accounts_.emplace_back().put(keys::account(user_of(names()[i])), record::encode(account));
  }
  std::vector<device*> everybody;
  everybody.reserve(clients_.size());
  for (auto& x : clients_)
    everybody.push_back(x.who.get());
  if (setting.troubled)
    trouble_.emplace(static_cast<scene&>(*this), everybody);
  if (setting.troubled && seed % lives_per_snoop == 0)
    add_snoop();
  if (setting.growing)
    growth_.emplace(*clients_.front().way, judge_, everybody, seed);
  if (setting.lasting_faults)
    add_probes();
  std::vector<parley::cluster_node> founders;
  for (unsigned i = 0; i < setting.nodes; ++i)
    founders.push_back(in_map({first_number_ + i}));
  auto replicas = setting.replicas != 0 ? setting.replicas
                  : setting.comers == 0 ? setting.nodes
                                        : 3;
  auto map = core::found(founders, static_cast<uint8_t>(replicas));
  for (auto& x : founders)
    nodes_.push_back(std::make_unique<cluster_node>(*this, x.id, map));
}

cluster_world::~cluster_world() = default;

cluster_world::client cluster_world::add_client(record::account& account, device_id id,
                                                checker::checker& judge) {
  auto token = "token" + std::to_string(id.value);
  account.devices.push_back({id, hash_token(token), now.wall, true});
  auto way = std::make_unique<entrance>(*this, static_cast<unsigned>(dice(0, 10)));
  auto who = std::make_unique<device>(*way, judge, account.name, id, token);
  return {std::move(way), std::move(who)};
}

void cluster_world::add_snoop() {
  static const auto cast = snoop::cast_in(shards_in_use, {names()[0], names()[1]});
  record::account account{cast.own, record::role::person, {}, {}, now.wall};
  account.devices.push_back({snoop::own_device, hash_token(snoop::token), now.wall, true});
  accounts_.emplace_back().put(keys::account(user_of(cast.own)), record::encode(account));
  snoop_.emplace(way_of_snoop_, static_cast<scene&>(*this), cast);
}

const std::vector<shard_id>& cluster_world::shards() const {
  return shards_in_use;
}

cluster_node& cluster_world::node(node_id x) {
  return *nodes_[x.value - first_number_];
}

cluster_node& cluster_world::any_node(uint64_t n) {
  return *nodes_[n % nodes_.size()];
}

void cluster_world::at(microseconds when, std::function<void()> what) {
  agenda_.plan(now.steady + when, std::move(what));
}

uint64_t cluster_world::dice(uint64_t low, uint64_t high) {
  return low + dice_() % (high - low + 1);
}

bool cluster_world::chance(double share) {
  return static_cast<double>(dice_() >> 11) * 0x1p-53 < share;
}

void cluster_world::run_until(microseconds end, const std::function<bool()>& done) {
  auto look_at = now.steady;
  while (!agenda_.empty() && agenda_.next() <= end) {
    if (now.steady >= look_at) {
      if (done())
        return;
      look_at = now.steady + 100ms;
    }
    auto next = agenda_.next();
    now.wall += (next - now.steady).count();
    now.steady = next;
    agenda_.take()();
  }
}

void cluster_world::let_clients_act() {
  if (quiet_)
    return;
  at(microseconds{dice(2'000, faults_stay_ || chance(0.1) ? 300'000 : 60'000)},
     [this] { let_clients_act(); });
  auto& one = *clients_[dice(0, clients_.size() - 1)].who;
  auto of_user = std::find(names().begin(), names().end(), one.user()) - names().begin();
  auto other = names()[(static_cast<uint64_t>(of_user) + dice(1, users - 1)) % users];
  if (trouble_ && chance(0.37))
    return trouble_->act(one, other);
  if (growth_ && chance(0.25))
    return growth_->act(one, other);
  auto what = dice(0, 99);
  if (what < 3)
    return one.disconnect();
  if (what < 8)
    return one.create_room(nonce_of_room(user_of(one.user()), one.id(), what % 2),
                           {other, names()[dice(0, users - 1)]});
  if (what < 18)
    return one.read_some(dice(0, UINT32_MAX));
  if (what < 27)
    return one.revise_some(dice(0, UINT32_MAX));
  if (what < 30 && trouble_)
    return trouble_->meet(one, other, dice(0, UINT32_MAX));
  if (what < 30)
    return one.meet(other, dice(0, UINT32_MAX));
  if (what < 54 || one.rooms().empty())
    return one.send_to_user(other, next_text(one, other));
  auto room =
    *std::next(one.rooms().begin(), static_cast<ptrdiff_t>(dice(0, one.rooms().size() - 1)));
  if (what < 90)
    one.send_to(room, next_text(one, {}));
  else if (what < 93)
    one.change(room, other, true);
  else if (what < 95)
    one.change(room, other, false);
  else if (what < 96)
    one.leave(room);
}

/// Each time at the next node, and once more when nothing breaks.
void cluster_world::let_snoop_visit() {
  if (!quiet_)
    at(microseconds{dice(1'500'000, 3'500'000)}, [this] { let_snoop_visit(); });
  snoop_->visit();
}

std::string cluster_world::next_text(const device& from, const std::string& to) {
  auto text = "text " + std::to_string(++texts_);
  if (trouble_)
    trouble_->writes(from, to, text);
  return text;
}

// -- who is in the cluster ----------------------------------------------------------------------

/// Of those that anybody has: the operator looks at all of them.
const cluster_map& cluster_world::newest_map() const {
  return (*std::max_element(nodes_.begin(), nodes_.end(),
                            [](auto& x, auto& y) { return x->map().epoch < y->map().epoch; }))
    ->map();
}

bool cluster_world::is_gone(node_id x) const {
  return replacing_ && replacing_->node == x;
}

/// All groups are where the map wants them, and nobody is on the way out.
bool cluster_world::is_settled() {
  auto& map = newest_map();
  auto ready = [&](group_id of) {
    auto wanted = map.groups[of.value];
    std::sort(wanted.begin(), wanted.end());
    return std::any_of(nodes_.begin(), nodes_.end(), [&](auto& x) {
      auto servers = x->servers_of(of);
      if (!servers || !map.wants(of, x->id))
        return false;
      std::vector<node_id> voters;
      for (auto& y : *servers)
        if (y.role == raft::server_role::voter)
          voters.push_back(y.id);
      std::sort(voters.begin(), voters.end());
      return servers->size() == voters.size() && voters == wanted;
    });
  };
  return !replacing_
         && std::none_of(map.nodes.begin(), map.nodes.end(), [](auto& x) { return x.leaving; })
         && std::all_of(map.nodes.begin(), map.nodes.end(),
                        [&](auto& x) { return node(x.id).map().epoch == map.epoch; })
         && std::all_of(shards_in_use.begin(), shards_in_use.end(), ready) && ready(map_group);
}

/// Wherever the map is led, if anywhere.
void cluster_world::ask_for(const core::map_change& what) {
  for (auto& x : nodes_)
    if (x->leads(map_group))
      return x->change(what);
}

/// With an empty disk and a number that nobody had.
cluster_node& cluster_world::begin_node() {
  cluster_map known; // What its operator says.
  for (auto& x : newest_map().nodes)
    known.nodes.push_back(in_map(x.id));
  node_id id{first_number_ + nodes_.size()};
  nodes_.push_back(std::make_unique<cluster_node>(*this, id, known));
  nodes_.back()->start();
  return *nodes_.back();
}

void cluster_world::let_operator_act() {
  if (replacing_) {
    auto& map = newest_map();
    if (map.was_removed(replacing_->node))
      replacing_.reset();
    else if (!map.find(replacing_->by.node))
      ask_for(cluster_change{*replacing_});
  }
  if (quiet_ && !replacing_)
    return;
  at(microseconds{dice(100'000, 900'000)}, [this] { let_operator_act(); });
  if (quiet_)
    return;
  auto& map = newest_map();
  auto may_come = nodes_.size() < setting.nodes + setting.comers;
  auto some = map.nodes[dice(0, map.nodes.size() - 1)].id;
  auto other = map.nodes[dice(0, map.nodes.size() - 1)].id;
  switch (dice(0, 7)) {
    case 0:
    case 1:
      if (may_come) {
        ++counts.of["nodes come"];
        ask_for(cluster_change{joining(begin_node().id)});
      }
      break;
    case 2:
      if (may_come && is_settled()) { // Or more than a minority may be gone.
        ++counts.of["machines gone"];
        node(some).crash();
        replacing_ = replace_node{some, joining(begin_node().id)};
      }
      break;
    case 3:
      ask_for(cluster_change{leave_node{some}});
      break;
    case 4:
    case 5:
      ask_for(cluster_change{
        move_replica{chance(0.3) ? map_group : shards_in_use[dice(0, 1)], some, other}});
      break;
    case 6:
      ask_for(cluster_change{rebalance{}});
      break;
    default: // Who was not let in asks again.
      for (auto& x : nodes_)
        if (x->up() && !map.find(x->id) && !map.was_removed(x->id))
          ask_for(cluster_change{joining(x->id)});
      break;
  }
}

// -- clients --------------------------------------------------------------------------------------

/// Who is not logged in after a while tries the next node.
void cluster_world::keep_connected(client& x) {
  if (x.who->online()) {
    x.waits_since = now.steady;
  } else if (!x.who->connected()) {
    x.waits_since = now.steady;
    if (chance(0.4))
      x.who->connect();
  } else if (now.steady >= x.waits_since + 4s) {
    x.who->disconnect();
  }
  x.who->look_after();
}

void cluster_world::look_after_clients() {
  at(50ms, [this] { look_after_clients(); });
  for (auto& x : clients_)
    keep_connected(x);
  if (trouble_)
    trouble_->look_after();
  if (snoop_)
    snoop_->look_after();
  if (growth_)
    growth_->look_after();
}

// -- judgement ----------------------------------------------------------------------------------

/// As if somebody had imported them.
void cluster_world::begin_accounts() {
  auto there = [this](const effect& x) {
    auto of = keys::group_of(x.rows.front().key);
    return std::any_of(nodes_.begin(), nodes_.end(), [&](auto& y) {
      return y->leads(of) && read_row(y->disk(), x.rows.front().key);
    });
  };
  auto missing = accounts_;
  for (auto until = now.steady + 10s; !missing.empty() && now.steady < until;) {
    for (auto& x : missing)
      for (auto& y : nodes_)
        if (auto of = keys::group_of(x.rows.front().key); y->leads(of))
          y->import(of, x);
    run_until(now.steady + 100ms, [] { return false; });
    std::erase_if(missing, there);
  }
  if (!missing.empty())
    throw cluster_violation{"nobody leads"};
}

std::string cluster_world::live() {
  for (auto& x : nodes_)
    x->start();
  begin_accounts();
  if (setting.lasting_faults)
    warm_up_probes();
  at(1ms, [this] { look_after_clients(); });
  at(300ms, [this] { let_clients_act(); });
  at(500ms, [this] { let_something_break(); });
  if (snoop_)
    at(microseconds{dice(300'000, 3'000'000)}, [this] { let_snoop_visit(); });
  if (setting.comers != 0)
    at(700ms, [this] { let_operator_act(); });
  try {
    run_until(now.steady + std::chrono::milliseconds{setting.life_ms}, [] { return false; });
    auto why = setting.lasting_faults ? live_with_lasting_faults() : "";
    return why.empty() ? judge() : why;
  } catch (const cluster_violation& x) {
    return x.what();
  }
}

} // namespace parley::simulation
