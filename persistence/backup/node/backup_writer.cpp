#include "persistence/backup/node/backup_writer.hpp"

#include "persistence/data_directory.hpp"
#include "persistence/disk_cipher.hpp"
#include "persistence/files/file_store.hpp"
#include "persistence/mount_check.hpp"
#include "persistence/rocks/rocks_store.hpp"
#include "persistence/store.hpp"
#include "schema/identity.hpp"
#include "schema/limits/disk.hpp"
#include "schema/limits/files.hpp"
#include "schema/record.hpp"

#include <algorithm>
#include <fstream>
#include <iterator>
#include <system_error>
#include <tuple>
#include <utility>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace parley {

namespace fs = std::filesystem;

namespace {

const std::string rows_folder = "rocksdb/";
const std::string contents = "files/contents/";

/// The order of the list: rows, files of users, the rest; each by name.
auto place_of(const std::string& name) {
  auto part = name.starts_with(rows_folder) ? 0 : name.starts_with(contents) ? 1 : 2;
  return std::tuple{part, std::string_view{name}};
}

std::vector<std::string> names_in(const fs::path& dir) {
  std::vector<std::string> result;
  std::error_code error;
  for (auto i = fs::directory_iterator{dir, error}; !error && i != fs::directory_iterator{};
       i.increment(error))
    result.push_back(i->path().filename().string());
  std::sort(result.begin(), result.end());
  return result;
}

bool same_time(const struct stat& a, const struct stat& b) {
  return a.st_mtim.tv_sec == b.st_mtim.tv_sec && a.st_mtim.tv_nsec == b.st_mtim.tv_nsec;
}

/// Opens the rows of the backup itself, with little of the node's memory and files. A snapshot of
/// the node's store would not do: its release makes RocksDB rewrite files that were just copied.
status open_copy(const fs::path& backup, std::shared_ptr<const disk_cipher> cipher,
                 std::unique_ptr<const row_view>& out) {
  rocks_options options;
  options.cache_bytes = 8 << 20;
  options.open_files = limits::node_files / 8;
  options.cipher = std::move(cipher);
  options.without_log = true;
  return open_to_read(backup, options, out);
}

bool remove_tree(const fs::path& dir) {
  std::error_code error;
  fs::remove_all(dir, error);
  return !error;
}

} // namespace

/// The last whole backup, and what its list says.
class backup_writer::earlier_backup {
public:
  explicit earlier_backup(const fs::path& dir) : dir_(dir), list_(dir), next_(list_.next()) {
    // nop
  }

  fs::path path_of(const std::string& name) const {
    return dir_ / name;
  }

  /// Nothing if it has no such file. Names have to come in the order of the list.
  std::optional<std::string> sum_of(const std::string& name) {
    while (next_ && place_of(next_->name) < place_of(name))
      next_ = list_.next();
    return next_ && next_->name == name ? std::optional{next_->sum} : std::nullopt;
  }

private:
  fs::path dir_;
  sums_reader list_;
  std::optional<summed_file> next_;
};

/// Compares a file of the store with its checksum, which is that of what is encrypted.
class backup_writer::row_check {
public:
  explicit row_check(const disk_cipher* cipher) : cipher_(cipher) {
    // nop
  }

  /// The bytes that follow those of before.
  void feed(std::string_view bytes) {
    if (!cipher_)
      return sum_.feed(bytes);
    std::string plain{bytes};
    if (at_ == 0)
      nonce_ = disk_cipher::nonce_in(bytes).value_or(disk_cipher::nonce{});
    (void)cipher_->apply(nonce_, at_, plain);
    sum_.feed(std::string_view{plain}.substr(at_ == 0 ? disk_cipher::header_bytes : 0));
    at_ += bytes.size();
  }

  std::string finish() {
    return sum_.finish();
  }

private:
  const disk_cipher* cipher_;
  row_checksum sum_;
  uint64_t at_ = 0;
  disk_cipher::nonce nonce_{};
};

backup_writer::backup_writer(backup_source from, backup_order order, time_us now)
    : from_(std::move(from)), order_(std::move(order)), space_(order_.directory, from_.reserve) {
  record_.time = now;
  record_.incarnation = order_.by.self.id;
  record_.of_copy = order_.by.self.copy;
  record_.options = from_.options;
}

backup_writer::~backup_writer() = default;

bool backup_writer::step(status& result) {
  result = go_on();
  return end_step(result);
}

bool backup_writer::cancel(status& result) {
  result = {ec::stopping, "the backup was cancelled"};
  return end_step(result);
}

bool backup_writer::end_step(status& result) {
  if (result.code == ec::storage_full)
    result.text = "the disk of " + order_.directory.string() + " is full";
  if (!result.ok())
    moment_.reset();
  if (!result.ok() && !half_made_.empty())
    (void)remove_tree(half_made_); // What is left is removed by the next one.
  return !result.ok() || phase_ == phase::done;
}

status backup_writer::go_on() {
  if (auto room = check_room(); !room.ok())
    return room;
  if (copy_)
    return copy_some();
  if (parts_.empty())
    return next_phase();
  auto next = std::move(parts_.front());
  parts_.pop_front();
  return take(std::move(next));
}

status backup_writer::next_phase() {
  switch (phase_) {
    case phase::begin:
      phase_ = phase::count;
      return begin();
    case phase::count:
      if (next_bucket_ < buckets_.size())
        return count_some();
      phase_ = phase::rows;
      return list_rows();
    case phase::rows:
      pinned_.reset();
      phase_ = phase::fetch;
      if (auto opened = open_copy(half_made_, from_.cipher, moment_); !opened.ok())
        return opened;
      return record_.clustered ? check_all_shards(*moment_) : status{};
    case phase::fetch:
      if (from_.fetch_files && next_shard_ < shard_count)
        return fetch_some();
      buckets_ = names_in(from_.data_dir / contents); // The rows may know of new ones.
      next_bucket_ = 0;
      phase_ = phase::contents;
      return {};
    case phase::contents:
      if (next_bucket_ < buckets_.size())
        return list_contents();
      kept_.reset();
      next_shard_ = 0;
      phase_ = phase::check;
      return {};
    case phase::check:
      if (next_shard_ < shard_count)
        return check_some();
      moment_.reset();
      phase_ = phase::rest;
      return list_rest();
    case phase::rest:
      phase_ = phase::done;
      return finish();
    case phase::done:
      break;
  }
  return {};
}

// -- the beginning ------------------------------------------------------------------------

status backup_writer::begin() {
  if (from_.shards_held)
    if (auto all = check_shard_count(from_.shards_held()); !all.ok())
      return all;
  if (auto opened = open_directory(); !opened.ok())
    return opened;
  if (auto read = read_identity(); !read.ok())
    return read;
  std::vector<known_backup> known;
  if (auto listed = list_backups(order_.directory, known); !listed.ok())
    return listed;
  for (auto& x : known)
    if (!x.whole && !remove_tree(half_made_path(order_.directory, x.number)))
      return {ec::storage_failed, "cannot remove the incomplete backup "
                                    + half_made_path(order_.directory, x.number).string()};
  auto last = std::find_if(known.rbegin(), known.rend(), [](auto& x) {
    return x.whole && x.record && x.record->format == backup_record::known_format;
  });
  if (last != known.rend()) {
    if (auto why = order_.by.why_not_after(last->record->author()); !why.empty())
      return {ec::forbidden, order_.directory.string() + why};
    earlier_ = std::make_unique<earlier_backup>(backup_path(order_.directory, last->number));
  }
  progress_.number = known.empty() ? 1 : known.back().number + 1;
  half_made_ = half_made_path(order_.directory, progress_.number);
  std::error_code error;
  fs::create_directories(half_made_ / contents, error);
  if (!error)
    fs::create_directory(half_made_ / rows_folder, error);
  if (error)
    return {ec::storage_failed, "cannot make " + half_made_.string() + ": " + error.message()};
  sums_ = open_file{sums_path(half_made_), O_RDWR | O_CREAT};
  if (!sums_)
    return sums_.failure("make");
  kept_ = from_.files->keep_all();
  buckets_ = names_in(from_.data_dir / contents);
  return {};
}

/// Makes it, but not those above it, which may be a disk that is not there; and locks it.
status backup_writer::open_directory() {
  auto& dir = order_.directory;
  if (auto mounted = check_mounted(dir); !mounted.ok())
    return mounted;
  std::error_code error;
  fs::create_directory(dir, error);
  if (error)
    return {ec::storage_failed, "cannot make " + dir.string() + ": " + error.message()};
  std::vector<known_backup> known;
  if (auto listed = list_backups(dir, known); !listed.ok())
    return listed;
  if (known.empty())
    for (auto& name : names_in(dir))
      if (name != "LOCK" && name != "lost+found")
        return {ec::forbidden,
                dir.string() + " contains unrelated files (" + name + "); give an empty directory"};
  lock_ = open_file{dir / "LOCK", O_RDWR | O_CREAT};
  if (!lock_)
    return {ec::storage_failed, dir.string() + " cannot be written: " + lock_.failure("make").text};
  return lock_.lock() ? status{}
                      : status{ec::forbidden, "another backup is being created in " + dir.string()};
}

status backup_writer::read_identity() {
  std::optional<std::string> row;
  if (auto read = read_row(*from_.rows, keys::identity(), row); !read.ok())
    return read;
  auto identity = row ? record::decode<record::node_identity>(*row) : std::nullopt;
  record_.node = identity ? identity->node : node_id{1};
  record_.clustered = identity.has_value();
  record_.encrypted = from_.cipher != nullptr;
  return {};
}

// -- what there is ------------------------------------------------------------------------

/// So that it can be told how much is to come.
status backup_writer::count_some() {
  auto& bucket = buckets_[next_bucket_++];
  for (auto& name : names_in(from_.data_dir / contents / bucket))
    if (auto info = stat_of(from_.data_dir / contents / bucket / name))
      progress_.bytes += static_cast<uint64_t>(info->st_size);
  return {};
}

status backup_writer::list_rows() {
  had_space_ = from_.rows->has_space();
  if (auto listed = list_files(*from_.rows, pinned_); !listed.ok())
    return listed.code != ec::storage_full // That code would blame the backup's disk.
             ? listed
             : status{ec::storage_failed, "the disk of " + from_.data_dir.string() + " is full"};
  for (auto& x : pinned_->all()) {
    auto size = x.size + (from_.cipher ? disk_cipher::header_bytes : 0);
    auto info = stat_of(from_.data_dir / rows_folder / x.name);
    if (x.size == 0 && info) // A log that was just begun.
      size = std::min(size, static_cast<uint64_t>(info->st_size));
    parts_.push_back({rows_folder + x.name, size, x.contents, x.checksum});
    progress_.bytes += size;
  }
  return {};
}

/// Goes through the shards, and has the node fetch files when one lacks some.
status backup_writer::fetch_some() {
  if (fetch_ended_ && !fetch_ended_())
    return {};
  fetch_ended_ = nullptr;
  absent_files of_shard;
  if (auto counted = of_shard.count_in({next_shard_}, *moment_, *from_.files); !counted.ok())
    return counted;
  if (of_shard.count() != 0 && fetches_++ < limits::backup_fetches)
    fetch_ended_ = from_.fetch_files();
  else
    ++next_shard_;
  return {};
}

/// Looks for the files of one shard in the backup itself.
status backup_writer::check_some() {
  auto copies = file_store::look_into(half_made_, from_.cipher);
  if (auto counted = absent_.count_in({next_shard_++}, *moment_, *copies); !counted.ok())
    return counted;
  record_.missing = progress_.missing = absent_.count();
  if (next_shard_ < shard_count || absent_.count() == 0 || order_.allow_missing_files)
    return {};
  return {ec::unknown_file,
          "the backup would lack " + absent_.in_words() + ": missing or damaged on this node. "
            + (record_.clustered ? "Try again when `parleyctl cluster status` shows none missing, "
                                   "or "
                                 : "Copy from an earlier backup, or ")
            + "give --allow-missing-files (docs/operate/backups.md)"};
}

status backup_writer::list_contents() {
  auto bucket = contents + buckets_[next_bucket_++] + "/";
  std::error_code error;
  fs::create_directory(half_made_ / bucket, error);
  if (error)
    return {error == std::errc::no_space_on_device ? ec::storage_full : ec::storage_failed,
            "cannot make " + (half_made_ / bucket).string() + ": " + error.message()};
  for (auto& name : names_in(from_.data_dir / bucket))
    if (auto info = stat_of(from_.data_dir / bucket / name))
      parts_.push_back({bucket + name, static_cast<uint64_t>(info->st_size), {}, {}, true});
  return {};
}

status backup_writer::list_rest() {
  for (auto name : small_files) {
    std::ifstream in{from_.data_dir / name, std::ios::binary};
    std::string text{std::istreambuf_iterator<char>{in}, {}};
    if (!text.empty())
      parts_.push_back({std::string{name}, text.size(), std::move(text)});
  }
  return {};
}

// -- copies ---------------------------------------------------------------------------------

status backup_writer::take(part&& x) {
  if (!x.text.empty())
    return write(x);
  if (auto sum = take_from_earlier(x)) {
    progress_.done += x.size;
    return add(x.name, *sum, x.size);
  }
  copy_.emplace(from_.data_dir / x.name, half_made_ / x.name, x.size);
  if (!x.checksum.empty())
    check_ = std::make_unique<row_check>(from_.cipher.get());
  copied_ = std::move(x);
  return {};
}

/// Files of the store never change under one name, unless the node began anew with an
/// earlier state: then their times differ. A file system that cannot do that gets a copy.
std::optional<std::string> backup_writer::take_from_earlier(const part& x) {
  if (!earlier_ || (x.checksum.empty() && !x.of_user))
    return std::nullopt;
  auto sum = earlier_->sum_of(x.name);
  auto there = sum ? stat_of(earlier_->path_of(x.name)) : std::nullopt;
  auto here = stat_of(from_.data_dir / x.name);
  auto same = there && here && static_cast<uint64_t>(there->st_size) == x.size
              && (x.of_user || same_time(*there, *here));
  auto linked =
    same && ::link(earlier_->path_of(x.name).c_str(), (half_made_ / x.name).c_str()) == 0;
  return linked ? sum : std::nullopt;
}

/// Secrets are plain in the data directory, and here they are not.
status backup_writer::write(const part& x) {
  auto path = half_made_ / x.name;
  open_file out{path, O_RDWR | O_CREAT | O_EXCL,
                x.name == sealed_key ? nullptr : from_.cipher.get()};
  if (!out)
    return out.failure("make");
  if (auto written = out.write(0, x.text); !written.ok())
    return written;
  auto info = stat_of(path);
  file_copy written{path, {}, info ? static_cast<uint64_t>(info->st_size) : 0};
  status result;
  while (!written.step(result))
    continue;
  return result.ok() ? add(x.name, written.sum(), written.done()) : result;
}

status backup_writer::copy_some() {
  status result;
  auto before = copy_->done();
  auto ended = copy_->step(result);
  if (!result.ok() && copied_.of_user && !stat_of(from_.data_dir / copied_.name)) {
    leave_out_damaged(); // It is put aside.
    return {};
  }
  if (!result.ok())
    return result;
  progress_.copied += copy_->done() - before;
  progress_.done += copy_->done() - before;
  if (check_)
    check_->feed(copy_->last());
  if (!ended)
    return {};
  if (auto check = std::exchange(check_, nullptr); check && check->finish() != copied_.checksum)
    return damaged_directory(from_.data_dir, copied_.name + " does not match its checksum");
  if (copied_.of_user && !from_.files->is_whole(half_made_ / copied_.name)) {
    leave_out_damaged();
    return {};
  }
  result = add(copied_.name, copy_->sum(), copy_->done());
  copy_.reset();
  return result;
}

void backup_writer::leave_out_damaged() {
  std::error_code ignored;
  fs::remove(half_made_ / copied_.name, ignored);
  if (from_.fetch_files) // Then the node fetches it, at the latest for the next backup.
    from_.files->put_aside_if_damaged(from_.data_dir / copied_.name);
  ++progress_.damaged;
  copy_.reset();
}

status backup_writer::add(const std::string& name, const std::string& sum, uint64_t bytes) {
  auto line = sum + "  " + name + "\n";
  sums_hash_.feed(line);
  auto written = sums_.write(sums_bytes_, line);
  sums_bytes_ += line.size();
  ++record_.files;
  record_.bytes += bytes;
  return written;
}

status backup_writer::check_room() {
  if (!space_.allows(limits::file_step_bytes))
    return {ec::storage_full, {}};
  if (pinned_ && had_space_ && !from_.rows->has_space())
    return {ec::overloaded, "the node's own disk is nearly full now, and compactions could free "
                            "nothing while the backup went on"};
  return {};
}

// -- the end --------------------------------------------------------------------------------

status backup_writer::finish() {
  record_.copied = progress_.copied;
  record_.sums = to_hex(sums_hash_.finish());
  open_file out{record_path(half_made_), O_RDWR | O_CREAT};
  if (!out)
    return out.failure("make");
  if (auto written = out.write(0, to_text(record_)); !written.ok())
    return written;
  if (auto synced = lock_.sync_disk(); !synced.ok())
    return synced;
  std::error_code error;
  fs::rename(half_made_, backup_path(order_.directory, progress_.number), error);
  if (error)
    return {ec::storage_failed, "cannot name " + half_made_.string() + ": " + error.message()};
  half_made_.clear();
  if (auto synced = sync_directory(order_.directory); !synced.ok())
    return synced;
  return let_go_of_old();
}

/// Under the name of a half-made one: a crash in between leaves none that looks whole.
status backup_writer::let_go_of_old() {
  std::vector<known_backup> known;
  if (order_.keep == 0)
    return {};
  if (auto listed = list_backups(order_.directory, known); !listed.ok())
    return listed;
  std::erase_if(known, [this](const known_backup& x) {
    return x.record && !order_.by.inherits(x.record->incarnation, x.record->time);
  });
  for (size_t i = 0; i + order_.keep < known.size(); ++i) {
    auto old = backup_path(order_.directory, known[i].number);
    auto going = half_made_path(order_.directory, known[i].number);
    std::error_code error;
    fs::rename(old, going, error);
    if (error || !remove_tree(going))
      return {ec::storage_failed,
              "the backup is made, but the old one " + old.string() + " cannot be removed"};
  }
  return {};
}

} // namespace parley
