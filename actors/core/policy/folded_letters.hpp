#pragma once

#include <cstdint>
#include <vector>

namespace parley::core {

/// One letter as word lists compare it: without case and accents, and a look-alike as the Latin
/// letter that it resembles.
struct folded_letter {
  enum class role : uint8_t {
    separates, ///< A space or a punctuation mark.
    spells,    ///< A letter or a digit of a script with spaces.
    stands,    ///< A letter of a script without spaces, or a symbol. It counts as a word.
    adds,      ///< A mark that belongs to the letter before it.
    accent,    ///< An accent or a stroke on the letter before it. Only some entries compare it.
  };

  role does = role::separates;
  char32_t letter = 0;
  char32_t written = 0; ///< `letter` before a look-alike was replaced.
};

/// Returns the letters that a code point stands for. Invisible ones have none. The result
/// holds until the thread's next call.
const std::vector<folded_letter>& folded_letters(char32_t x);

} // namespace parley::core
