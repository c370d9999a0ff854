#pragma once

#include "tools/parleyctl/transfer/scratch_file.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>

namespace parley::ctl::transfer {

/// A text that waits for its turn in the output. Most of a long one waits in a temporary file.
class spooled_text {
public:
  void append(std::string_view x) {
    tail_.append(x);
    if (tail_.size() < in_memory)
      return;
    if (!file_)
      file_.emplace();
    file_->write(spilled_, tail_.data(), tail_.size());
    spilled_ += tail_.size();
    tail_.clear();
  }

  /// Calls `write` with one part after the other.
  template <class Write>
  void write_to(Write write) const {
    std::string part;
    for (uint64_t offset = 0; offset < spilled_; offset += part.size()) {
      part.resize(std::min<uint64_t>(in_memory, spilled_ - offset));
      file_->read(offset, part.data(), part.size());
      write(part);
    }
    write(tail_);
  }

private:
  static constexpr size_t in_memory = 128 << 10;

  std::optional<scratch_file> file_;
  uint64_t spilled_ = 0;
  std::string tail_;
};

} // namespace parley::ctl::transfer
