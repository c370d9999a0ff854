#pragma once

#include "tests/instructions/scale/sample_group.hpp"

#include <cstring>
#include <unordered_map>

namespace parley::scale {

/// Fills a store with copies of a sample group's rows under other names and ids, which is much
/// faster than sending all requests. It leaves out the catalog, as a store of format 12 does.
class group_copies {
public:
  explicit group_copies(group_shape shape) : shape_(std::move(shape)) {
    auto ids = shape_.ids(0);
    by_owner_.resize(ids.size());
    auto words = words_of(0);
    for (size_t i = 0; i < words.size(); ++i)
      index_of_word_[words[i]] = i;
    auto sample = sample_group(shape_);
    for (uint8_t i = 0; i < shard_count; ++i)
      must(sample->scan(keys::everything(shard_id{i}), [this](auto at, auto value) {
        pattern x{find_words(at), find_words(value)};
        auto& places = x.key.places;
        if (at[1] != '_' && !places.empty()) // A change note is in the shard of its last id.
          by_owner_[(at[1] == 'p' ? places.back() : places.front()).second / words_per_id]
            .push_back(x);
        return true;
      }));
  }

  /// Writes one shard after another, which saves compactions.
  void write(size_t groups, store& to) const {
    std::vector<std::vector<uint64_t>> words(groups);
    for (size_t i = 0; i < groups; ++i)
      words[i] = words_of(i);
    for (uint8_t shard = 0; shard < shard_count; ++shard) {
      effect batch;
      for (auto& group : words) {
        copy_rows(group, {shard}, batch);
        if (batch.bytes >= (1 << 20) || &group == &words.back()) {
          must(to.write({&batch, 1}));
          batch = {};
        }
      }
    }
    to.flush({0});
  }

private:
  /// Both halves in both byte orders.
  static constexpr size_t words_per_id = 4;

  struct text {
    std::string bytes;
    std::vector<std::pair<size_t, size_t>> places{}; ///< Offsets, and the indexes of their words.

    std::string with(const std::vector<uint64_t>& words) const {
      auto result = bytes;
      for (auto [offset, index] : places)
        std::memcpy(&result[offset], &words[index], sizeof(uint64_t));
      return result;
    }
  };

  struct pattern {
    text key;
    text value;
  };

  static uint64_t word_at(const char* bytes) {
    uint64_t result = 0;
    std::memcpy(&result, bytes, sizeof result);
    return result;
  }

  /// Returns all that differs between groups, in the same order for each.
  std::vector<uint64_t> words_of(size_t group) const {
    std::vector<uint64_t> result;
    for (auto id : shape_.ids(group))
      result.insert(result.end(),
                    {id.high, id.low, __builtin_bswap64(id.high), __builtin_bswap64(id.low)});
    for (size_t i = 0; i < shape_.users; ++i)
      result.push_back(word_at(user_name(group, i).data()));
    return result;
  }

  text find_words(std::string_view bytes) const {
    text result{std::string{bytes}};
    for (size_t at = 0; at + sizeof(uint64_t) <= bytes.size(); ++at)
      if (auto found = index_of_word_.find(word_at(&bytes[at])); found != index_of_word_.end())
        result.places.emplace_back(at, found->second);
    return result;
  }

  void copy_rows(const std::vector<uint64_t>& words, shard_id shard, effect& to) const {
    for (size_t owner = 0; owner < by_owner_.size(); ++owner) {
      if (shard_of(user_id{words[owner * words_per_id], 0}) != shard)
        continue;
      for (auto& x : by_owner_[owner]) {
        auto at = x.key.with(words);
        at[0] = static_cast<char>(shard.value);
        to.put(key::from(at), frame{x.value.with(words)});
      }
    }
  }

  group_shape shape_;
  std::unordered_map<uint64_t, size_t> index_of_word_;
  std::vector<std::vector<pattern>> by_owner_;
};

} // namespace parley::scale
