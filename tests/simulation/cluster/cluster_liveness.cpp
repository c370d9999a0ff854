#include "schema/identity.hpp"
#include "tests/simulation/cluster/cluster_node.hpp"
#include "tests/simulation/cluster/cluster_world.hpp"

#include <algorithm>

// The second phase of a life. A majority of the nodes is healthy and connected. All other nodes and
// links get faults that stay. After a settling time:
//
// - a majority of the nodes is ready;
// - each ready node answers each request that needs only shards with a majority among the healthy;
// - those shards keep their leaders.

namespace parley::simulation {

namespace {

using namespace std::chrono_literals;

/// A hung disk is noticed after 5 s, and leadership is rebalanced up to 15 s after an election.
constexpr auto settling_time = 30s;

/// Long enough for some syncs of a disk that is slow, but not so slow as to be unfit.
constexpr auto answer_within = 3s;

/// Users 2n and 2n + 1 live in shard n, and so does their chat. Each also has a chat in the other
/// shard, with the user at the other end of the list.
std::vector<std::string> names_of_probes(const std::vector<shard_id>& shards) {
  std::vector<std::string> result;
  for (unsigned n = 0; result.size() < 4; ++n) {
    auto name = "probe" + std::to_string(n);
    auto has_chat_in = [&](size_t other, size_t shard) {
      return shard_of(direct_conversation(user_of(name), user_of(result[other]))) == shards[shard];
    };
    auto i = result.size();
    if (shard_of(user_of(name)) == shards[i / 2] && (i % 2 == 0 || has_chat_in(i - 1, i / 2))
        && (i < 2 || has_chat_in(3 - i, i % 2)))
      result.push_back(name);
  }
  return result;
}

} // namespace

void cluster_world::add_probes() {
  static const auto names = names_of_probes(shards());
  for (auto& name : names) {
    record::account account{name, record::role::person, {}, {}, now.wall};
    probes_.push_back(add_client(account, {100 + probes_.size()}, judge_of_probes_));
    accounts_.emplace_back().put(keys::account(user_of(name)), record::encode(account));
  }
}

void cluster_world::warm_up_probes() {
  for (size_t i = 0; i < probes_.size(); ++i)
    for (auto other : {i ^ 1, 3 - i})
      probes_[i].who->send_to_user(probes_[other].who->user(), "first");
  run_until(now.steady + 30s, [this] {
    for (auto& x : probes_)
      keep_connected(x);
    return std::ranges::all_of(probes_, [](auto& x) { return x.who->settled(); });
  });
}

// -- faults ---------------------------------------------------------------------------------

std::vector<shard_id> cluster_world::shards_of(const std::set<node_id>& majority) const {
  auto result = shards();
  std::erase_if(result, [&](shard_id x) {
    auto& replicas = newest_map().groups[x.value];
    return 2 * std::ranges::count_if(replicas, [&](node_id y) { return majority.contains(y); })
           <= std::ssize(replicas);
  });
  return result;
}

std::set<node_id> cluster_world::choose_majority() {
  std::set<node_id> result;
  while (2 * result.size() <= nodes_.size() || shards_of(result).empty())
    result.insert(any_node(dice_()).id);
  return result;
}

/// Nothing protects a shard from two wrong clocks that are its majority, or from a leader whose
/// clock is behind by more than the retention period.
void cluster_world::break_for_good(node_id id, bool may_skew_clock) {
  auto& x = node(id);
  auto happens = [&](double share, const std::string& what) {
    if (!chance(share))
      return false;
    note(id, [&] { return "has for good: " + what; });
    ++counts.of[what];
    return true;
  };
  for (auto& other : nodes_)
    if (other->id != id && happens(0.15, "broken links")) {
      auto how = chance(0.5) ? cable::silent : cable::broken;
      cut(id, other->id, how);
      cut(other->id, id, how);
    } else if (other->id != id && happens(0.15, "one-way links")) {
      chance(0.5) ? cut(id, other->id, cable::silent) : cut(other->id, id, cable::silent);
    }
  if (happens(0.2, "hung disks"))
    x.slow_disk(1h);
  else if (happens(0.15, "slow disks"))
    x.slow_disk(microseconds{chance(0.5) ? dice(20'000, 200'000) : dice(600'000, 2'000'000)});
  if (may_skew_clock && happens(0.3, "wrong clocks")) {
    x.skew_clock(chance(0.6) ? 60 * 24h : chance(0.5) ? microseconds{2min} : -2min);
    if (x.up() && chance(0.6)) {
      x.crash();
      x.start();
    }
  }
  if (happens(setting.replicas == 0 ? 0.1 : 0.4, "dead nodes"))
    x.crash();
  else if (happens(0.1, "frozen nodes"))
    x.pause(1h);
}

/// A leader notices a hung disk only when it writes.
void cluster_world::let_probes_write() {
  if (!probes_write_)
    return;
  at(200ms, [this] { let_probes_write(); });
  for (size_t i = 0; i < probes_.size(); ++i) {
    auto& x = probes_[i];
    auto& at = any_node(dice_());
    if (x.way->only_node && !node(x.way->only_node).is_ready())
      x.who->disconnect();
    if (!x.who->connected())
      x.way->only_node = at.id;
    keep_connected(x);
    if (x.who->settled() && chance(0.5))
      x.who->send_to_user(probes_[i ^ 1].who->user(), "more");
  }
}

std::string cluster_world::live_with_lasting_faults() {
  faults_stay_ = probes_write_ = true;
  heal();
  for (auto& x : probes_)
    x.who->disconnect();
  let_probes_write();
  let_pass(microseconds{dice(1'000'000, chance(0.5) ? 2'000'000 : 16'000'000)});
  auto majority = choose_majority();
  auto is_first = true;
  for (auto& x : nodes_)
    if (!majority.contains(x->id))
      at(microseconds{dice(0, 2'000'000)},
         [this, id = x->id, may = std::exchange(is_first, false)] { break_for_good(id, may); });
  let_pass(settling_time);
  probes_write_ = false;
  auto live = shards_of(majority);
  auto why = judge_liveness(live);
  for (auto& x : probes_)
    x.who->disconnect();
  for (auto& x : nodes_) {
    if (!x->is_ready())
      x->crash(); // The operator restarts it.
    x->slow_disk({});
    x->skew_clock({});
  }
  return why;
}

// -- judgement ------------------------------------------------------------------------------

bool cluster_world::waits_for(const std::function<bool()>& done) {
  run_until(now.steady + answer_within, done);
  return done();
}

bool cluster_world::log_in(client& x, node_id at) {
  x.who->disconnect();
  x.way->only_node = at;
  x.who->connect();
  return waits_for([&x] { return x.who->online(); });
}

/// Returns the request that has failed. Nothing is retried.
std::string cluster_world::probe(size_t user, node_id at, node_id partner_at,
                                 const std::vector<shard_id>& live) {
  auto& who = *probes_[user].who;
  auto& partner = *probes_[user ^ 1].who;
  if (!log_in(probes_[user], at) || !log_in(probes_[user ^ 1], partner_at))
    return "a login";
  auto chat = who.chat_with(partner.user());
  auto is_delivered = [&] {
    return who.settled() && partner.settled() && partner.held(chat) == who.held(chat);
  };
  if (!waits_for(is_delivered))
    return "an earlier send";
  auto head = who.held(chat);
  who.send_to(chat, "probe");
  if (!waits_for([&] { return is_delivered() && partner.held(chat) > head; }))
    return "a send";

  auto answers = [&](wire::client_body request, auto is_right) {
    auto done = std::make_shared<bool>(false);
    who.request(std::move(request), [done, is_right](auto& x) { *done = is_right(x); });
    return waits_for([&done] { return *done; });
  };
  auto has_first = [](const wire::server_body& x) {
    auto page = std::get_if<wire::history_page>(&x);
    return page != nullptr && page->records.size() == 1;
  };
  auto other_chat = who.chat_with(probes_[3 - user].who->user());
  for (auto id : {chat, other_chat})
    if (std::ranges::count(live, shard_of(id)) != 0
        && !answers(wire::read_history{id, 1, 1, 0}, has_first))
      return "a read of the first message";
  auto are_all_live = live.size() == shards().size();
  auto has_head = [chat, head, are_all_live](const wire::server_body& x) {
    auto page = std::get_if<wire::conversations_page>(&x);
    return page != nullptr && page->conversations.size() == 2 && !(are_all_live && page->partial)
           && std::ranges::any_of(page->conversations,
                                  [&](auto& row) { return row.id == chat && row.head > head; });
  };
  if (!answers(wire::list_conversations{}, has_head))
    return "a list";
  ++counts.of[are_all_live ? "probes" : "probes beside a dead shard"];
  return {};
}

std::string cluster_world::judge_liveness(const std::vector<shard_id>& live) {
  note({}, [] { return "the settling time is over"; });
  std::vector<node_id> ready;
  for (auto& x : nodes_)
    if (x->is_ready())
      ready.push_back(x->id);
  if (2 * ready.size() <= nodes_.size())
    return "only " + std::to_string(ready.size()) + " nodes are ready";
  auto terms = [&] {
    std::vector<uint64_t> result;
    for (auto& x : nodes_)
      for (auto of : live)
        result.push_back(x->term_led(of));
    return result;
  };
  auto before = terms();
  auto watch_until = now.steady + 5s;
  for (size_t i = 0; i < ready.size(); ++i)
    for (size_t user = i % 2; user < probes_.size(); user += 2)
      if (std::ranges::count(live, shards()[user / 2]) != 0)
        if (auto failed = probe(user, ready[i], ready[(i + 1) % ready.size()], live);
            !failed.empty())
          return "node " + std::to_string(ready[i].value) + " is ready, and fails " + failed
                 + " of " + probes_[user].who->user();
  run_until(watch_until, [] { return false; });
  return terms() == before ? "" : "leadership does not settle";
}

} // namespace parley::simulation
