#pragma once

#include "schema/admin.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

// The rows of an answer to list_workers: their kinds, their references and their order.

namespace parley::admin {

/// Three kinds of actors have had other names in releases, which options and the field `kind` keep.
/// Each function takes either name.
std::string_view source_name_of(std::string_view kind) noexcept;
std::string_view released_name_of(std::string_view kind) noexcept;

/// Names one actor of a cluster: KIND/NUMBER@NODE, or KIND@NODE if a node has only one of the kind.
struct actor_reference {
  std::string kind;
  std::optional<uint64_t> number;
  node_id node;

  static std::optional<actor_reference> parse(std::string_view text);

  std::string text() const;
};

/// Rooms, inboxes, sessions, and all other actors.
inline constexpr size_t actor_groups = 4;

size_t group_of_kind(std::string_view kind) noexcept;

/// Returns the text in a row's column, or an empty text.
std::string_view text_in_row(const fact& row, std::string_view column) noexcept;

/// Sorts the rows and keeps the first `asked.limit`. With `asked.by_group` the groups share the
/// limit evenly, and follow each other.
void keep_first_rows(facts& rows, const list_workers& asked);

} // namespace parley::admin
