#pragma once

#include "actors/core/cluster/node_reader.hpp"
#include "actors/core/mail/mail.hpp"
#include "schema/peer/peer_frame.hpp"

#include <chrono>
#include <functional>
#include <map>
#include <utility>
#include <vector>

namespace parley::core {

/// Where the rows of one group can be read.
struct row_place {
  bool here = false;  ///< If not quite the latest.
  bool leads = false; ///< They are the latest.
  node_id leader;     ///< 0: nobody is known.
};

/// What a fetcher needs to ask each node once.
struct node_access {
  node_id self;
  std::function<read_view(group_id)> view_of{};

  /// The other nodes that can be reached and that answer a `node_read_request`.
  std::function<std::vector<node_id>()> peers = [] { return std::vector<node_id>{}; };
};

/// Who waits for a fetch; the host knows.
using fetch_ticket = uint64_t;

/// What follows from steps. The host carries it out.
struct fetcher_actions {
  std::vector<std::pair<group_id, load>> loads; ///< For the replica if `latest`, else for history.
  std::vector<std::pair<node_id, node_message>> messages;
  std::vector<std::pair<fetch_ticket, rows>> answers;
};

/// Loads what is not all on this node: splits a load by group, asks history for
/// what is here and the leaders for the rest, and puts the parts together. Whom
/// it asks may not lead any more, or not yet: then it asks again. What does not
/// come within limits::fetch_within is answered with `retry`, or left out of a `partial` load.
/// Such a load does not wait for a shard that has had no leader for that long.
///
/// A load of several groups first asks each node once (node_reader.hpp). A leader's rows are the
/// latest if a majority of the group's voters reports the leader's term. They report it after the
/// load began, so no successor had been elected by then. Groups for which that fails are asked one
/// by one, and their leaders ask the majority.
class fetcher {
public:
  using time = std::chrono::microseconds;

  explicit fetcher(std::function<row_place(group_id)> place_of, node_access nodes = {});

  void begin(fetch_ticket ticket, const load& x, time now, fetcher_actions& out);

  /// A part, of history or of another node.
  void add(rows&& x, fetcher_actions& out);

  /// A `read_reply`, a `node_read_request` or a `node_read_reply`.
  void receive(node_id from, const node_message& x, fetcher_actions& out);

  /// Every limits::fetch_again_after.
  void tick(time now, fetcher_actions& out);

private:
  enum class progress : uint8_t {
    unasked,
    asked_with_others, ///< In the request to its leader's node.
    unconfirmed,       ///< Its rows are in the result, but too few voters have reported its term.
    asked,
    done,
  };

  /// Those queries of a fetch that are about one group.
  struct part {
    group_id group;
    std::vector<size_t> places{}; ///< Of its queries in the fetch.
    progress state = progress::unasked;

    // While it is asked with others, or unconfirmed.
    node_id leader{};
    size_t offset = 0; ///< Of its queries in the request to that node.
    raft::configuration servers{};
  };

  struct fetch {
    fetch_ticket ticket = 0;
    uint64_t token = 0; ///< The tokens of its parts follow this one.
    load what;
    rows result;
    std::vector<part> parts{};
    time began{};
    size_t nodes_asked = 0;
    std::map<node_id, std::vector<uint64_t>> terms{}; ///< Of the nodes that have replied.
  };

  fetch* find(uint64_t token);
  void ask(fetch& whole, part& x, fetcher_actions& out);
  void ask_nodes(fetch& x, node_reader_actions& own, fetcher_actions& out);
  void add(node_id from, node_rows&& x, fetcher_actions& out);
  static void take_rows(fetch& whole, part& x, node_rows& from);
  static bool is_confirmed(const fetch& whole, const part& x);
  void stop_asking_nodes(fetch& x, fetcher_actions& out);
  void carry_out(node_reader_actions&& own, fetcher_actions& out);
  bool is_down(group_id group, time now);
  void leave_out(fetch& whole, part& x);
  void end_if_done(fetch& x, fetcher_actions& out);
  void end(fetch& x, ec code, fetcher_actions& out);

  std::function<row_place(group_id)> place_of_;
  node_access nodes_;
  node_reader reader_;
  std::map<uint64_t, fetch> fetches_; ///< By token.
  std::map<group_id, time> leaderless_since_;
  uint64_t tokens_ = 0;
};

} // namespace parley::core
