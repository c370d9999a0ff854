#include "persistence/data_key.hpp"

#include "persistence/data_directory.hpp"
#include "persistence/disk_cipher.hpp"
#include "persistence/secrets.hpp"
#include "schema/identity.hpp"

#include <cerrno>
#include <cstring>
#include <fstream>

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

namespace parley {

namespace fs = std::filesystem;

namespace {

status forbid(const fs::path& dir, const std::string& why) {
  return {ec::forbidden, "data directory " + dir.string() + " " + why};
}

/// As long as it lives, nobody else makes or encrypts the key of this directory.
class directory_lock {
public:
  explicit directory_lock(const fs::path& dir)
      : fd_(::open(dir.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC)),
        locked_(fd_ >= 0 && ::flock(fd_, LOCK_EX) == 0) {
    // nop
  }

  ~directory_lock() {
    if (fd_ >= 0)
      ::close(fd_);
  }

  explicit operator bool() const noexcept {
    return locked_;
  }

  directory_lock(const directory_lock&) = delete;
  directory_lock& operator=(const directory_lock&) = delete;

private:
  int fd_;
  bool locked_;
};

/// Leaves what was there, or this, whatever happens.
status write_sealed(const fs::path& dir, const std::string& key, const std::string& data_key) {
  auto sealed = seal(key, data_key);
  if (!sealed)
    return {ec::internal, "cannot encrypt the key of " + dir.string()};
  return write_secret(dir / sealed_key, *sealed);
}

status read_sealed(const fs::path& dir, std::string& out) {
  auto sealed = read_hex(dir / sealed_key);
  if (!sealed)
    return forbid(dir, "has a damaged sealed.key; restore that from a copy");
  out = *std::move(sealed);
  return {};
}

/// Of what RocksDB wrote first; empty if there is no store yet.
std::string first_bytes(const fs::path& dir) {
  std::ifstream in{rocksdb_directory(dir) / "CURRENT", std::ios::binary};
  std::string result(disk_cipher::header_used_bytes, '\0');
  in.read(result.data(), static_cast<std::streamsize>(result.size()));
  result.resize(static_cast<size_t>(in.gcount()));
  return result;
}

} // namespace

status check_private(const fs::path& file) {
  struct stat info{};
  if (::stat(file.c_str(), &info) != 0)
    return {ec::storage_failed, "cannot read " + file.string() + ": " + std::strerror(errno)};
  // Kubernetes mounts a Secret for root and the pod's group, and nobody can change that.
  if (info.st_uid == 0 && (info.st_mode & 037) != 0)
    return {ec::forbidden, "users other than root and the file's group can access " + file.string()
                             + ", or the group can change it; chmod 640 it, or give its Secret"
                               " defaultMode: 0440"};
  if (info.st_uid != 0 && (info.st_mode & 077) != 0)
    return {ec::forbidden,
            "users other than its owner can access " + file.string() + "; chmod 600 it"};
  return {};
}

status read_data_key(const fs::path& file, std::string& out) {
  if (auto is_private = check_private(file); !is_private.ok())
    return is_private;
  auto key = read_hex(file);
  if (!key || key->size() != disk_cipher::key_bytes)
    return {ec::malformed, "cannot read a data key (64 hex digits) from " + file.string()};
  out = *std::move(key);
  return {};
}

status unlock_to_read(const fs::path& dir, const std::string& key,
                      std::shared_ptr<const disk_cipher>& out) {
  std::error_code error;
  if (!fs::exists(dir / sealed_key, error)) {
    auto first = first_bytes(dir);
    if (disk_cipher::nonce_in(first))
      return forbid(dir, "is encrypted and has lost sealed.key; restore that from a copy");
    if (!key.empty() && !first.empty())
      return forbid(dir, "is not encrypted; omit --data-key, or start with an empty directory");
    return {};
  }
  if (key.empty())
    return forbid(dir, "is encrypted; give its key (--data-key)");
  std::string sealed;
  if (auto read = read_sealed(dir, sealed); !read.ok())
    return read;
  auto data_key = unseal(key, sealed);
  if (!data_key)
    return forbid(dir, "is encrypted under another key than that of --data-key");
  out = std::make_shared<disk_cipher>(*data_key);
  return {};
}

status unlock_data_directory(const fs::path& dir, const std::string& key,
                             std::shared_ptr<const disk_cipher>& out) {
  if (auto known = unlock_to_read(dir, key, out); !known.ok() || key.empty() || out)
    return known;
  if (auto ready = prepare_data_directory(dir); !ready.ok())
    return ready;
  directory_lock lock{dir};
  if (!lock)
    return {ec::storage_failed, "cannot lock " + dir.string() + ": " + std::strerror(errno)};
  if (auto known = unlock_to_read(dir, key, out); !known.ok() || out)
    return known; // Somebody was faster.
  auto data_key = make_token();
  out = std::make_shared<disk_cipher>(data_key);
  return write_sealed(dir, key, data_key);
}

status change_data_key(const fs::path& dir, const std::string& key, const std::string& old_key,
                       bool& changed) {
  std::error_code error;
  if (!fs::exists(dir / sealed_key, error))
    return {};
  directory_lock lock{dir};
  if (!lock)
    return {ec::storage_failed, "cannot lock " + dir.string() + ": " + std::strerror(errno)};
  std::string sealed;
  if (auto read = read_sealed(dir, sealed); !read.ok())
    return read;
  if (unseal(key, sealed))
    return {};
  auto data_key = unseal(old_key, sealed);
  if (!data_key)
    return forbid(dir, "is encrypted under another key than those of --data-key and "
                       "--old-data-key");
  changed = true;
  return write_sealed(dir, key, *data_key);
}

} // namespace parley
