#pragma once

#include "actors/core/net/websocket.hpp"

#include <array>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

namespace parley::core {

/// Messages that were written in JSON a moment ago: one that goes to a thousand readers is written
/// once. The cache is set-associative, because two messages of one burst that shared an entry would
/// evict each other for every reader.
class written_pushes {
public:
  /// Returns null if the frame is not known.
  const std::string* find(std::string_view frame) {
    for (auto& x : set_of(frame).entries)
      if (x.frame == frame)
        return &x.text;
    return nullptr;
  }

  void add(std::string_view frame, std::string_view text) {
    auto& [entries, added] = set_of(frame);
    auto& oldest = entries[added++ % entries.size()];
    oldest.frame = frame;
    oldest.text = text;
  }

private:
  struct entry {
    std::string frame;
    std::string text;
  };

  struct set {
    std::array<entry, 4> entries;
    size_t added = 0;
  };

  using sets = std::array<set, 32>;

  set& set_of(std::string_view frame) {
    constexpr size_t telling_bytes = 256; // They include the conversation and the seq.
    if (!known_)
      known_ = std::make_unique<sets>();
    return (
      *known_)[std::hash<std::string_view>{}(frame.substr(0, telling_bytes)) % known_->size()];
  }

  std::unique_ptr<sets> known_; ///< Once somebody speaks JSON.
};

/// What the web connections of one thread share.
struct web_commons {
  websocket_parsers parsers;
  written_pushes pushes;
};

} // namespace parley::core
