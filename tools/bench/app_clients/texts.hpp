#pragma once

#include <random>
#include <string>
#include <vector>

namespace parley::bench {

/// Generates texts of 128 bytes, whose words follow Zipf's law like those of a natural language.
class text_source {
public:
  text_source() {
    std::vector<double> weights;
    for (int rank = 1; rank <= 2000; ++rank) {
      for (auto& letter : words_.emplace_back(2 + random_() % 8, ' '))
        letter = static_cast<char>('a' + random_() % 26);
      weights.push_back(1.0 / rank);
    }
    rank_ = {weights.begin(), weights.end()};
  }

  std::string next() {
    constexpr size_t length = 128;
    std::string result;
    while (result.size() < length)
      result.append(words_[rank_(random_)]).append(" ");
    result.resize(length);
    return result;
  }

private:
  std::mt19937 random_{1}; // NOLINT(bugprone-random-generator-seed): the texts must repeat.
  std::vector<std::string> words_;
  std::discrete_distribution<size_t> rank_;
};

} // namespace parley::bench
