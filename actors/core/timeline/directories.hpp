#pragma once

#include "schema/keys.hpp"
#include "schema/record.hpp"
#include "schema/rows/effect.hpp"

#include <string_view>
#include <vector>

namespace parley::core {

// A directory lists users by their display names, and rooms by their titles. Each of the first
// words has a row, which is written and erased together with the name.

/// The directory in which users may list themselves, if the operator allows it.
inline constexpr std::string_view public_directory = "public";

/// Returns the text under which a user or room is listed, or an empty one.
std::string_view listed_text(const record::account& x);
std::string_view listed_text(const record::conversation& x);

/// The rows under which one user or room stands in a directory.
class directory_rows {
public:
  /// Notes the rows that the disk has for what was just read.
  template <class Id, class Row>
  void load(Id id, const Row& x) {
    effect ignored;
    follow(id, x, ignored);
  }

  /// Adds to `change` what must be written and erased with the row `x`.
  template <class Id, class Row>
  void follow(Id id, const Row& x, effect& change) {
    if (x.directory.empty() && keys_.empty())
      return;
    std::vector<key> wanted;
    for (auto& word : first_words(x.directory.empty() ? "" : listed_text(x)))
      wanted.push_back(keys::directory_entry(x.directory, word, id));
    replace(std::move(wanted), change);
  }

private:
  static std::vector<std::string> first_words(std::string_view text);
  void replace(std::vector<key> wanted, effect& change);

  std::vector<key> keys_;
};

} // namespace parley::core
