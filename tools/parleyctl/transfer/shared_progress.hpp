#pragma once

#include "tools/parleyctl/console.hpp"

#include <mutex>
#include <string>

namespace parley::ctl::transfer {

/// A progress_line to which several threads add.
class shared_progress {
public:
  shared_progress(std::string what, uint64_t total)
      : line_(std::move(what), [](uint64_t x) { return std::to_string(x); }), total_(total) {
    // nop
  }

  void add(uint64_t count = 1) {
    std::scoped_lock lock{mutex_};
    line_.show(so_far_ += count, total_);
  }

private:
  std::mutex mutex_;
  progress_line line_;
  uint64_t total_;
  uint64_t so_far_ = 0;
};

/// As "1 room" and "2 rooms".
inline std::string counted(uint64_t count, const std::string& noun) {
  return std::to_string(count) + " " + noun + (count == 1 ? "" : "s");
}

} // namespace parley::ctl::transfer
