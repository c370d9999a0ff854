#pragma once

#include "actors/core/mail/mail.hpp"

#include <optional>
#include <string>
#include <vector>

namespace parley::core {

/// One page of the files that a user has, in the order of their hashes. It comes from
/// keys::file_index(). Until a shard's index is complete, the file rows of all its users are read.
struct file_page {
  /// Returns the read for the files behind the key `after`, which is empty at first. That read only
  /// finds out which rows to page through.
  static std::vector<query> queries(user_id user, std::string_view after);

  file_page(user_id user, std::string_view after, const std::vector<std::vector<row>>& found);

  std::vector<file_ref> files;
  std::optional<key> next; ///< The `after` of the next page, if there may be one.
};

} // namespace parley::core
