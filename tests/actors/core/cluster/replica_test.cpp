#include "actors/core/cluster/replica.hpp"

#include "actors/core/cluster/membership.hpp"
#include "persistence/memory_store.hpp"
#include "persistence/raft/rows.hpp"
#include "schema/limits/backups.hpp"
#include "schema/limits/disk.hpp"
#include "schema/limits/engine.hpp"
#include "schema/limits/raft.hpp"
#include "schema/record.hpp"
#include "schema/rows/effect_codec.hpp"

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <deque>
#include <map>
#include <memory>

BOOST_AUTO_TEST_SUITE(replica_test)

using namespace parley;
using namespace parley::core;

namespace {

constexpr shard_id shard{7};
const conversation_id chat{uint64_t{7} << 58, 1};
constexpr raft::moment step{limits::raft_tick};

key row(uint64_t number) {
  return keys::message(chat, number);
}

/// Nodes with one group each, disks that never fail, and a network that loses
/// nothing.
struct nodes {
  struct host {
    memory_store disk;
    std::shared_ptr<copy_turns> turns = std::make_shared<copy_turns>();
    std::shared_ptr<change_backlog> backlog = std::make_shared<change_backlog>();
    unsigned copies = 0; ///< That it began.
    std::unique_ptr<replica> core;
    raft::role role;
    bool dead = false;
    bool hangs = false; ///< Its disk does.
    raft::moment sync_time{};
    std::deque<std::pair<raft::moment, append>> syncing;
    bool may_lead = true;
    size_t answers = 0;                ///< To writers, and of fences.
    size_t acknowledged = 0;           ///< Those that report a commit.
    std::map<load_ticket, bool> loads; ///< Whether each was readable.
  };

  struct on_its_way {
    node_id from;
    node_id to;
    node_message what;
  };

  cluster_map map;
  raft::moment now{1000};
  std::map<node_id, host> hosts;
  std::deque<on_its_way> messages;
  std::deque<on_its_way> pages;    ///< Of copies for node 3, whose link is slow.
  std::map<node_id, unsigned> led; ///< For how many steps.
  unsigned uncopied = 0;           ///< How often two voted while a third had no rows.
  unsigned unfounded = 0;          ///< How often one claimed rows that it did not have.
  size_t rows;
  std::function<void()> after_each_step = [] {}; ///< Of any replica, before its writes.

  /// One that was alone, with so many rows.
  explicit nodes(uint64_t rows) : rows(rows) {
    effect before;
    raft::found_over_rows(shard, {node_id{1}}, before);
    for (uint64_t i = 1; i <= rows; ++i)
      before.put(row(i), frame{std::string(64, 'x')});
    map = found({{{1}, {"host", 1}, {}, 1, false}}, 3);
    (void)hosts[{1}].disk.write({&before, 1}, store::space::free);
    start({1});
  }

  /// A new cluster, of which no node has started.
  explicit nodes(cluster_map founded) : map(std::move(founded)), rows(0) {
    // nop
  }

  void start(node_id id, raft::configuration founders = {}) {
    replica_options x;
    x.group.founders = std::move(founders);
    x.id = shard;
    x.group.self = id;
    x.writer = {id.value};
    x.life = 1;
    x.seed = id.value;
    x.copy_page_bytes = 400;
    x.group.snapshot_threshold = 8;
    x.group.snapshot_trailing = 2;
    auto& host = hosts[id];
    x.turns = host.turns;
    x.backlog = host.backlog;
    x.may_lead = [&host] { return host.may_lead; };
    host.core = std::make_unique<replica>(x, host.disk);
    host.core->assign(map);
  }

  void join(node_id id) {
    auto port = static_cast<uint16_t>(id.value);
    BOOST_REQUIRE(core::apply(map, cluster_change{join_node{id, {"host", port}, {}}}).ok());
    for (auto& [other, host] : hosts)
      host.core->assign(map);
    start(id);
  }

  void drains(node_id id, bool yes = true) {
    for (auto& [other, host] : hosts)
      host.core->drains(id, yes);
  }

  void is_unfit(node_id id, bool yes = true) {
    for (auto& [other, host] : hosts)
      host.core->is_unfit(id, yes);
  }

  void carry_out(node_id id, replica_actions&& out) {
    auto& host = hosts[id];
    BOOST_REQUIRE_MESSAGE(out.fatal.empty(), out.fatal);
    host.core->check_invariants();
    after_each_step();
    host.answers += out.answers.size() + out.fenced.size();
    for (auto& [writer, answer] : out.answers)
      host.acknowledged += answer.code == ec::none;
    for (auto ticket : out.readable)
      host.loads[ticket] = true;
    for (auto ticket : out.refused)
      host.loads[ticket] = false;
    if (out.role)
      host.role = *out.role;
    for (auto& x : out.copies)
      host.copies += x.what == copy_news::kind::begun;
    for (auto& x : out.messages)
      messages.push_back({id, x.first, std::move(x.second)});
    if (host.hangs)
      return;
    for (auto& x : out.appends)
      host.syncing.emplace_back(now + host.sync_time, std::move(x));
    finish_syncs(id);
  }

  void finish_syncs(node_id id) {
    auto& host = hosts[id];
    while (!host.syncing.empty() && host.syncing.front().first <= now) {
      auto x = std::move(host.syncing.front().second);
      host.syncing.pop_front();
      (void)host.disk.write({&x.what, 1}, store::space::free);
      replica_actions next;
      host.core->step({x.number, ec::none}, now, next);
      carry_out(id, std::move(next));
    }
  }

  /// The leader gets one more row.
  void write() {
    auto id = leader();
    effect what;
    what.put(row(++rows), frame{std::string(64, 'x')});
    replica_actions out;
    hosts[id].core->add({shard, hosts[id].role.term, {9}, rows, std::move(what)}, out);
    hosts[id].core->flush(now, out);
    carry_out(id, std::move(out));
    deliver();
  }

  void deliver(bool slowly = true) {
    while (!messages.empty()) {
      auto x = std::move(messages.front());
      messages.pop_front();
      if (slowly && x.to == node_id{3} && x.what.kind == node_message_kind::copy_page) {
        pages.push_back(std::move(x));
        continue;
      }
      slowly = true;
      auto at = hosts.find(x.to);
      if (at == hosts.end() || at->second.dead)
        continue;
      replica_actions out;
      at->second.core->hear(x.from, x.what, now, out);
      at->second.core->flush(now, out);
      carry_out(x.to, std::move(out));
    }
  }

  void run(raft::moment time) {
    for (auto until = now + time; now < until;) {
      now += step;
      if (!pages.empty()) {
        messages.push_back(std::move(pages.front()));
        pages.pop_front();
        deliver(false);
      }
      for (auto& [id, host] : hosts)
        if (!host.dead) {
          replica_actions out;
          host.core->tick(now, out);
          carry_out(id, std::move(out));
        }
      deliver();
      watch();
    }
  }

  void watch() {
    ++led[leader()];
    size_t voters = 0;
    for (auto& x : servers())
      voters += x.role == raft::server_role::voter;
    for (auto& [id, host] : hosts) {
      uncopied += voters == 2 && rows_at(id) < rows;
      unfounded += host.core->holds_rows() && rows_at(id) < rows;
    }
  }

  node_id leader() const {
    for (auto& [id, host] : hosts)
      if (!host.dead && host.role.kind == raft::role_kind::leader)
        return id;
    return {};
  }

  raft::configuration servers() const {
    auto who = leader();
    return who ? hosts.at(who).core->group()->servers() : raft::configuration{};
  }

  size_t rows_at(node_id id) {
    size_t result = 0;
    (void)hosts[id].disk.scan(keys::everything(shard), [&](std::string_view, std::string_view) {
      ++result;
      return true;
    });
    return result;
  }
};

const raft::configuration three_voters{{{1}}, {{2}}, {{3}}};

raft::configuration sorted(raft::configuration x) {
  std::sort(x.begin(), x.end(), [](auto& a, auto& b) { return a.id < b.id; });
  return x;
}

/// Who was alone is one of three now.
struct three : nodes {
  three() : nodes(200) {
    join({2});
    join({3});
    run(std::chrono::seconds{20});
    BOOST_REQUIRE((sorted(servers()) == three_voters));
  }
};

/// The leader has a cursor that waits for an entry.
struct lazy_append : three {
  lazy_append() {
    append cursor{shard, leading().role.term, {8}, 1, {}, true};
    cursor.lazy = true;
    cursor.what.put(row(1000), frame{"a cursor"});
    give(std::move(cursor));
    BOOST_REQUIRE_EQUAL(rows_at(leader()), rows);
  }

  host& leading() {
    return hosts[leader()];
  }

  void give(append x) {
    replica_actions out;
    leading().core->add(std::move(x), out);
    flush(std::move(out));
  }

  void flush(replica_actions out) {
    leading().core->flush(now, out);
    carry_out(leader(), std::move(out));
    deliver();
  }
};

/// Each node is a zone, and that of a follower has just been preferred.
struct zones : three {
  node_id first = leader();
  node_id preferred{first.value % 3 + 1};
  node_id third{preferred.value % 3 + 1};

  zones() {
    for (auto& x : map.nodes)
      x.zone = std::to_string(x.id.value);
    BOOST_REQUIRE(core::apply(map, cluster_change{prefer_zone{map.find(preferred)->zone}}).ok());
    for (auto& [id, host] : hosts)
      host.core->assign(map);
  }

  void set_up(node_id node, bool yes) {
    hosts[node].dead = !yes;
    for (auto& [id, host] : hosts)
      if (id != node) {
        replica_actions out;
        host.core->reachable(node, yes, now, out);
        carry_out(id, std::move(out));
      }
  }
};

/// The leader holds for the backup with the id 1.
struct holding : three {
  node_id holder = leader();
  load_ticket tickets = 100;

  holding() {
    BOOST_REQUIRE(ask(&replica::hold, holder, 1));
  }

  template <class Order>
  bool ask(Order order, node_id node, uint64_t id) {
    replica_actions out;
    (*hosts[node].core.*order)(id, ++tickets, now, out);
    carry_out(node, std::move(out));
    deliver();
    return hosts[node].loads[tickets];
  }
};

} // namespace

BOOST_FIXTURE_TEST_CASE(a_leader_that_holds_writes_nothing_until_it_is_released, holding) {
  write();
  run(limits::backup_hold_for / 2);
  BOOST_TEST(rows_at(holder) == rows - 1);
  BOOST_TEST(!ask(&replica::release, holder, 2));
  BOOST_TEST(rows_at(holder) == rows - 1);
  BOOST_TEST(ask(&replica::release, holder, 1));
  BOOST_TEST(rows_at(holder) == rows);
}

BOOST_FIXTURE_TEST_CASE(a_hold_ends_by_itself_and_is_then_not_confirmed, holding) {
  write();
  run(limits::backup_hold_for + step);
  BOOST_TEST(rows_at(holder) == rows);
  BOOST_TEST(!ask(&replica::release, holder, 1));
}

BOOST_FIXTURE_TEST_CASE(a_follower_does_not_hold, holding) {
  BOOST_TEST(!ask(&replica::hold, node_id{holder.value % 3 + 1}, 1));
}

BOOST_FIXTURE_TEST_CASE(a_hold_is_not_confirmed_if_another_node_has_led_meanwhile, holding) {
  auto frozen_at = now;
  hosts[holder].dead = true;
  run(std::chrono::seconds{10});
  write();
  hosts[holder].dead = false;
  std::swap(now, frozen_at); // The old leader's clock has stood still.
  BOOST_TEST(!ask(&replica::release, holder, 1));
  now = frozen_at;
  run(std::chrono::seconds{1});
  BOOST_TEST(!hosts[holder].loads.at(tickets));
}

BOOST_FIXTURE_TEST_CASE(a_cursor_gets_an_entry_of_its_own_after_a_second, lazy_append) {
  run(limits::lazy_append_waits - step);
  BOOST_TEST(rows_at(leader()) == rows);
  run(step);
  BOOST_TEST(rows_at(leader()) == rows + 1);
  BOOST_TEST(leading().answers == 0u);
}

BOOST_FIXTURE_TEST_CASE(a_message_does_not_wait_behind_a_cursor, lazy_append) {
  write();
  BOOST_TEST(leading().answers == 1u);
  BOOST_TEST(rows_at(leader()) == rows + 1);
}

BOOST_FIXTURE_TEST_CASE(a_fence_does_not_wait_behind_a_cursor, lazy_append) {
  leading().core->refuse_from_now_on({8});
  flush({});
  BOOST_TEST(leading().answers == 1u);
  BOOST_TEST(rows_at(leader()) == rows + 1);
}

BOOST_FIXTURE_TEST_CASE(an_answer_does_not_wait_behind_a_cursor, lazy_append) {
  give({shard, leading().role.term, {8}, 2, {}});
  BOOST_TEST(leading().answers == 1u);
  BOOST_TEST(rows_at(leader()) == rows + 1);
}

BOOST_FIXTURE_TEST_CASE(a_droppable_write_waits_for_another_entry_until_the_next_tick,
                        lazy_append) {
  append disconnect{shard, leading().role.term, {8}, 2, {}, true};
  disconnect.may_wait = true;
  give(std::move(disconnect));
  BOOST_TEST((leading().answers == 0u && rows_at(leader()) == rows));
  run(step);
  BOOST_TEST((leading().answers == 1u && rows_at(leader()) == rows + 1));
}

struct founders : nodes {
  founders()
      : nodes(found({{{1}, {"host", 1}, {}, 1, false},
                     {{2}, {"host", 2}, {}, 2, false},
                     {{3}, {"host", 3}, {}, 3, false}},
                    3)) {
    // nop
  }

  /// Starts the founder that has this rank in the group, and connects it to the others.
  void arrive(size_t rank) {
    start(ranked[rank], three_voters);
    run(step);
    for (auto& [other, host] : hosts)
      if (other != ranked[rank]) {
        connect(ranked[rank], other);
        connect(other, ranked[rank]);
      }
  }

  void connect(node_id at, node_id to, bool yes = true) {
    replica_actions out;
    hosts[at].core->reachable(to, yes, now, out);
    carry_out(at, std::move(out));
  }

  std::vector<node_id> ranked = map.groups[shard.value];
};

BOOST_FIXTURE_TEST_CASE(the_preferred_founder_leads_first_although_it_starts_last, founders) {
  arrive(2);
  run(std::chrono::seconds{30});
  arrive(1);
  run(std::chrono::seconds{4});
  arrive(0);
  run(2 * step);
  BOOST_TEST((leader() == ranked[0]));
  BOOST_TEST(led[ranked[1]] + led[ranked[2]] == 0u);
}

BOOST_FIXTURE_TEST_CASE(the_others_elect_a_leader_without_it_also_over_an_unstable_link, founders) {
  arrive(1);
  arrive(2);
  for (int second = 0; second < 7; ++second) {
    for (bool yes : {false, true}) {
      connect(ranked[1], ranked[2], yes);
      connect(ranked[2], ranked[1], yes);
    }
    run(std::chrono::seconds{1});
  }
  BOOST_TEST((leader() == ranked[1] || leader() == ranked[2]));
}

BOOST_FIXTURE_TEST_CASE(the_first_leader_is_replaced_as_quickly_as_any_other, founders) {
  for (size_t rank : {0, 1, 2})
    arrive(rank);
  run(3 * step);
  BOOST_REQUIRE((leader() == ranked[0]));
  hosts[ranked[0]].dead = true;
  run(std::chrono::seconds{3});
  BOOST_TEST((leader() == ranked[1] || leader() == ranked[2]));
}

BOOST_AUTO_TEST_CASE(who_was_alone_leads_at_once_and_keeps_its_rows) {
  nodes x{200};
  x.run(step * 2);
  BOOST_TEST((x.leader() == node_id{1}));
  BOOST_TEST(x.rows_at({1}) == 200u);
}

BOOST_AUTO_TEST_CASE(the_second_gets_nothing_before_the_third_is_there) {
  nodes x{200};
  x.join({2});
  x.run(std::chrono::seconds{5});
  BOOST_TEST((x.servers() == raft::configuration{{{1}}}));
  BOOST_TEST(x.rows_at({2}) == 0u);
}

BOOST_AUTO_TEST_CASE(who_has_no_rows_yet_does_not_claim_to_hold_them) {
  nodes x{200};
  x.join({2});
  x.join({3});
  x.run(std::chrono::seconds{20});
  BOOST_TEST(x.unfounded == 0u);
  for (auto& [id, host] : x.hosts)
    BOOST_TEST(host.core->holds_rows());
}

BOOST_AUTO_TEST_CASE(with_the_third_all_get_the_rows_first_and_then_a_vote) {
  three x;
  BOOST_TEST(x.rows_at({2}) == 200u);
  BOOST_TEST(x.rows_at({3}) == 200u);
  BOOST_TEST(x.uncopied == 0u);
}

BOOST_AUTO_TEST_CASE(a_slow_copy_of_a_busy_shard_takes_one_pass) {
  nodes x{200};
  x.run(step * 2);
  x.join({2});
  x.join({3});
  for (int i = 0; i < 200 && sorted(x.servers()) != three_voters; ++i) {
    x.write();
    x.run(step);
  }
  BOOST_TEST((sorted(x.servers()) == three_voters));
  x.run(step * 2);
  BOOST_TEST(x.hosts[{3}].copies == 1u);
  BOOST_TEST(x.rows_at({3}) == x.rows);
}

BOOST_AUTO_TEST_CASE(a_copy_waits_for_its_turn_and_gives_it_back) {
  nodes x{200};
  x.join({2});
  x.join({3});
  auto& host = x.hosts[{2}];
  std::vector<copy_turns::turn> others;
  while (auto turn = host.turns->take())
    others.push_back(std::move(turn));
  x.run(std::chrono::seconds{10});
  BOOST_TEST(host.copies == 0u);
  others.pop_back();
  x.run(std::chrono::seconds{1});
  BOOST_TEST(x.rows_at({2}) == 200u);
  BOOST_TEST((host.turns->take() != nullptr));
}

BOOST_AUTO_TEST_CASE(a_copy_outlasts_seconds_without_pages_and_pages_that_come_twice) {
  nodes x{200};
  x.join({2});
  x.join({3});
  while (x.rows_at({3}) == 0)
    x.run(step);
  std::deque<nodes::on_its_way> late;
  for (int i = 0; i < 100; ++i) {
    std::ranges::move(std::exchange(x.pages, {}), std::back_inserter(late));
    x.run(step);
  }
  x.pages = late;
  x.run(std::chrono::seconds{7});
  BOOST_TEST(x.rows_at({3}) == 200u);
  BOOST_TEST(x.hosts[{3}].copies == 1u);
}

BOOST_AUTO_TEST_CASE(who_was_alone_may_die_when_three_vote) {
  three x;
  x.hosts[{1}].dead = true;
  x.run(std::chrono::seconds{5});
  BOOST_TEST(x.leader().value > 1u);
}

BOOST_AUTO_TEST_CASE(a_letter_of_a_kind_that_is_not_known_yet_is_passed_over) {
  three x;
  auto& core = *x.hosts[{2}].core;
  auto term = core.group()->term();
  raft::message election{{3}, {2}, term + 9, raft::request_vote{1, 1, false, true}};
  auto hear = [&](node_message_kind kind) {
    replica_actions out;
    core.hear({3}, {shard, encode(election), kind}, x.now, out);
  };
  hear(static_cast<node_message_kind>(99));
  BOOST_TEST(core.group()->term() == term);
  hear(node_message_kind::raft);
  BOOST_TEST(core.group()->term() == term + 9);
}

BOOST_AUTO_TEST_CASE(a_leader_that_drains_hands_over_and_gets_nothing_back_until_it_stays) {
  three x;
  x.run(std::chrono::seconds{60}); // Leaders go home.
  auto shall_lead = x.map.groups[shard.value].front();
  BOOST_REQUIRE((x.leader() == shall_lead));
  x.drains(shall_lead);
  x.run(std::chrono::seconds{2});
  BOOST_TEST((x.leader() && x.leader() != shall_lead));
  x.led.clear();
  x.run(std::chrono::seconds{60});
  BOOST_TEST(x.led[shall_lead] == 0u);
  x.drains(shall_lead, false);
  x.run(std::chrono::seconds{60});
  BOOST_TEST((x.leader() == shall_lead));
}

BOOST_AUTO_TEST_CASE(an_unfit_leader_hands_over_and_gets_the_group_back_when_it_is_fit) {
  three x;
  x.run(std::chrono::seconds{60});
  auto shall_lead = x.leader();
  x.is_unfit(shall_lead);
  x.run(std::chrono::seconds{2});
  x.led.clear();
  x.run(std::chrono::seconds{60});
  BOOST_TEST((x.leader() && x.led[shall_lead] == 0u));
  x.is_unfit(shall_lead, false);
  x.run(std::chrono::seconds{60});
  BOOST_TEST((x.leader() == shall_lead));
}

BOOST_FIXTURE_TEST_CASE(a_node_too_slow_to_be_elected_gets_one_try_a_minute, three) {
  run(std::chrono::seconds{60});
  auto slow = leader();
  is_unfit(slow);
  run(std::chrono::seconds{2});
  hosts[slow].sync_time = limits::slow_write - step; // It still counts as fit.
  is_unfit(slow, false);
  auto first_term = hosts[slow].role.term;
  constexpr std::chrono::minutes watched{3};
  for (auto until = now + watched; now < until; run(step))
    if (leader())
      write();
  auto failed_elections = (hosts[slow].role.term - first_term) / 2; // Another one follows each.
  BOOST_TEST(failed_elections >= 1u);
  BOOST_TEST(failed_elections <= watched.count() + 1u);

  hosts[slow].sync_time = {};
  run(std::chrono::seconds{90});
  BOOST_TEST((leader() == slow));
}

BOOST_FIXTURE_TEST_CASE(a_leader_whose_disk_hangs_resigns_and_acknowledges_nothing, three) {
  auto hung = leader();
  hosts[hung].hangs = true;
  write();
  is_unfit(hung);
  run(std::chrono::seconds{2});
  BOOST_TEST((leader() && leader() != hung));
  BOOST_TEST(rows_at(leader()) == rows); // The followers had the entry.
  BOOST_TEST(hosts[hung].acknowledged == 0u);
}

BOOST_FIXTURE_TEST_CASE(a_node_whose_disk_hangs_grants_no_vote, three) {
  auto dead = leader();
  hosts[dead].dead = true;
  hosts[{dead.value % 3 + 1}].hangs = true;
  run(std::chrono::seconds{20});
  for (auto& [id, host] : hosts)
    BOOST_TEST((host.dead || !host.core->group()->is_elected()));
}

BOOST_FIXTURE_TEST_CASE(a_node_that_may_not_lead_starts_no_rooms_until_it_may, three) {
  hosts[leader()].dead = true;
  for (auto& [id, host] : hosts)
    host.may_lead = false;
  run(std::chrono::seconds{20});
  BOOST_TEST(!leader());
  for (auto& [id, host] : hosts)
    host.may_lead = true;
  run(step);
  BOOST_TEST(!!leader());
}

BOOST_AUTO_TEST_CASE(among_unfit_nodes_the_leader_stays_until_it_drains) {
  three x;
  x.run(std::chrono::seconds{60});
  auto before = x.leader();
  for (uint64_t i = 1; i <= 3; ++i)
    x.is_unfit({i});
  x.run(std::chrono::seconds{10});
  BOOST_TEST((x.leader() == before));
  x.drains(before);
  x.run(std::chrono::seconds{2});
  BOOST_TEST((x.leader() && x.leader() != before));
}

BOOST_AUTO_TEST_CASE(a_leader_stays_when_everybody_else_drains_too) {
  three x;
  x.run(std::chrono::seconds{60});
  auto before = x.leader();
  for (uint64_t i = 1; i <= 3; ++i)
    x.drains({i});
  x.led.clear();
  x.run(std::chrono::seconds{10});
  BOOST_TEST(x.led[before] == std::chrono::seconds{10} / step);
}

BOOST_AUTO_TEST_CASE(a_leader_that_drains_hands_over_also_while_another_node_is_down) {
  three x;
  auto draining = x.leader();
  node_id down{draining.value % 3 + 1};
  x.hosts[down].dead = true;
  for (auto& [id, host] : x.hosts) {
    replica_actions out;
    host.core->reachable(down, false, x.now, out);
    x.carry_out(id, std::move(out));
  }
  x.drains(draining);
  x.run(std::chrono::seconds{2});
  BOOST_TEST((x.leader() && x.leader() != draining));
}

// The map may want none of those that have the rows: its changes come first.
BOOST_AUTO_TEST_CASE(a_copy_is_asked_of_all_who_may_have_it) {
  memory_store disk;
  effect torn; // A copy was on its way when the node crashed.
  torn.put(keys::replacing(shard), record::encode(record::counter{1}));
  (void)disk.write({&torn, 1}, store::space::free);
  replica_options options;
  options.id = shard;
  options.group.self = {1};
  options.writer = {1};
  replica core{options, disk};
  cluster_map map;
  map.epoch = 12;
  for (uint16_t id : {1, 2, 4, 5})
    map.nodes.push_back({{id}, {"host", id}, {}, 1, false});
  map.removed = {{3}};
  map.groups[shard.value] = {{1}, {4}, {5}};
  core.assign(map);
  raft::moment now{1000};
  std::vector<uint16_t> asked;
  for (auto i = 0; i < 2000 && asked.size() < 5; ++i) {
    now += step;
    replica_actions out;
    core.tick(now, out);
    for (auto& x : out.appends) {
      (void)disk.write({&x.what, 1}, store::space::free);
      replica_actions then;
      core.step({x.number, ec::none}, now, then);
      std::move(then.messages.begin(), then.messages.end(), std::back_inserter(out.messages));
    }
    for (auto& [to, message] : out.messages)
      if (asked.empty() || asked.back() != to.value)
        asked.push_back(static_cast<uint16_t>(to.value));
  }
  BOOST_TEST(asked == (std::vector<uint16_t>{4, 5, 2, 3, 4}), boost::test_tools::per_element());
}

BOOST_AUTO_TEST_CASE(a_copy_of_nothing_ends_too) {
  memory_store disk;
  effect torn; // A copy was on its way when the node crashed.
  torn.put(keys::replacing(shard), record::encode(record::counter{1}));
  (void)disk.write({&torn, 1}, store::space::free);
  cluster_map map = found({{{1}, {"a", 1}, {}}, {{2}, {"b", 1}, {}}, {{3}, {"c", 1}, {}}}, 3);
  replica_options options;
  options.id = shard;
  options.group.self = {1};
  options.writer = {1};
  replica core{options, disk};
  core.assign(map);
  raft::moment now{1000};
  replica_actions out;
  core.tick(now, out);
  BOOST_REQUIRE(out.messages.size() == 1u);
  auto& [source, message] = out.messages.front();
  auto asked = decode_copy_request(message.bytes.bytes());
  BOOST_REQUIRE(asked.has_value());
  replica_actions then;
  core.step({out.appends.back().number, ec::none}, now, then);
  effect no_rows;
  copy_page nothing{asked->token, encode_effects({&no_rows, 1}), 0, true, false};
  core.hear(source, {shard, encode(nothing), node_message_kind::copy_page}, now, then);
  (void)disk.write({&then.appends.back().what, 1}, store::space::free);
  core.step({then.appends.back().number, ec::none}, now, then);
  BOOST_REQUIRE_EQUAL(then.copies.size(), 1u);
  BOOST_TEST((then.copies.front().what == copy_news::kind::done));
}

BOOST_FIXTURE_TEST_CASE(the_rows_of_a_restarted_replica_are_current_only_with_all_it_missed,
                        three) {
  node_id late{leader() == node_id{2} ? 3u : 2u};
  BOOST_TEST(hosts[late].core->has_current_rows());
  hosts[late].dead = true;
  write();
  write();
  start(late);
  hosts[late].dead = false;
  auto followed_with_old_rows = false;
  after_each_step = [&] {
    auto& core = *hosts[late].core;
    auto is_old = rows_at(late) < rows;
    followed_with_old_rows |= is_old && core.holds_rows() && core.role().leader;
    BOOST_REQUIRE(!(is_old && core.has_current_rows()));
  };
  run(std::chrono::seconds{5});
  BOOST_TEST(followed_with_old_rows);
  BOOST_TEST(hosts[late].core->has_current_rows());
}

BOOST_FIXTURE_TEST_CASE(a_leader_settles_only_with_what_it_has_proposed_and_followers_keep_that,
                        three) {
  for (auto& [id, host] : hosts)
    host.backlog->keep(true);
  auto& leading = hosts[leader()];
  auto before = leading.backlog->last(shard);
  leading.backlog->raise_beat(5);
  append x{shard, leading.role.term, {9}, 1, {}};
  x.what.put(row(1000), frame{"a message"});
  replica_actions out;
  leading.core->add(std::move(x), out);
  leading.core->flush(now, out);
  leading.core->settle(1, now, out);
  replica_actions slow_disk;
  slow_disk.appends.swap(out.appends);
  carry_out(leader(), std::move(out));
  run(2 * step);
  BOOST_TEST(!leading.loads.contains(1));
  carry_out(leader(), std::move(slow_disk));
  run(5 * step);
  BOOST_TEST(leading.loads[1]);
  for (auto& [id, host] : hosts)
    BOOST_TEST(beat_of(host.backlog->next(shard, before).value().entry) == 5u);
}

BOOST_FIXTURE_TEST_CASE(the_journal_learns_when_the_oldest_append_of_an_entry_was_sent, three) {
  auto& leading = hosts[leader()];
  replica_actions out;
  for (uint64_t number : {1, 2}) {
    append x{shard, leading.role.term, {9}, number, {}};
    x.what.put(row(1000 + number), frame{"a message"});
    x.sent_at = std::chrono::microseconds{100 * number};
    leading.core->add(std::move(x), out);
  }
  leading.core->flush(now, out);
  BOOST_REQUIRE(out.appends.size() == 1u);
  BOOST_TEST(out.appends.front().sent_at.count() == 100);
}

BOOST_FIXTURE_TEST_CASE(the_preferred_zone_gets_the_group_while_another_zone_is_down, zones) {
  set_up(third, false);
  run(std::chrono::seconds{16});
  BOOST_TEST(leader().value == preferred.value);
}

BOOST_FIXTURE_TEST_CASE(a_preferred_zone_that_comes_and_goes_or_is_unfit_does_not_lead, zones) {
  led.clear();
  for (auto i = 0; i < 10; ++i) {
    set_up(preferred, i % 2 == 1);
    run(std::chrono::seconds{4});
  }
  is_unfit(preferred);
  run(std::chrono::seconds{16});
  BOOST_TEST(led[preferred] == 0u);
  is_unfit(preferred, false);
  run(std::chrono::seconds{1});
  BOOST_TEST(leader().value == preferred.value);
}

BOOST_FIXTURE_TEST_CASE(far_followers_wait_longer_for_a_silent_leader_but_not_for_ever, three) {
  for (auto& [id, host] : hosts)
    host.core->set_round_trip(std::chrono::seconds{3});
  run(step);
  hosts[leader()].dead = true;
  run(std::chrono::milliseconds{1900});
  BOOST_TEST(!leader());
  run(std::chrono::milliseconds{2500});
  BOOST_TEST(!!leader());
}

BOOST_FIXTURE_TEST_CASE(a_hold_lasts_ten_round_trips, holding) {
  hosts[holder].core->set_round_trip(std::chrono::milliseconds{150});
  BOOST_TEST(ask(&replica::hold, holder, 2));
  run(std::chrono::milliseconds{1400});
  BOOST_TEST(ask(&replica::release, holder, 2));
}

BOOST_FIXTURE_TEST_CASE(only_a_leader_serves_an_unconfirmed_load_and_it_asks_nobody, three) {
  for (auto& [id, host] : hosts) {
    replica_actions out;
    host.core->add(1, true);
    host.core->flush(now, out);
    BOOST_TEST((id == leader() ? out.readable : out.refused).size() == 1u);
    BOOST_TEST(out.messages.empty());
  }
}

BOOST_AUTO_TEST_SUITE_END()
