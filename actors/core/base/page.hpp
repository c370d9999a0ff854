#pragma once

#include "schema/limits/requests.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

namespace parley::core {

/// Rows that a page may have of which a client asked for so many; 0: as many as may
/// be.
constexpr size_t rows_of_page(uint32_t asked) noexcept {
  return asked == 0 ? limits::page_rows : std::min<size_t>(asked, limits::page_rows);
}

/// `all`, cut into parts of at most `most`. They point into it.
template <class T>
std::vector<std::span<const T>> parts_of(const std::vector<T>& all, size_t most) {
  std::vector<std::span<const T>> result;
  for (size_t from = 0; from < all.size(); from += most)
    result.push_back(std::span{all}.subspan(from, std::min(most, all.size() - from)));
  return result;
}

} // namespace parley::core
