#pragma once

#include "schema/wire.hpp"

#include <cstdint>
#include <string_view>
#include <vector>

namespace parley::core {

/// A listed word or phrase in a text, by its bytes.
struct word_match {
  size_t from = 0;
  size_t to = 0;
  wire::word_action action = wire::word_action::refuse;
};

/// Returns the entries of a word list, without empty lines and without blanks around them.
std::vector<std::string_view> entries_of(std::string_view lines);

/// Returns true for an entry such as `!Peter`, within which its list matches nothing.
inline bool is_exemption(std::string_view entry) noexcept {
  return entry.starts_with('!');
}

/// Finds the entries of word lists in texts, in a time that does not depend on their number.
///
/// Entries and texts are cut into words in the same way (folded_letters.hpp). In a script without
/// spaces each letter is a word, so there an entry is a phrase. Only hashes of words are kept.
/// An entry with accents also needs the same accents, and an exemption the same letters.
class word_filter {
public:
  void add(std::string_view lines, wire::word_action action);

  /// Adds the matches in a text of valid UTF-8 to `out`.
  void find(std::string_view text, std::vector<word_match>& out) const;

  bool empty() const noexcept {
    return used_ == 0;
  }

  /// Returns false if the entry has no letter or symbol, and so could never match.
  static bool can_match(std::string_view entry);

  /// Returns true for an entry such as `c++`, which would match each `c`, but not for `s.o.b.`. It
  /// must not be empty.
  static bool has_punctuation_at_an_end(std::string_view entry);

private:
  struct phrase {
    uint64_t hash = 0;
    size_t from = 0;
  };

  void mark(uint64_t hash, uint8_t marks);
  size_t slot_of(uint64_t hash) const noexcept;
  uint8_t marks_of(uint64_t hash) const noexcept;
  bool take(phrase x, size_t to, std::string_view text, std::vector<word_match>& out,
            std::vector<word_match>& exempted) const;

  /// Open addressing. The low bits of a slot are its marks, and the others are those of a hash.
  std::vector<uint64_t> slots_ = std::vector<uint64_t>(16);
  unsigned shift_ = 60;
  size_t used_ = 0;
};

} // namespace parley::core
