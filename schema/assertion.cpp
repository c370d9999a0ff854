#include "schema/assertion.hpp"

#include <cstdio>
#include <cstdlib>
#include <utility>

namespace parley {

namespace {

void print_assertion(const failed_assertion& x) {
  std::fprintf(stderr, "%s:%d: assertion failed: %s\n", x.file, x.line, x.condition);
}

assertion_handler current_assertion_handler = print_assertion;

} // namespace

assertion_handler set_assertion_handler(assertion_handler x) noexcept {
  return std::exchange(current_assertion_handler, x);
}

void fail_assertion(const char* condition, const char* file, int line) {
  current_assertion_handler({condition, file, line});
  std::abort();
}

} // namespace parley
