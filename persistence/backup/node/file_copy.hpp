#pragma once

#include "persistence/files/file_completion.hpp"
#include "persistence/open_file.hpp"
#include "schema/error.hpp"

#include <cstdint>
#include <filesystem>
#include <string>
#include <string_view>

namespace parley {

/// Copies the first bytes of a file as they stand on disk, and hashes them on the way. The
/// copy has the time of the original, by which both are known for the same, and is not
/// synced: who copies many files does that once. Without a place for a copy it only reads.
class file_copy {
public:
  file_copy(const std::filesystem::path& from, const std::filesystem::path& to, uint64_t size);

  /// The next limits::file_step_bytes. Whether that was all of it, or went wrong.
  bool step(status& result);

  /// What the last step read.
  std::string_view last() const noexcept {
    return bytes_;
  }

  /// Bytes so far.
  uint64_t done() const noexcept {
    return at_;
  }

  /// SHA-256 of all of them, in hexadecimal; once.
  std::string sum();

private:
  status go_on();
  status finish();

  std::filesystem::path from_;
  std::filesystem::path to_;
  uint64_t size_;
  open_file source_;
  open_file copy_;
  uint64_t at_ = 0;
  std::string bytes_;
  fast_sha256 hash_;
};

} // namespace parley
