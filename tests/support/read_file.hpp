#pragma once

#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>

namespace parley::testing {

/// Returns the bytes of a file, or none if it cannot be read. Iterators over a stream would take
/// seconds for a store's files, because tests are not optimised.
inline std::string read_file(const std::filesystem::path& file) {
  std::ifstream in{file, std::ios::binary};
  std::ostringstream out;
  out << in.rdbuf();
  return std::move(out).str();
}

} // namespace parley::testing
