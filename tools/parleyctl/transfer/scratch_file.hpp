#pragma once

#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <memory>

namespace parley::ctl::transfer {

/// A temporary file without a name, for what must not grow in memory. It lies in $TMPDIR or /tmp.
/// All methods throw command_failed.
class scratch_file {
public:
  scratch_file();

  void write(uint64_t offset, const void* bytes, size_t size);

  /// Bytes that were never written read as zeros.
  void read(uint64_t offset, void* bytes, size_t size) const;

private:
  struct closer {
    void operator()(std::FILE* x) const noexcept {
      std::fclose(x);
    }
  };

  std::unique_ptr<std::FILE, closer> file_;
};

} // namespace parley::ctl::transfer
