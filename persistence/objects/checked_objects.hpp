#pragma once

#include "persistence/key_file.hpp"
#include "persistence/objects/object_store.hpp"

#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace parley {

/// Says where objects are kept, and how.
struct object_place {
  std::string target;
  s3_options s3;
  shared_keys key; ///< Empty: the objects are plain.
  retry_options retries{};
};

/// Objects that cannot change unnoticed. DO NOT CHANGE their form:
///
///   plain      "parley1p", the SHA-256 of the content, the content
///   encrypted  "parley1s", the content encrypted with AES-256-GCM (disk_cipher.hpp)
///
/// The first key names and encrypts, and each key opens. Any thread may use it.
class checked_objects {
public:
  checked_objects(std::shared_ptr<object_store> store, std::string target, shared_keys keys = {});

  static status open(const object_place& at, std::stop_token stop,
                     std::unique_ptr<checked_objects>& out);

  status put(const std::string& name, std::string_view content);

  /// Returns `file_damaged` for an object that has changed, and `forbidden` for one that needs
  /// another key.
  status get(const std::string& name, std::string& out);

  /// Returns the name for a content with this SHA-256. With a key it does not reveal the hash.
  std::string name_for(std::string_view hash) const;

  /// Returns the names that the content has under each key.
  std::vector<std::string> names_for(std::string_view hash) const;

  /// Returns the same objects with keys that do not change any more.
  checked_objects under_present_keys() const {
    return {store_, target_, shared_keys{keys_.get()}};
  }

  /// Returns the same objects with no other key than the one that is the first now.
  checked_objects under_first_key() const;

  /// Returns the same store, for objects that are never encrypted.
  checked_objects without_keys() const {
    return {store_, target_};
  }

  bool is_encrypted() const {
    return !keys_.empty();
  }

  /// Lists and removes objects.
  object_store& store() const noexcept {
    return *store_;
  }

  const std::string& target() const noexcept {
    return target_;
  }

  /// Returns an error that says that an object is not what it should be.
  status damaged(const std::string& name) const;

private:
  std::shared_ptr<object_store> store_;
  std::string target_;
  shared_keys keys_;
};

std::string sha256_of(std::string_view bytes);

/// Returns a shard's number in two digits.
std::string shard_folder(uint8_t shard);

} // namespace parley
