#include "persistence/objects/checked_objects.hpp"

#include "persistence/disk_cipher.hpp"
#include "persistence/files/file_completion.hpp"
#include "schema/identity.hpp"
#include "schema/limits/files.hpp"

namespace parley {

namespace {

constexpr std::string_view plain_object_mark = "parley1p";
constexpr std::string_view sealed_object_mark = "parley1s";

std::string content_key_of(const std::string& key) {
  return derive_secret(key, "objects");
}

std::string name_under(const std::string& key, std::string_view hash) {
  return key.empty() ? to_hex(hash)
                     : to_hex(derive_secret(derive_secret(key, "names of objects"), hash));
}

} // namespace

std::string sha256_of(std::string_view bytes) {
  fast_sha256 hash;
  hash.feed(bytes);
  return hash.finish();
}

std::string shard_folder(uint8_t shard) {
  return (shard < 10 ? "0" : "") + std::to_string(shard) + "/";
}

checked_objects::checked_objects(std::shared_ptr<object_store> store, std::string target,
                                 shared_keys keys)
    : store_(std::move(store)), target_(std::move(target)), keys_(std::move(keys)) {
  // nop
}

status checked_objects::open(const object_place& at, std::stop_token stop,
                             std::unique_ptr<checked_objects>& out) {
  std::unique_ptr<object_store> store;
  auto opened = open_object_store(at.target, at.s3, std::move(stop), store, at.retries);
  if (opened.ok())
    out = std::make_unique<checked_objects>(std::move(store), at.target, at.key);
  return opened;
}

std::string checked_objects::name_for(std::string_view hash) const {
  return name_under(keys_.first(), hash);
}

std::vector<std::string> checked_objects::names_for(std::string_view hash) const {
  auto result = is_encrypted() ? keys_.get() : key_list{""};
  for (auto& x : result)
    x = name_under(x, hash);
  return result;
}

checked_objects checked_objects::under_first_key() const {
  return {store_, target_, is_encrypted() ? shared_keys{key_list{keys_.first()}} : keys_};
}

status checked_objects::put(const std::string& name, std::string_view content) {
  if (!is_encrypted())
    return store_->put(name, (std::string{plain_object_mark} + sha256_of(content)).append(content));
  auto sealed = seal(content_key_of(keys_.first()), content);
  if (!sealed)
    return {ec::internal, "OpenSSL cannot encrypt an object"};
  return store_->put(name, sealed->insert(0, sealed_object_mark));
}

status checked_objects::get(const std::string& name, std::string& out) {
  std::string bytes;
  if (auto read = store_->get(name, bytes); !read.ok())
    return read;
  auto is_sealed = bytes.starts_with(sealed_object_mark);
  if (!is_sealed && !bytes.starts_with(plain_object_mark))
    return damaged(name);
  if (is_sealed != is_encrypted())
    return {ec::forbidden,
            target_
              + (is_sealed ? " is encrypted; give its key" : " is not encrypted; give no key")};
  auto body = std::string_view{bytes}.substr(plain_object_mark.size());
  if (is_sealed) {
    for (auto& key : keys_.get())
      if (auto content = unseal(content_key_of(key), body)) {
        out = *std::move(content);
        return {};
      }
    return {ec::forbidden, target_ + "/" + name + " has another key, or is damaged"};
  }
  out = body.substr(std::min(body.size(), limits::file_hash_bytes));
  return body.starts_with(sha256_of(out)) ? status{} : damaged(name);
}

status checked_objects::damaged(const std::string& name) const {
  return {ec::file_damaged, target_ + "/" + name + " is damaged"};
}

} // namespace parley
