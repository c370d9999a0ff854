#include "actors/core/cluster/fetcher.hpp"

#include "schema/limits/cluster.hpp"

#include <boost/test/unit_test.hpp>

#include <map>
#include <set>

BOOST_AUTO_TEST_SUITE(node_reader_test)

using namespace parley;
using namespace parley::core;
using namespace std::chrono_literals;

namespace {

constexpr uint8_t shards_read = 12;
constexpr uint64_t first_term = 5;

key key_in(uint8_t shard) {
  return keys::conversation({uint64_t{shard} << 58, 1});
}

/// The fetchers of five nodes. Nodes 1 to 3 are the voters of all groups, and take turns in leading
/// them. Node 4 loads a row of each group. A row names the node that has read it.
struct fixture {
  struct node {
    std::map<group_id, read_view> views;
    std::optional<fetcher> reads;
    bool is_silent = false;
    bool is_released = false; ///< It knows no `node_read_request`.
  };

  std::map<uint64_t, node> nodes;
  std::map<group_id, node_id> leaders; ///< As node 4 knows them.
  std::map<uint64_t, size_t> node_requests;
  std::set<uint8_t> asked_alone; ///< These requests get no answer.
  std::set<uint8_t> read_by_replica;
  std::optional<rows> result;
  size_t row_bytes = 8;
  fetcher::time now = 1h;

  fixture() {
    for (uint64_t id = 1; id <= 5; ++id) {
      auto view_of = [this, id](group_id x) { return nodes[id].views[x]; };
      auto peers = [this, id] {
        std::vector<node_id> all;
        for (auto& [other, x] : nodes)
          if (other != id && !x.is_released)
            all.push_back({other});
        return all;
      };
      auto place_of = [this, id](group_id x) {
        return row_place{id <= 3, leaders[x].value == id, leaders[x]};
      };
      nodes[id].reads.emplace(place_of, node_access{{id}, view_of, peers});
    }
    for (uint8_t i = 0; i < shards_read; ++i) {
      leaders[{i}] = {1u + i % 3u};
      for (uint64_t id = 1; id <= 3; ++id)
        nodes[id].views[{i}] = {first_term, leaders[{i}].value == id, true, {{{1}}, {{2}}, {{3}}}};
    }
  }

  void load_all(bool latest = true, uint64_t at = 4) {
    load what{map_group, 77, {}, latest};
    for (uint8_t i = 0; i < shards_read; ++i)
      what.queries.push_back(query::of_row(key_in(i)));
    fetcher_actions out;
    nodes[at].reads->begin(1, what, now, out);
    carry(at, std::move(out));
  }

  void carry(uint64_t at, fetcher_actions&& what) {
    for (auto& [group, x] : what.loads) {
      if (x.latest)
        (x.unconfirmed ? read_by_replica : asked_alone).insert(group.value);
      if (x.latest && !x.unconfirmed)
        continue;
      rows found{x.token, ec::none, {}};
      for (auto& query : x.queries)
        found.results.push_back(
          {{query.range.from, frame{std::string(row_bytes, static_cast<char>('0' + at))}}});
      fetcher_actions out;
      nodes[at].reads->add(std::move(found), out);
      carry(at, std::move(out));
    }
    for (auto& [to, message] : what.messages)
      deliver(at, to.value, message);
    for (auto& [ticket, found] : what.answers)
      result = std::move(found);
  }

  void deliver(uint64_t from, uint64_t to, const node_message& x) {
    if (x.kind == node_message_kind::read_request)
      return void(asked_alone.insert(x.group.value));
    node_requests[to] += x.kind == node_message_kind::node_read_request;
    fetcher_actions out;
    if (!nodes[to].is_silent)
      nodes[to].reads->receive({from}, x, out);
    carry(to, std::move(out));
  }

  void pass(fetcher::time time) {
    fetcher_actions out;
    nodes[4].reads->tick(now += time, out);
    carry(4, std::move(out));
  }

  void check_rows_of_leaders() {
    BOOST_TEST(asked_alone.empty());
    BOOST_REQUIRE(result);
    auto found = result.value_or(rows{});
    for (uint8_t i = 0; i < shards_read; ++i) {
      auto& x = found.results.at(i).at(0);
      BOOST_TEST((x.key == key_in(i)));
      BOOST_TEST(x.value.bytes().front() == '1' + i % 3);
    }
  }
};

using shards = std::set<uint8_t>;

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, fixture)

BOOST_AUTO_TEST_CASE(the_latest_rows_of_many_shards_take_one_request_to_each_node) {
  load_all();
  check_rows_of_leaders();
  for (auto id : {1u, 2u, 3u, 5u})
    BOOST_TEST(node_requests[id] == 1u);
}

BOOST_AUTO_TEST_CASE(a_node_reads_what_it_leads_and_counts_as_a_voter) {
  load_all(true, 1);
  check_rows_of_leaders();
  BOOST_TEST(node_requests[1] == 0u);
}

BOOST_AUTO_TEST_CASE(the_rows_of_a_leader_that_has_a_successor_are_not_taken) {
  for (auto id : {2u, 3u})
    ++nodes[id].views[{0}].term;
  nodes[5].views[{0}].term = first_term; // It is no voter.
  load_all();
  BOOST_TEST(!result);
  BOOST_TEST(asked_alone == shards{0});
}

BOOST_AUTO_TEST_CASE(half_of_the_voters_confirm_no_leader) {
  nodes[1].views[{0}].servers.push_back({{5}});
  ++nodes[3].views[{0}].term;
  load_all();
  BOOST_TEST(asked_alone == shards{0});
}

BOOST_AUTO_TEST_CASE(a_node_that_no_longer_leads_gives_no_rows) {
  nodes[1].views[{3}].leads = false;
  load_all();
  BOOST_TEST(!result);
  BOOST_TEST(asked_alone == shards{3});
}

BOOST_AUTO_TEST_CASE(rows_that_are_on_their_way_to_the_store_are_read_through_the_replica) {
  nodes[2].views[{4}].is_written = false;
  load_all();
  check_rows_of_leaders();
  BOOST_TEST(read_by_replica == shards{4});
}

BOOST_AUTO_TEST_CASE(a_silent_node_delays_only_the_shards_that_it_leads) {
  nodes[3].is_silent = true;
  load_all();
  pass(limits::node_read_within);
  BOOST_TEST(asked_alone == (shards{2, 5, 8, 11}));
}

BOOST_AUTO_TEST_CASE(a_node_of_an_earlier_release_is_asked_for_each_shard) {
  nodes[3].is_released = true;
  load_all();
  BOOST_TEST(node_requests[3] == 0u);
  BOOST_TEST(asked_alone == (shards{2, 5, 8, 11}));
}

BOOST_AUTO_TEST_CASE(rows_that_may_be_a_moment_old_need_no_majority) {
  load_all(false);
  check_rows_of_leaders();
  BOOST_TEST(node_requests[5] == 0u);
}

BOOST_AUTO_TEST_CASE(rows_that_are_too_large_for_one_reply_are_asked_for_by_shard) {
  row_bytes = limits::node_read_bytes / 2;
  load_all();
  BOOST_TEST(asked_alone.size() == shards_read);
}

BOOST_AUTO_TEST_CASE(a_shared_view_has_the_servers_of_the_last_change_and_of_the_last_term) {
  raft::configuration three{{{1}}, {{2}}, {{3}}};
  raft::configuration two{{{1}}, {{2}}};
  shared_read_view view;
  view.set(1, &three, true);
  view.set(1, nullptr, true);
  BOOST_TEST(!view.get().leads);
  view.set(1, &two, false);
  BOOST_TEST((view.get().leads && !view.get().is_written && view.get().servers == two));
  view.set(2, &three, true);
  BOOST_TEST((view.get().term == 2 && view.get().is_written && view.get().servers == three));
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
