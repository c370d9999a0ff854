#pragma once

#include "schema/file_ref.hpp"
#include "schema/limits/files.hpp"

#include <algorithm>
#include <chrono>
#include <map>
#include <utility>
#include <vector>

namespace parley::core {

/// The files on this node's disk that the bucket has too, and when each was last used.
class file_cache {
public:
  using time = std::chrono::microseconds;

  bool contains(const file_ref& x) const {
    return used_at_.contains(x);
  }

  void use(const file_ref& x, time now) {
    if (used_at_.insert_or_assign(x, now).second)
      bytes_ += weight_of(x);
  }

  void forget(const file_ref& x) {
    if (used_at_.erase(x) != 0)
      bytes_ -= weight_of(x);
  }

  /// If the files have more than `most` bytes, returns those used longest ago until a tenth is
  /// free. A file that was used after `idle_since` stays: a client may be in the middle of it.
  std::vector<file_ref> surplus(uint64_t most, time idle_since) const {
    std::vector<file_ref> result;
    if (bytes_ <= most)
      return result;
    std::vector<std::pair<time, file_ref>> oldest;
    for (auto& [file, used] : used_at_)
      if (used <= idle_since)
        oldest.emplace_back(used, file);
    std::ranges::sort(oldest);
    auto left = bytes_;
    for (auto at = oldest.begin(); at != oldest.end() && left > most - most / 10; ++at)
      left -= weight_of(result.emplace_back(at->second));
    return result;
  }

private:
  /// A small file counts as a whole piece, which bounds their number.
  static uint64_t weight_of(const file_ref& x) noexcept {
    return std::max<uint64_t>(x.size, limits::file_piece_bytes);
  }

  std::map<file_ref, time> used_at_;
  uint64_t bytes_ = 0;
};

} // namespace parley::core
