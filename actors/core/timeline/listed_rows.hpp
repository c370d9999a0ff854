#pragma once

#include "actors/core/timeline/catalog_page.hpp"
#include "actors/core/timeline/spread_page.hpp"
#include "schema/admin.hpp"
#include "schema/peer/shard_read.hpp"

#include <optional>
#include <utility>
#include <vector>

namespace parley::core {

/// Makes one page of the users, rooms, API keys or tenants of a cluster, in the order of their ids.
/// Names are stored by their hashes, so a search reads all users or rooms, or all of a tenant.
/// A page ends after limits::listed_rows.
class listed_rows {
public:
  explicit listed_rows(admin::list_entries asked)
      : asked_(std::move(asked)), shard_(shard_of(asked_.after).value), after_(asked_.after) {
    // nop
  }

  /// Returns the rows to read next, or nothing if the page is complete.
  std::vector<query> next_queries();

  /// Takes the results of those queries.
  void add(const std::vector<std::vector<row>>& found);

  /// Returns the list, and the fact `next` if more may follow.
  facts page() const;

private:
  bool is_full() const noexcept;
  bool add_rows(const std::vector<row>& found);
  void add_cataloged(const std::vector<std::vector<row>>& found);
  void add_indexed(const std::vector<std::vector<row>>& found);
  bool matches(std::string_view text) const;
  bool is_asked_for(std::string_view mark, std::string_view id) const;
  void add_account(user_id id, std::string_view row);
  void add_room(conversation_id id, std::string_view row);
  void add_tenant(std::string_view row);
  void add_item(fact x, const std::string& tenant);

  admin::list_entries asked_;
  size_t shard_;  ///< It is shard_count once all is read.
  user_id after_; ///< Also stands for the id of a room or a tenant.
  size_t read_ = 0;
  std::optional<spread_page> entries_; ///< The rows that these name are read next.
  std::optional<catalog_page> cataloged_;
  facts items_;
};

} // namespace parley::core
