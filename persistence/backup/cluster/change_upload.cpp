#include "persistence/backup/cluster/change_upload.hpp"

#include "persistence/backup/node/needed_files.hpp"
#include "schema/identity.hpp"

#include <future>
#include <map>
#include <utility>

namespace parley {

namespace {

class change_uploader {
public:
  change_uploader(const change_range& range, const upload_source& from, checked_objects& to,
                  shipment& out)
      : range_(range), from_(from), to_(to), out_(out) {
    // nop
  }

  status run(const change_backlog& backlog) {
    for (uint8_t i = 0; i < shard_count; ++i)
      if (range_.shards[i])
        add_shard(backlog, {i});
    end_piece();
    for (size_t number = 0; auto& [file, shard] : files_)
      begin([this, x = new_file{shard, file},
             name = range_.prefix + "f" + std::to_string(number++) + "."] {
        return upload_file(x, name);
      });
    wait_until_left(0);
    return failure_;
  }

private:
  void add_shard(const change_backlog& backlog, shard_id shard) {
    for (auto at = range_.after[shard.value]; failure_.ok() && at < range_.upto[shard.value];) {
      auto change = backlog.next(shard, at);
      if (!change) {
        failure_ = {ec::retry, "the target takes changes more slowly than they come"};
        return;
      }
      at = change->position;
      for (auto& x : change->files)
        files_.emplace(x.file, x.shard);
      piece_bytes_ += change->entry.size_bytes();
      piece_.entries.push_back(std::move(change->entry));
      if (piece_bytes_ >= limits::backup_piece_bytes_max)
        end_piece();
    }
  }

  void end_piece() {
    if (std::exchange(piece_bytes_, 0) == 0)
      return;
    out_.pieces.push_back(range_.prefix + "p" + std::to_string(out_.pieces.size()));
    begin([this, name = out_.pieces.back(), piece = std::exchange(piece_, {})] {
      return put(name, encode(piece).bytes());
    });
  }

  status upload_file(const new_file& x, const std::string& name) {
    auto read = from_.open_file(x.shard, x.file);
    std::string bytes;
    for (uint64_t part = 0; part < parts_of(x.file); ++part) {
      auto done = read(part, bytes);
      if (done.code == ec::unknown_file || done.code == ec::file_damaged)
        return excuse_missing(x);
      if (done.ok())
        done = put(name + std::to_string(part), bytes);
      if (!done.ok())
        return done;
    }
    std::lock_guard lock{mutex_};
    out_.files.push_back({x.file, name});
    return {};
  }

  status put(const std::string& name, std::string_view bytes) {
    auto done = to_.put(name, bytes);
    return done.ok() ? from_.pace(bytes.size(), bytes.size()) : done;
  }

  status excuse_missing(const new_file& x) const {
    std::vector<file_ref> needed;
    auto read = needed_files{x.shard, x.file.id()}.read_page(from_.rows, needed);
    if (!read.ok() || needed.empty() || from_.allow_missing_files)
      return read;
    return {
      ec::unknown_file,
      "the file " + to_hex(x.file.hash_bytes())
        + " is missing or damaged; if it is lost for good, give the schedule --allow-missing-files"};
  }

  void begin(std::function<status()> upload) {
    wait_until_left(limits::backup_threads - 1);
    if (failure_.ok())
      running_.push_back(std::async(to_.store().launch_policy(), std::move(upload)));
  }

  void wait_until_left(size_t count) {
    for (; running_.size() > count; running_.pop_front())
      if (auto done = running_.front().get(); failure_.ok())
        failure_ = done;
  }

  const change_range& range_;
  const upload_source& from_;
  checked_objects& to_;
  shipment& out_;
  std::mutex mutex_; ///< Guards the files of `out_`.
  backup_piece piece_;
  size_t piece_bytes_ = 0;
  std::map<file_ref, shard_id> files_;
  status failure_;
  std::deque<std::future<status>> running_;
};

} // namespace

status upload_changes(const change_backlog& backlog, const change_range& range,
                      const upload_source& from, checked_objects& to, shipment& out) {
  return change_uploader{range, from, to, out}.run(backlog);
}

} // namespace parley
