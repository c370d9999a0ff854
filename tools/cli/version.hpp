#pragma once

namespace parley {

/// The version of all programs, with the commit that they were built from: "0.4.0+632a4425".
/// A build that knows no commit has the number alone. tools/cli/version.cmake writes the
/// definition.
extern const char* const version;

} // namespace parley
