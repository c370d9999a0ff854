#pragma once

#include "actors/core/cluster/read_view.hpp"
#include "actors/core/mail/mail.hpp"
#include "schema/peer/node_read.hpp"

#include <functional>
#include <map>
#include <utility>
#include <vector>

namespace parley::core {

struct node_reader_actions {
  std::vector<std::pair<group_id, load>> loads; ///< As in fetcher_actions.
  std::vector<std::pair<node_id, node_rows>> replies;
};

/// Answers a fetcher's request for the rows of several shards. It reads those that this node leads,
/// and asks no majority: the reply has the node's term in every group, and the fetcher counts.
///
/// One load reads all idle shards. A shard whose rows are on their way to the store is read through
/// its replica, which waits for them.
class node_reader {
public:
  explicit node_reader(std::function<read_view(group_id)> view_of);

  /// Returns true if the rows with this token are for add().
  static bool has_asked(uint64_t token) noexcept {
    return token >= first_token;
  }

  void begin(node_id from, const read_request& x, node_reader_actions& out);
  void add(rows&& x, node_reader_actions& out);

private:
  static constexpr uint64_t first_token = uint64_t{1} << 63;

  struct request {
    node_id from;
    node_rows reply;
    size_t missing = 0; ///< Parts.
    size_t bytes = 0;
  };

  struct part {
    uint64_t request = 0;
    std::vector<size_t> places; ///< Of its queries in the request.
  };

  void read(uint64_t id, const read_request& x, std::vector<size_t> places, bool waits,
            node_reader_actions& out);
  void reply_if_done(uint64_t id, node_reader_actions& out);

  std::function<read_view(group_id)> view_of_;
  std::map<uint64_t, request> requests_;
  std::map<uint64_t, part> parts_; ///< By token.
  uint64_t tokens_ = first_token;
};

/// Returns the indices of the queries about each group.
std::map<group_id, std::vector<size_t>> places_by_group(const std::vector<query>& queries);

} // namespace parley::core
