#pragma once

#include "schema/error.hpp"
#include "schema/frame.hpp"
#include "schema/keys.hpp"
#include "schema/rows/effect.hpp"

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

// peer.capnp's ReadRequest and ReadReply as plain values: how a node reads rows
// of a shard that it has no replica of.

namespace parley {

/// Rows in `range`, in order, up to both maxima; or only the last one.
struct query {
  key_range range;
  size_t max_rows = SIZE_MAX;
  size_t max_bytes = SIZE_MAX;
  bool last = false;
  bool whole =
    false; ///< The row with the message `range.from`, as it is stored. Not for other nodes.

  /// The row at `at`, if there is one. The key is shorter than key::capacity.
  static query of_row(const key& at) noexcept {
    query result{{at, at}};
    result.range.to.byte(0);
    return result;
  }

  /// Whether no key but `range.from` is in the range. A store finds that without an iterator.
  bool is_of_row() const noexcept {
    auto from = range.from.bytes();
    auto to = range.to.bytes();
    return to.size() == from.size() + 1 && to.back() == 0 && to.starts_with(from);
  }
};

/// The range behind a page of it.
inline key_range behind(const std::vector<row>& page, key_range all) {
  all.from = page.back().key;
  all.from.byte(0);
  return all;
}

struct read_request {
  uint64_t token = 0;
  std::vector<query> queries; ///< All of one shard.
};

/// One vector of rows for each query. With a code nothing could be read.
struct rows {
  uint64_t token = 0;
  ec code = ec::none;
  std::vector<std::vector<row>> results;
  shard_mask absent = 0; ///< Of a `partial` load: the results of these shards are empty.
};

frame encode(const read_request& x);
frame encode(const rows& x);

std::optional<read_request> decode_read_request(std::string_view bytes);
std::optional<rows> decode_rows(std::string_view bytes);

} // namespace parley
