#pragma once

#include <optional>
#include <stdexcept>

// Sealing checks its input at almost every line, and the answer to each failed check is the same:
// the whole commit, Welcome or message is refused. So its inner functions throw, and the functions
// that the rest of Parley calls catch. No refusal leaves schema/sealed/ or tools/client/sealed/
// except into each other.

namespace parley::sealing {

struct refusal : std::runtime_error {
  using std::runtime_error::runtime_error;
};

inline void need(bool holds, const char* otherwise) {
  if (!holds)
    throw refusal{otherwise};
}

/// The result of `work`, or nothing if it refuses its input.
template <class Work>
auto attempt(Work work) -> std::optional<decltype(work())> {
  try {
    return work();
  } catch (const refusal&) {
    return std::nullopt;
  }
}

} // namespace parley::sealing
