#pragma once

// Headers include this instead of CLI11, which takes seconds to compile.

namespace CLI { // NOLINT(readability-identifier-naming)

class App; // NOLINT(readability-identifier-naming)

} // namespace CLI
