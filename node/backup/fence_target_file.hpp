#pragma once

#include <chrono>
#include <filesystem>
#include <string>

namespace parley {

/// The file `fence-target` of a data directory. Its one line names the backup target in which the
/// node checks for its fence, because a node of a cluster starts without its settings. Its
/// modification time says when the node last ran. DO NOT CHANGE.
///
/// Errors are ignored: without the file, a node checks for its fence once it has its settings.
class fence_target_file {
public:
  /// Reads the file.
  explicit fence_target_file(const std::filesystem::path& data_dir);

  const std::filesystem::path& path() const noexcept {
    return path_;
  }

  /// Returns an empty text if there is no file.
  const std::string& target() const noexcept {
    return target_;
  }

  /// Returns the distance between the modification time and now, in either direction.
  std::chrono::seconds age() const;

  /// Returns true if the file is gone, which an operator may have caused.
  bool is_deleted() const;

  /// An empty target removes the file.
  void write(const std::string& target);

  void touch() const;

private:
  std::filesystem::path path_;
  std::string target_;
};

} // namespace parley
