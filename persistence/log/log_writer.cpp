#include "persistence/log/log_writer.hpp"

#include "schema/limits/disk.hpp"

#include <algorithm>
#include <fcntl.h>
#include <pthread.h>
#include <string>
#include <utility>
#include <vector>

namespace parley {

status log_writer::create(const std::filesystem::path& data_dir) {
  std::error_code error;
  std::filesystem::remove_all(log_directory(data_dir), error);
  if (!error)
    std::filesystem::create_directories(sorting_directory(data_dir), error);
  if (error)
    return {error == std::errc::no_space_on_device ? ec::storage_full : ec::storage_failed,
            "cannot make " + log_directory(data_dir).string() + ": " + error.message()};
  open_file note{note_path(data_dir), O_WRONLY | O_CREAT};
  auto done = note ? note.write(0, std::string(log_block_bytes, '\0')) : note.failure("make");
  if (done.ok())
    done = note.sync();
  if (done.ok())
    done = sync_directory(log_directory(data_dir));
  return done.ok() ? sync_directory(data_dir) : done;
}

log_writer::log_writer(std::filesystem::path data_dir, log_identity identity,
                       const found_log& found, uint64_t segment_bytes)
    : dir_(std::move(data_dir)), identity_(std::move(identity)), segment_bytes_(segment_bytes),
      last_(found.last), noted_(found.last) {
  for (auto [number, last] : found.segments) {
    segments_[number] = {last == 0 ? use::free : use::full, last};
    segments_made_ = number;
  }
  keeper_ = std::jthread{[this](const std::stop_token& ended) { keep(ended); }};
}

log_writer::~log_writer() {
  keeper_ = {};
  if (noted_ != last_)
    note(last_);
}

status log_writer::tidy_up() const {
  std::error_code error;
  std::filesystem::create_directory(sorting_directory(dir_), error);
  for (std::filesystem::directory_iterator i{sorting_directory(dir_), error}, end;
       !error && i != end && std::filesystem::remove(i->path(), error);)
    i.increment(error);
  if (error)
    return {ec::storage_failed,
            "cannot empty " + sorting_directory(dir_).string() + ": " + error.message()};
  std::lock_guard lock{mutex_};
  for (auto& [number, x] : segments_)
    if (x.state == use::full) {
      open_file file{segment_path(dir_, number), O_WRONLY};
      if (auto done = file ? file.sync() : file.failure("open"); !done.ok())
        return done;
    }
  return sync_directory(log_directory(dir_));
}

// -- appending ------------------------------------------------------------------------------

status log_writer::append(std::span<const effect> batch, appended& out) {
  auto record = encoder_.encode(identity_, last_ + 1, batch);
  if (record.empty())
    return {ec::storage_failed, "cannot encrypt a record of the log"};
  if (!file_ || (end_ != 0 && end_ + record.size() > segment_bytes_))
    if (auto opened = open_next(); !opened.ok())
      return opened;
  if (auto written = file_.write(end_, record); !written.ok())
    return written;
  if (auto synced = file_.sync_data(); !synced.ok())
    return {ec::storage_failed, synced.text};
  std::lock_guard lock{mutex_};
  if (noted_ == last_)
    changed_.notify_one();
  auto needed_spare = needs_spare();
  end_ += record.size();
  segments_[current_].last = ++last_;
  if (!needed_spare && needs_spare())
    changed_.notify_one();
  out = {last_, record.size()};
  return {};
}

/// Without a free segment it makes an empty one, which grows with its records.
status log_writer::open_next() {
  file_ = open_file{};
  std::unique_lock lock{mutex_};
  if (current_ != 0)
    segments_[std::exchange(current_, 0)].state = use::full;
  end_ = 0;
  auto is_free = [](auto& x) { return x.second.state == use::free; };
  auto free = std::ranges::find_if(segments_, is_free);
  auto is_new = free == segments_.end();
  auto number = is_new ? ++segments_made_ : free->first;
  lock.unlock();
  if (auto made = is_new ? create_segment(number, 0) : status{}; !made.ok())
    return made;
  file_ = open_file{segment_path(dir_, number), O_WRONLY};
  auto opened = file_ ? status{} : file_.failure("open");
  file_.bypass_cache();
  lock.lock();
  segments_[number].state = opened.ok() ? use::current : use::free;
  current_ = opened.ok() ? number : 0;
  return opened;
}

/// Leaves no file behind if it fails.
status log_writer::create_segment(uint64_t number, uint64_t bytes) const {
  constexpr uint64_t piece_bytes = 256 << 10; // A sync of the journal may wait behind one piece.
  auto path = segment_path(dir_, number);
  open_file file{path, O_WRONLY | O_CREAT | O_TRUNC};
  auto done = file ? status{} : file.failure("make");
  file.bypass_cache();
  record_encoder memory;
  auto piece = memory.zeros(piece_bytes);
  for (uint64_t at = 0; done.ok() && at < bytes; at += piece_bytes)
    done = file.write(at, piece.substr(0, bytes - at));
  if (done.ok())
    done = file.sync();
  if (done.ok())
    done = sync_directory(log_directory(dir_));
  if (std::error_code ignored; !done.ok())
    std::filesystem::remove(path, ignored);
  return done;
}

// -- freeing --------------------------------------------------------------------------------

void log_writer::retire_segments() {
  file_ = open_file{};
  std::lock_guard lock{mutex_};
  current_ = end_ = 0;
  for (auto& [number, x] : segments_)
    x.state = use::retired;
}

status log_writer::release(uint64_t position) {
  std::vector<uint64_t> retired;
  std::unique_lock lock{mutex_};
  for (auto& [number, x] : segments_)
    if (x.last <= position && x.state == use::full)
      x.state = use::free;
    else if (x.last <= position && x.state == use::retired)
      retired.push_back(number);
  for (auto number : retired) {
    lock.unlock(); // Deleting may take long, and appends go on.
    std::error_code error;
    if (std::filesystem::remove(segment_path(dir_, number), error); error)
      return {ec::storage_failed,
              "cannot delete " + segment_path(dir_, number).string() + ": " + error.message()};
    lock.lock();
    segments_.erase(number);
  }
  lock.unlock();
  return retired.empty() ? status{} : sync_directory(log_directory(dir_));
}

// -- in the background ----------------------------------------------------------------------

bool log_writer::needs_spare() const {
  auto is_free = [](auto& x) { return x.second.state == use::free; };
  return end_ >= segment_bytes_ / 2 && std::ranges::none_of(segments_, is_free);
}

/// Nothing fails if this does: appends make their own segments, and meet the disk's errors there.
void log_writer::keep(const std::stop_token& ended) {
  ::pthread_setname_np(::pthread_self(), "log.keeper");
  std::unique_lock lock{mutex_};
  auto spares = true; // False for a while after one could not be made.
  auto note_at = std::chrono::steady_clock::now();
  while (changed_.wait(lock, ended, [this] { return noted_ != last_; })) {
    auto makes_spare =
      changed_.wait_until(lock, ended, note_at, [&] { return spares && needs_spare(); });
    if (ended.stop_requested())
      return;
    auto number = makes_spare ? ++segments_made_ : 0;
    auto last = last_;
    lock.unlock();
    spares = !makes_spare || create_segment(number, segment_bytes_).ok();
    auto is_due = std::chrono::steady_clock::now() >= note_at;
    if (is_due) {
      note(last);
      note_at = std::chrono::steady_clock::now() + limits::log_note_every;
    }
    lock.lock();
    if (makes_spare && spares)
      segments_[number] = {};
    if (is_due)
      noted_ = last;
  }
}

/// The note is a record without changes. Its number is that of a record that is durable.
void log_writer::note(uint64_t last) {
  open_file file{note_path(dir_), O_WRONLY};
  record_encoder memory;
  if (file && file.write(0, memory.encode({identity_.mark, nullptr}, last, {})).ok())
    (void)file.sync_data();
}

} // namespace parley
