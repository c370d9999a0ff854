#pragma once

#include "schema/admin.hpp"
#include "schema/peer/shard_read.hpp"

#include <optional>
#include <utility>
#include <vector>

namespace parley::core {

/// Makes one page of the users, rooms or API keys of a cluster, in the order of their ids. Names
/// are stored by their hashes, so a search reads all rows; a page ends after limits::listed_rows.
class listed_rows {
public:
  explicit listed_rows(admin::list_entries asked)
      : asked_(std::move(asked)), shard_(shard_of(asked_.after).value), after_(asked_.after) {
    // nop
  }

  /// Returns the rows to read next, or nothing if the page is complete.
  std::optional<query> next_query() const;

  /// Takes the result of that query.
  void add(const std::vector<row>& found);

  /// Returns the list, and the fact `next` if more may follow.
  facts page() const;

private:
  bool is_full() const noexcept;
  bool matches(std::string_view text) const;
  void add_account(user_id id, std::string_view row);
  void add_room(conversation_id id, std::string_view row);

  admin::list_entries asked_;
  size_t shard_;
  user_id after_; ///< Also stands for the id of a room.
  size_t read_ = 0;
  facts items_;
};

} // namespace parley::core
