#pragma once

#include <cstdlib>
#include <filesystem>
#include <stdexcept>
#include <string>

namespace parley::simulation {

/// A fresh directory that goes with everything in it. In memory if possible: syncs are free there.
class scratch_dir {
public:
  scratch_dir() {
    if (!make_in("/dev/shm") && !make_in(std::filesystem::temp_directory_path()))
      throw std::runtime_error("no temporary directory");
  }

  ~scratch_dir() {
    std::error_code ignored;
    std::filesystem::remove_all(path_, ignored);
  }

  scratch_dir(const scratch_dir&) = delete;
  scratch_dir& operator=(const scratch_dir&) = delete;

  const std::filesystem::path& path() const noexcept {
    return path_;
  }

private:
  bool make_in(const std::filesystem::path& parent) {
    auto pattern = (parent / "parley-simulation-XXXXXX").string();
    if (::mkdtemp(pattern.data()) != nullptr)
      path_ = pattern;
    return !path_.empty();
  }

  std::filesystem::path path_;
};

} // namespace parley::simulation
