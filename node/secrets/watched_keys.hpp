#pragma once

#include "actors/core/cluster/key_choice.hpp"
#include "actors/peer_book.hpp"
#include "persistence/key_file.hpp"
#include "schema/fact.hpp"

#include <filesystem>
#include <string>
#include <vector>

namespace parley {

core::keys_of_others keys_of_peers(const peer_book& peers, const std::string& option);

/// One key file of a running node, and the keys that the node uses of it.
class watched_keys {
public:
  /// `used` has the keys of the file. The one that is among `wrote_with` goes on writing until all
  /// nodes have the first.
  watched_keys(std::string option, std::filesystem::path file, shared_keys used,
               const std::vector<uint64_t>& wrote_with);

  /// Reads the file, and follows it as core::choose_keys() says. Returns what keeps the node from
  /// using exactly the file's keys, or an empty text.
  std::string follow(const peer_book& peers, const std::string& need);

  fact describe(const peer_book& peers, const std::string& need) const;

  const std::string& option() const noexcept {
    return option_;
  }

  key_list used() const {
    return used_.get();
  }

private:
  void read();

  std::string option_;
  std::filesystem::path file_;
  shared_keys used_;
  key_list listed_;    ///< The last sound content of the file.
  key_list last_read_; ///< Empty: the last read has failed.
  std::string failure_;
};

} // namespace parley
