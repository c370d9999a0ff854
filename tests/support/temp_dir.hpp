#pragma once

#include <cstdlib>
#include <filesystem>
#include <stdexcept>
#include <string>
#include <unistd.h>

namespace parley::testing {

/// A parent for directories, in memory if possible: syncs are free there.
inline std::filesystem::path fastest_temp_path() {
  return ::access("/dev/shm", W_OK) == 0 ? "/dev/shm" : std::filesystem::temp_directory_path();
}

/// A fresh directory that goes with everything in it.
class temp_dir {
public:
  temp_dir() : temp_dir(std::filesystem::temp_directory_path()) {
    // nop
  }

  explicit temp_dir(const std::filesystem::path& parent) {
    auto pattern = (parent / "parley-node-XXXXXX").string();
    if (::mkdtemp(pattern.data()) == nullptr)
      throw std::runtime_error("no temporary directory");
    path_ = pattern;
  }

  ~temp_dir() {
    std::error_code ignored;
    std::filesystem::remove_all(path_, ignored);
  }

  temp_dir(const temp_dir&) = delete;
  temp_dir& operator=(const temp_dir&) = delete;

  const std::filesystem::path& path() const noexcept {
    return path_;
  }

private:
  std::filesystem::path path_;
};

} // namespace parley::testing
