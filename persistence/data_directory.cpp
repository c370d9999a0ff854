#include "persistence/data_directory.hpp"

#include "persistence/mount_check.hpp"
#include "persistence/open_file.hpp"
#include "schema/record.hpp"

#include <cerrno>
#include <cstring>
#include <optional>
#include <string>
#include <system_error>

#include <fcntl.h>
#include <unistd.h>

namespace parley {

namespace fs = std::filesystem;

namespace {

status refuse(const fs::path& dir, const std::string& why) {
  return {ec::storage_failed, "data directory " + dir.string() + " " + why};
}

/// Whether `name` may lie about without being anybody's data.
bool is_ignorable(const std::string& name) {
  return name == "lost+found"; // `dir` is the root of an ext4 volume.
}

/// What RocksDB leaves when it dies before it has made a database.
bool is_unborn(const std::string& name) {
  return name == "LOCK" || name == "IDENTITY" || name == "MANIFEST-000001"
         || name.starts_with("LOG") || name.ends_with(".dbtmp");
}

/// The first entry that makes `dir` somebody else's; empty if there is none.
template <class Accept>
std::string stranger_in(const fs::path& dir, Accept accept) {
  std::error_code error;
  for (auto i = fs::directory_iterator{dir, error}; !error && i != fs::directory_iterator{};
       i.increment(error))
    if (auto name = i->path().filename().string(); !accept(name))
      return name;
  return {};
}

/// The volume of a container often belongs to somebody else.
std::string with_advice(std::error_code x) {
  if (x != std::errc::permission_denied)
    return x.message();
  auto user = std::to_string(::geteuid());
  return x.message() + " for user " + user + " (chown -R " + user + " DIR, or run as its owner)";
}

} // namespace

fs::path rocksdb_directory(const fs::path& dir) {
  return dir / "rocksdb";
}

status damaged_directory(const fs::path& dir, const std::string& what) {
  return refuse(dir, "is damaged: " + what
                       + "; replace the node in its cluster or restore a backup"
                         " (docs/operate/trouble.md, Damage)");
}

status prepare_data_directory(const fs::path& dir) {
  auto rocks = rocksdb_directory(dir);
  std::error_code error;
  if (fs::exists(dir, error) && !fs::is_directory(dir, error))
    return refuse(dir, "is a file");
  if (auto mounted = check_mounted(dir); !mounted.ok())
    return mounted;
  if (!fs::exists(rocks, error))
    if (auto name = stranger_in(dir, is_ignorable); !name.empty() && !fs::exists(rocks, error))
      return refuse(dir, "contains unrelated files (" + name + "); give an empty directory");
  if (fs::create_directories(rocks, error); error)
    return {error == std::errc::no_space_on_device ? ec::storage_full : ec::storage_failed,
            refuse(dir, "cannot be created: " + with_advice(error)).text};
  fs::permissions(dir, fs::perms::owner_all, error); // Earlier builds let everybody read.
  if (::access(rocks.c_str(), R_OK | W_OK | X_OK) != 0)
    return refuse(dir, "cannot be written: " + with_advice({errno, std::generic_category()}));
  if (!fs::exists(rocks / "CURRENT", error)) {
    if (auto name = stranger_in(rocks, is_unborn); !name.empty())
      return refuse(dir, "is damaged or contains unrelated files (rocksdb/" + name
                           + " without rocksdb/CURRENT); restore a backup");
    (void)sync_directory(dir);
    (void)sync_directory(fs::absolute(dir).parent_path());
  }
  return {};
}

reading_lock::~reading_lock() {
  if (fd_ >= 0)
    ::close(fd_);
}

/// A node locks this file to write. Where there is none, no node has been.
status reading_lock::take(const fs::path& dir) {
  fd_ = ::open((rocksdb_directory(dir) / "LOCK").c_str(), O_RDONLY | O_CLOEXEC);
  struct flock whole{};
  whole.l_type = F_RDLCK;
  whole.l_whence = SEEK_SET;
  if (fd_ >= 0 && ::fcntl(fd_, F_SETLK, &whole) != 0)
    return refuse(dir, "is used by a node; stop that first");
  return {};
}

status check_format(const row_view& rows, const fs::path& dir, bool& marked) {
  std::optional<std::string> version;
  if (auto read = read_row(rows, keys::format(), version); !read.ok())
    return read;
  marked = version.has_value();
  if (!marked)
    return {};
  auto counter = record::decode<record::counter>(*version);
  if (!counter)
    return damaged_directory(dir, "no format version");
  if (counter->value == 0 || counter->value > record::format_version)
    return {ec::storage_failed, "data directory " + dir.string() + " has format "
                                  + std::to_string(counter->value) + "; this program knows "
                                  + std::to_string(record::format_version)};
  return {};
}

std::vector<std::filesystem::path> contents_of(const std::filesystem::path& dir) {
  std::vector<std::filesystem::path> result;
  std::error_code ignored;
  for (auto& x : std::filesystem::directory_iterator{dir, ignored})
    if (!is_ignorable(x.path().filename()))
      result.push_back(x.path());
  return result;
}

} // namespace parley
