#pragma once

#include <bit>
#include <cstdint>

// A full binary tree as an array (RFC 9420, appendix C). Leaf i is node 2i.
//
//         3
//     1       5
//   0   2   4   6

namespace parley::sealing {

using node_index = uint32_t;
using leaf_index = uint32_t;

constexpr node_index node_of_leaf(leaf_index x) noexcept {
  return 2 * x;
}

/// 0 for a leaf.
constexpr int level(node_index x) noexcept {
  return std::countr_one(x);
}

constexpr bool is_leaf(node_index x) noexcept {
  return level(x) == 0;
}

constexpr node_index left(node_index x) noexcept {
  return x ^ 1U << (level(x) - 1);
}

constexpr node_index right(node_index x) noexcept {
  return x ^ 3U << (level(x) - 1);
}

constexpr node_index parent(node_index x) noexcept {
  return (x | 1U << level(x)) & ~(2U << level(x));
}

constexpr node_index sibling(node_index x) noexcept {
  return x ^ 2U << level(x);
}

/// Whether the leaf is in the subtree of `top`.
constexpr bool covers(node_index top, leaf_index x) noexcept {
  return top >> (level(top) + 1) == x >> level(top);
}

} // namespace parley::sealing
