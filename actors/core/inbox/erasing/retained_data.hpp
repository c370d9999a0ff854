#pragma once

#include "schema/peer/shard_read.hpp"

#include <map>
#include <string_view>
#include <vector>

namespace parley::core {

/// Searches the rows that an erasure leaves on purpose: cases with their evidence, and events that
/// wait for a webhook or feed. They are not ordered by user, so one search reads those of all
/// shards, a page at a time, for many users at once.
class retained_data {
public:
  retained_data();

  /// Call it before the first read.
  void look_for(user_id user);

  /// Returns the next read, which is empty at the end.
  std::vector<query> queries() const;
  void take(const std::vector<std::vector<row>>& results);

  /// Returns the bits of record::erasure::retained.
  uint8_t of(user_id user) const;

private:
  struct source {
    key_range rest;
    void (retained_data::*search)(const row&);
  };

  void search_case(const row& x);
  void search_evidence(const row& x);
  void search_event(const row& x);
  void note(std::string_view name, uint8_t place);

  std::vector<source> sources_;
  std::map<user_id, uint8_t> found_;
};

} // namespace parley::core
