#pragma once

#include "persistence/raft/group.hpp"

#include "persistence/memory_store.hpp"
#include "persistence/raft/rows.hpp"
#include "schema/rows/effect_codec.hpp"

#include <boost/test/unit_test.hpp>

#include <algorithm>

namespace parley::testing {

using namespace parley::raft;
using namespace std::chrono_literals;

constexpr shard_id shard{7};
const node_id me{1};
const node_id she{2};
const node_id he{3};

inline group_options options_of(std::initializer_list<node_id> founders) {
  group_options x;
  x.self = me;
  for (auto id : founders)
    x.founders.push_back({id});
  x.seed = 1;
  return x;
}

inline frame entry(std::string_view text = "01234567") {
  effect x;
  x.put(keys::starts(), frame{text});
  return encode_effects({&x, 1});
}

/// One replica, with everything that came out of it, and a disk that a test
/// lets go on.
struct replica {
  explicit replica(group_options x = options_of({me, she, he}), persisted found = {})
      : options(std::move(x)), group(options, disk, shard, std::move(found), now) {
    carry();
  }

  void carry() {
    auto x = group.take();
    auto append = [](auto& to, auto& from) {
      to.insert(to.end(), std::make_move_iterator(from.begin()),
                std::make_move_iterator(from.end()));
    };
    append(seen.committed, x.committed);
    append(seen.writes, x.writes);
    append(seen.letters, x.letters);
    append(seen.proposals, x.proposals);
    append(seen.reads, x.reads);
    append(seen.changes, x.changes);
    if (x.install)
      seen.install = x.install;
    if (x.role)
      seen.role = x.role;
    if (!x.fatal.empty())
      seen.fatal = x.fatal;
    seen.reload = seen.reload || x.reload;
  }

  void hear(node_id from, term_t term, message_body body) {
    group.receive(encode(message{from, options.self, term, std::move(body)}), now);
    carry();
  }

  void tick(int times = 1) {
    for (; times != 0; --times) {
      now += options.heartbeat;
      group.tick(now);
      carry();
    }
  }

  /// The disk has all writes so far, and all rows.
  void sync() {
    if (seen.writes.empty())
      return;
    for (; writes_on_disk < seen.writes.size(); ++writes_on_disk)
      BOOST_REQUIRE(disk.write(std::vector{rows_of(shard, seen.writes[writes_on_disk])}).ok());
    group.written(seen.writes.back().number, now);
    if (rows_are_flushed)
      group.flushed(group.waits_for_flush(), now);
    carry();
  }

  std::vector<message> letters() {
    std::vector<message> result;
    for (auto& x : seen.letters)
      result.push_back(*decode_message(x.bytes.bytes()));
    return result;
  }

  template <class Body>
  std::vector<message> said() {
    auto result = letters();
    std::erase_if(result, [](auto& x) { return !std::holds_alternative<Body>(x.body); });
    return result;
  }

  void forget() {
    seen.letters.clear();
  }

  /// Makes it leader of a term of its own, with all votes and a durable disk,
  /// but with nothing committed.
  void elect() {
    sync();
    while (said<request_vote>().empty())
      tick();
    hear(she, group.term(), request_vote_result{true, true});
    sync();
    hear(she, group.term(), request_vote_result{true, false});
    sync();
  }

  void acknowledge(node_id who) {
    hear(who, group.term(), append_entries_result{0, group.last_index()});
  }

  /// And one that serves.
  void lead() {
    elect();
    acknowledge(she);
    forget();
  }

  /// So many entries, one after the other, as the only voter.
  void propose(uint64_t count) {
    sync();
    sync();
    for (uint64_t i = 0; i < count; ++i) {
      (void)group.propose(entry(), i, now);
      carry();
      sync();
    }
  }

  bool rows_are_flushed = true;
  moment now = 1s;
  group_options options;
  output seen;
  memory_store disk;
  size_t writes_on_disk = 0;
  raft::group group;
};

/// The last configuration entry of a fresh group.
inline frame first_entry() {
  replica x;
  for (auto& y : x.seen.writes)
    if (auto log = std::get_if<append_log>(&y.what))
      return log->entries[0];
  return {};
}

/// A log that was cut at 4: entries 3 to 6, all of term 1.
inline persisted cut_log(const frame& command) {
  persisted x;
  x.state = {1, {}};
  x.snapshot = snapshot_mark{4, 1, {{me}, {she}, {he}}, 1};
  x.first = 3;
  x.applied = 4;
  auto row = encode(log_entry{1, entry_kind::command, command.bytes()});
  x.entries.assign(2, {*decode_entry(row.bytes()), row});
  return x;
}

inline append_entries entries_after(index_t prev, term_t prev_term, size_t count, term_t term,
                                    std::string_view data, index_t commit) {
  append_entries x{prev, prev_term, commit, {}};
  for (; count != 0; --count)
    x.entries.push_back({term, entry_kind::command, data});
  return x;
}

template <class What>
inline std::vector<What> written(const replica& x) {
  std::vector<What> result;
  for (auto& y : x.seen.writes)
    if (auto what = std::get_if<What>(&y.what))
      result.push_back(*what);
  return result;
}

} // namespace parley::testing
