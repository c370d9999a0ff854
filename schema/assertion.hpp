#pragma once

/// Checks a precondition or an invariant, also in release builds. A failure is a bug in Parley, so
/// never assert on the bytes of a client, a peer or a disk: return an error for those.
///
/// By default a failure prints its place and aborts. A node has its own handler
/// (actors/assertions.hpp), which may throw, so do not assert in a `noexcept` function.
#define PARLEY_ASSERT(condition) \
  (__builtin_expect(static_cast<bool>(condition), 1) \
     ? static_cast<void>(0) \
     : ::parley::fail_assertion(#condition, __FILE__, __LINE__))

namespace parley {

struct failed_assertion {
  const char* condition;
  const char* file;
  int line;
};

/// Must throw or end the program. If it returns, the program aborts.
using assertion_handler = void (*)(const failed_assertion&);

/// Returns the previous handler. Call it before any thread starts.
assertion_handler set_assertion_handler(assertion_handler x) noexcept;

[[noreturn, gnu::cold]] void fail_assertion(const char* condition, const char* file, int line);

} // namespace parley
