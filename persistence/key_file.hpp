#pragma once

#include "schema/error.hpp"

#include <atomic>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace parley {

/// The first key writes, and each of them opens.
using key_list = std::vector<std::string>;

/// Keys that may change while they are in use. All copies of this object see the change. Any thread
/// may use it.
class shared_keys {
public:
  shared_keys() : shared_keys(key_list{}) {
    // nop
  }

  explicit shared_keys(key_list keys) {
    set(std::move(keys));
  }

  key_list get() const {
    return *keys_->load();
  }

  void set(key_list keys) const {
    keys_->store(std::make_shared<const key_list>(std::move(keys)));
  }

  bool empty() const {
    return keys_->load()->empty();
  }

  /// Returns an empty text if there is no key.
  std::string first() const {
    auto keys = keys_->load();
    return keys->empty() ? "" : keys->front();
  }

  friend bool operator==(const shared_keys& a, const shared_keys& b) {
    return a.get() == b.get();
  }

private:
  using cell = std::atomic<std::shared_ptr<const key_list>>;

  std::shared_ptr<cell> keys_ = std::make_shared<cell>();
};

/// Reads keys of 64 hex digits, each at the beginning of a line. Any other text after the first key
/// is a comment.
status read_keys(const std::filesystem::path& file, key_list& out);

/// Does the same, but refuses a file that others can use. Without a file there are no keys.
status read_private_keys(const std::filesystem::path& file, shared_keys& out);

/// Returns the token that a cluster with this key gives its service account at its first start.
std::string service_token_of(const std::string& key);

/// Tells keys apart, and reveals nothing of them. It is also the token_name() of that token. DO NOT
/// CHANGE.
uint64_t key_name(const std::string& key);
std::vector<uint64_t> key_names(const key_list& keys);

} // namespace parley
