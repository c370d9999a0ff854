#pragma once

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

/// Who waits for a fetch; the host knows.
using fetch_ticket = uint64_t;

/// What follows from steps. The host carries it out.
struct fetcher_actions {
  std::vector<std::pair<group_id, load>> loads; ///< For history here.
  std::vector<std::pair<node_id, node_message>> messages;
  std::vector<std::pair<fetch_ticket, rows>> answers;
};

/// Loads what is not all on this node: splits a load by group, asks history for
/// what is here and the leaders for the rest, and puts the parts together. Whom
/// it asks may not lead any more, or not yet: then it asks again. What does not
/// come within limits::fetch_within is answered with `retry`, or left out of a `partial` load.
/// Such a load does not wait for a shard that has had no leader for that long.
class fetcher {
public:
  using time = std::chrono::microseconds;

  explicit fetcher(std::function<row_place(group_id)> place_of);

  void begin(fetch_ticket ticket, const load& x, time now, fetcher_actions& out);

  /// A part, of history or of another node.
  void add(rows&& x, fetcher_actions& out);

  /// Every limits::fetch_again_after.
  void tick(time now, fetcher_actions& out);

private:
  enum class progress : uint8_t { unasked, asked, done };

  /// Those queries of a fetch that are about one group.
  struct part {
    group_id group;
    std::vector<size_t> places{}; ///< Of its queries in the fetch.
    progress state = progress::unasked;
  };

  struct fetch {
    fetch_ticket ticket = 0;
    uint64_t token = 0; ///< The tokens of its parts follow this one.
    load what;
    rows result;
    std::vector<part> parts{};
    time until{};
  };

  fetch* find(uint64_t token);
  void ask(fetch& whole, part& x, fetcher_actions& out);
  bool is_down(group_id group, time now);
  void leave_out(fetch& whole, part& x);
  void end_if_done(fetch& x, fetcher_actions& out);
  void end(fetch& x, ec code, fetcher_actions& out);

  std::function<row_place(group_id)> place_of_;
  std::map<uint64_t, fetch> fetches_; ///< By token.
  std::map<group_id, time> leaderless_since_;
  uint64_t tokens_ = 0;
};

} // namespace parley::core
