#pragma once

#include "schema/wire.hpp"

#include <optional>
#include <string>
#include <vector>

namespace parley::core {

/// A place among conversations that are sorted by their activity, newest first.
struct activity_place {
  time_us active = INT64_MAX;
  conversation_id id{};

  friend bool operator<(const activity_place& x, const activity_place& y) noexcept {
    return x.active != y.active ? x.active > y.active : x.id < y.id;
  }
};

/// The `page` of a request that spans conversations. The pages make one pass over them. If shards
/// are absent when it begins, a further pass follows for those.
struct wide_cursor {
  /// The conversations behind this place were not looked at. Its time is 0 if there are none.
  activity_place after{};

  /// The conversations before it that have more to give, each before its seq, or from its head on.
  std::vector<wire::cursor> open{};

  shard_mask shards = UINT64_MAX; ///< Those of this pass.
  shard_mask postponed = 0;       ///< Those of the next pass.

  bool begins_pass() const noexcept {
    return after.active == INT64_MAX;
  }

  /// Empty bytes stand for the first page. Returns nothing for bytes that are no cursor.
  static std::optional<wide_cursor> from(std::string_view bytes);

  std::string bytes() const;

  /// Returns the `next` of an answer, which is empty at the end.
  std::string next() const {
    if (after.active != 0 || !open.empty())
      return bytes();
    return postponed == 0 ? "" : wide_cursor{.shards = postponed}.bytes();
  }
};

} // namespace parley::core
