#pragma once

#include "actors/directory.hpp"
#include "persistence/store.hpp"

#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace parley {

/// Keeps DATA-DIR/service.token in step with the service account, and the account with the cluster
/// keys. It reads the account's row, so it wakes no inbox while nothing changes. Its calls block.
class service_token_keeper {
public:
  service_token_keeper(std::filesystem::path file, std::shared_ptr<const store> disk,
                       directory_ptr dir);

  /// Writes a renewed token to the file. Renews a token that follows from one of `keys` other than
  /// the first, and ends one that follows from a `dropped` key. Such a key leaves `dropped` once
  /// its token has ended. Keys are given by their names.
  status look(const std::vector<uint64_t>& keys, std::vector<uint64_t>& dropped);

  /// Returns the number of tokens that were valid at the last look.
  size_t valid_tokens() const noexcept {
    return valid_.size();
  }

private:
  std::optional<std::string> read_account() const;
  void order(const change_service_token& x) const;

  std::filesystem::path file_;
  std::shared_ptr<const store> disk_;
  directory_ptr dir_;
  std::vector<uint64_t> valid_;
};

} // namespace parley
