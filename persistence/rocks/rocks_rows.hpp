#pragma once

#include "persistence/store.hpp"
#include "schema/keys.hpp"

#include <algorithm>
#include <cstring>
#include <string_view>
#include <vector>

// How rows are shown, and where ranges of them end: for the store in RocksDB.

namespace parley {

/// Shows values at aligned addresses; RocksDB keeps them at any.
class presenter {
public:
  explicit presenter(const store::visitor& visit) : visit_(visit) {
    // nop
  }

  bool operator()(std::string_view key, std::string_view value) {
    if (reinterpret_cast<uintptr_t>(value.data()) % frame::word == 0)
      return visit_(key, value);
    words_.resize(std::max(words_.size(), value.size() / frame::word + 1));
    std::memcpy(words_.data(), value.data(), value.size());
    return visit_(key, {reinterpret_cast<const char*>(words_.data()), value.size()});
  }

private:
  const store::visitor& visit_;
  std::vector<uint64_t> words_;
};

inline key owner_of(const key& x) {
  return key::from(x.bytes().substr(0, owner_bytes));
}

/// Whether every key in `range` has the same owner, so that filters help.
inline bool within_owner(const key_range& range) {
  return range.from.bytes().size() >= owner_bytes
         && range.to <= keys::with_prefix(owner_of(range.from)).to;
}

/// A key that none in `range` is greater than; of the same owner if they all
/// have one, for a filter is asked about the key that is looked for.
inline key last_in(const key_range& range) {
  auto last = owner_of(range.from);
  if (!within_owner(range) || owner_of(range.to) == last)
    return range.to;
  while (last.bytes().size() < key::capacity)
    last.byte(0xff);
  return last;
}

} // namespace parley
