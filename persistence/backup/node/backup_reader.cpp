#include "persistence/backup/node/backup_reader.hpp"

#include "persistence/backup/node/file_copy.hpp"
#include "persistence/backup/node/note_restore.hpp"
#include "persistence/data_directory.hpp"
#include "persistence/data_key.hpp"
#include "persistence/disk_cipher.hpp"
#include "persistence/disk_space.hpp"
#include "persistence/mount_check.hpp"
#include "persistence/open_file.hpp"
#include "persistence/rocks/rocks_store.hpp"
#include "persistence/secrets.hpp"
#include "persistence/stand_alone.hpp"

#include <algorithm>
#include <system_error>
#include <utility>

#include <fcntl.h>

namespace parley {

namespace fs = std::filesystem;

namespace {

bool is_secret(const std::string& name) {
  return name != sealed_key
         && std::find(small_files.begin(), small_files.end(), name) != small_files.end();
}

/// Whether a name stays within the backup.
bool stays_inside(const fs::path& name) {
  return name.is_relative() && std::find(name.begin(), name.end(), "..") == name.end();
}

/// Takes back what was restored in vain.
void empty(const fs::path& dir) {
  std::error_code error;
  for (auto& x : contents_of(dir))
    fs::remove_all(x, error);
}

status no_such(const fs::path& dir, uint64_t number) {
  return {ec::forbidden, number == 0 ? "there is no backup in " + dir.string()
                                     : "there is no complete backup " + std::to_string(number)
                                         + " in " + dir.string()};
}

} // namespace

backup_reader::backup_reader(fs::path path, uint64_t number, backup_record record)
    : path_(std::move(path)), number_(number), record_(std::move(record)) {
  // nop
}

status backup_reader::open(const fs::path& dir, uint64_t number, const std::string& key,
                           std::unique_ptr<backup_reader>& out) {
  std::vector<known_backup> known;
  if (auto listed = list_backups(dir, known); !listed.ok())
    return listed;
  auto found = std::find_if(known.rbegin(), known.rend(), [number](auto& x) {
    return x.whole && (number == 0 || x.number == number);
  });
  if (found == known.rend())
    return no_such(dir, number);
  std::unique_ptr<backup_reader> made{new backup_reader{
    backup_path(dir, found->number), found->number, found->record.value_or(backup_record{})}};
  if (!found->record)
    return made->damaged("BACKUP cannot be read");
  if (made->record_.format > backup_record::known_format)
    return {ec::version, "backup " + made->path_.string() + " has format "
                           + std::to_string(made->record_.format) + "; this program knows "
                           + std::to_string(backup_record::known_format)};
  if (auto unlocked = unlock_to_read(made->path_, key, made->cipher_); !unlocked.ok())
    return unlocked;
  out = std::move(made);
  return {};
}

status backup_reader::damaged(const std::string& what) const {
  return {ec::file_damaged, "backup " + path_.string() + " is damaged: " + what};
}

// -- what it says and what is there ---------------------------------------------------------

status backup_reader::read_list() const {
  std::error_code error;
  auto size = fs::file_size(sums_path(path_), error);
  file_copy list{sums_path(path_), {}, error ? 0 : size};
  status result;
  while (!list.step(result))
    continue;
  if (!result.ok())
    return result;
  return list.sum() == record_.sums ? status{} : damaged("SHA256SUMS does not match its checksum");
}

status backup_reader::for_each(const std::function<status(const summed_file&)>& visit) const {
  if (auto whole = read_list(); !whole.ok())
    return whole;
  sums_reader list{path_};
  while (auto x = list.next()) {
    if (!stays_inside(x->name))
      return damaged(x->name + " is not a valid path inside a backup");
    if (auto done = visit(*x); !done.ok())
      return done;
  }
  return list.ended() ? status{} : damaged("SHA256SUMS cannot be read");
}

/// Only compares if there is nowhere to copy to.
status backup_reader::copy(const summed_file& x, const fs::path& to, uint64_t& done,
                           const bytes_seen& seen) const {
  std::error_code error;
  auto from = path_ / x.name;
  auto size = fs::file_size(from, error);
  if (error)
    return damaged(x.name + ": " + error.message());
  file_copy work{from, to, size};
  status result;
  for (auto ended = false; !ended;) {
    auto before = work.done();
    ended = work.step(result);
    done += work.done() - before;
    seen(done, record_.bytes);
  }
  if (result.ok() && work.sum() != x.sum)
    return damaged(x.name + " does not match its checksum");
  return result;
}

status backup_reader::open_store(const fs::path& in, std::unique_ptr<const row_view>& out) const {
  rocks_options options;
  options.cipher = cipher_;
  options.without_log = true;
  return open_to_read(in, options, out);
}

status backup_reader::check_store(const fs::path& in) const {
  std::unique_ptr<const row_view> rows;
  auto opened = open_store(in, rows);
  return opened.ok() && record_.clustered ? check_all_shards(*rows) : opened;
}

status backup_reader::count_absent(absent_files& out) const {
  std::unique_ptr<const row_view> rows;
  auto result = open_store(path_, rows);
  auto files = file_store::look_into(path_, cipher_);
  for (uint8_t i = 0; result.ok() && i < shard_count; ++i)
    result = out.count_in({i}, *rows, *files);
  return result;
}

status backup_reader::verify(const bytes_seen& seen) const {
  uint64_t done = 0;
  auto whole = for_each([&](const summed_file& x) { return copy(x, {}, done, seen); });
  return whole.ok() ? check_store(path_) : whole;
}

// -- back to a node ---------------------------------------------------------------------------

status backup_reader::restore(const fs::path& to, bool as_alone, const bytes_seen& seen,
                              restore_as choice) const {
  if (record_.clustered && !as_alone)
    return {ec::forbidden, "backup " + path_.string() + " is from node "
                             + std::to_string(record_.node.value)
                             + " of a cluster and cannot be restored into that cluster; --alone "
                               "restores it as a standalone node (docs/operate/backups.md)"};
  std::error_code error;
  if (fs::exists(to, error) && !fs::is_directory(to, error))
    return {ec::forbidden, to.string() + " is a file"};
  if (auto found = contents_of(to); !found.empty())
    return {ec::forbidden, to.string() + " is not empty (" + found.front().filename().string()
                             + "); give an empty directory"};
  if (auto mounted = check_mounted(to); !mounted.ok())
    return mounted;
  auto made = fs::create_directories(to, error);
  if (error)
    return {ec::storage_failed, "cannot make " + to.string() + ": " + error.message()};
  fs::permissions(to, fs::perms::owner_all, error);
  auto done = fill(to, choice, seen);
  if (done.ok())
    return done;
  if (done.code == ec::storage_full)
    done.text = "the disk of " + to.string() + " is full";
  empty(to);
  if (made)
    fs::remove(to, error);
  return done;
}

/// Until the end it is marked as a backup, in which no node starts.
status backup_reader::fill(const fs::path& to, restore_as choice, const bytes_seen& seen) const {
  if (disk_space{to, 0}.ask().bytes < record_.bytes)
    return {ec::storage_full, {}};
  if (auto marked = replace_private(record_path(to), to_text(record_)); !marked.ok())
    return marked;
  if (auto copied = copy_all(to, seen); !copied.ok())
    return copied;
  if (auto opened = check_store(to); !opened.ok())
    return opened;
  if (auto prepared = prepare_store(to, choice); !prepared.ok())
    return prepared;
  std::error_code error;
  for (auto name : small_files)
    if (choice == restore_as::copy && name != sealed_key)
      fs::remove(to / name, error);
  fs::remove(record_path(to), error);
  return sync_directory(to);
}

status backup_reader::copy_all(const fs::path& to, const bytes_seen& seen) const {
  open_file root{to, O_RDONLY | O_DIRECTORY};
  if (!root)
    return root.failure("open");
  uint64_t done = 0;
  auto copied = for_each([&](const summed_file& x) {
    if (cipher_ && is_secret(x.name))
      return restore_secret(x, to);
    std::error_code error;
    fs::create_directories((to / x.name).parent_path(), error);
    return copy(x, to / x.name, done, seen);
  });
  return copied.ok() ? root.sync_disk() : copied;
}

status backup_reader::prepare_store(const fs::path& in, restore_as choice) const {
  rocks_options options;
  options.cipher = cipher_;
  options.without_log = true;
  std::unique_ptr<store> rows;
  auto done = open_rocks_store(in, options, rows);
  if (done.ok() && record_.clustered)
    done = stand_alone(*rows);
  return done.ok() ? note_restore(*rows, record_, choice) : done;
}

/// It is plain where a node runs.
status backup_reader::restore_secret(const summed_file& x, const fs::path& to) const {
  uint64_t done = 0;
  if (auto whole = copy(x, {}, done, [](uint64_t, uint64_t) {}); !whole.ok())
    return whole;
  open_file in{path_ / x.name, O_RDONLY, cipher_.get()};
  std::string text;
  if (auto read = in.read(0, in.size(), text); !read.ok())
    return read;
  return replace_private(to / x.name, text);
}

} // namespace parley
