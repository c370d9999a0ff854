#pragma once

#include "tools/parleyctl/console.hpp"

#include <cstdint>
#include <map>
#include <mutex>
#include <string>

namespace parley::ctl::transfer {

/// The errors in the lines of a file. Any thread may add to it.
class wrong_lines {
public:
  /// So many are kept and shown: those with the lowest numbers.
  static constexpr size_t shown = 20;

  void add(uint64_t line, const std::string& why);

  /// If there are any, prints them and throws command_failed.
  void report() const;

private:
  std::mutex mutex_;
  std::multimap<uint64_t, std::string> first_;
  uint64_t count_ = 0;
};

/// The error of a line that fails while it is imported.
command_failed failure_at(uint64_t line, const std::string& why, exit_status status = failed);

} // namespace parley::ctl::transfer
