#pragma once

#include "actors/core/inbox/list/list_row.hpp"
#include "actors/core/inbox/list/list_store.hpp"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace parley::core {

enum class list_order : uint8_t { id, activity, pinned_first };

/// The position of a conversation. Each order uses the fields that it needs.
struct list_position {
  conversation_id id;
  time_us active = 0;
  bool pinned = false;
};

struct list_query {
  uint64_t tenant = 0; ///< See inbox_state::listed_tenant.
  list_order order = list_order::activity;
  std::optional<list_position> after{};
  size_t limit = 0;
  std::optional<bool> hidden{}; ///< Only those that are hidden, or only those that are not.
  bool unread = false;
  bool current = false;
  std::vector<std::string> tags{};
  std::string title{};
  bool with_totals = true;
  bool by_sort_time = false; ///< It takes the place of `active` in the order and in `after`.
};

struct list_selection {
  list_rows rows = std::make_shared<std::vector<list_row>>();
  bool more = false;

  // Over all pages.
  uint64_t total = 0;
  uint64_t unread = 0;
  uint64_t muted_unread = 0;
  uint64_t mentions = 0;
  uint64_t thread_mentions = 0;
  time_us counted_at = 0; ///< The time that decides which conversations are muted.

  /// Makes the totals count the rows of a page as it shows them. They may have changed while the
  /// page was read.
  void follow(const wire::conversations_page& page);
};

/// Selects a page by merging the active conversations, which must be counted, with the index. Only
/// the totals for a title or for several tags read more than the page.
void select_rows(inbox_state& state, list_store& store, list_query what,
                 std::function<void(const list_selection&)> then);

/// Reads the conversations that these rows of a view name, except those among the sorted `active`.
void read_resting(const inbox_state& state, list_store& store, std::vector<row> entries,
                  const std::vector<conversation_id>& active,
                  std::function<void(std::vector<list_row>)> then);

} // namespace parley::core
