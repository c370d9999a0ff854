#include "node/backup/backup_share.hpp"

#include "actors/log.hpp"
#include "node/backup/backup_pace.hpp"
#include "persistence/backup/cluster/shard_upload.hpp"
#include "schema/limits/backups.hpp"

#include <atomic>
#include <ctime>
#include <optional>
#include <thread>
#include <utility>

namespace parley {

namespace {

std::chrono::nanoseconds cpu_time_of_thread() {
  timespec now{};
  ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
  return std::chrono::seconds{now.tv_sec} + std::chrono::nanoseconds{now.tv_nsec};
}

} // namespace

/// Uploads the shards of one snapshot on a few threads.
class backup_share::upload {
public:
  upload(const backup_context& context, shard_layouts& layouts, const admin::backup_step& order)
      : context_(context), layouts_(layouts), id_(order.id), plan_(order.plan), key_(order.key),
        place_(context.place_of_job(plan_.target, order.key)), kept_(context.files->keep_all()),
        pace_(plan_.rate, stop_.get_token()) {
    part_.results.resize(shard_count);
  }

  ~upload() {
    cancel();
  }

  uint64_t id() const noexcept {
    return id_;
  }

  void cancel() {
    stop_.request_stop();
  }

  /// Releases before format 13 would restore a backup without its deltas.
  void take_moment(shard_set shards, const directory& dir) {
    if (moment_)
      return;
    part_.shards = shards;
    auto has_deltas = dir.agreed_format >= record::format_with_timelines;
    auto taken = dir.changed_rows->take(*context_.local.rows, has_deltas ? shards : shard_set{});
    history_ = layouts_.begin(plan_.target + "\n" + key_, taken, wall_clock());
    moment_ = std::move(taken.rows);
  }

  /// Begins at the first call.
  status go_on(admin::backup_part& out) {
    if (!moment_)
      return {ec::retry, "it has no snapshot of this backup"};
    if (!target_) {
      auto opened = backup_target::open(place_, stop_.get_token(), target_);
      if (!opened.ok())
        return opened;
      for (running_ = limits::backup_threads; threads_.size() < limits::backup_threads;)
        threads_.emplace_back([this] { upload_shards(); });
    }
    std::lock_guard lock{mutex_};
    out = part_;
    out.ended = running_ == 0;
    return failure_;
  }

private:
  void upload_shards() {
    upload_source from{
      *moment_,
      [this](shard_id shard, const file_ref& file) {
        return context_.open_file(shard, file, fetched_, stop_.get_token());
      },
      [this](uint64_t read, uint64_t uploaded) { return count(read, uploaded); },
      plan_.allow_missing_files,
      [](const std::string& why) { log::warn("event=backup-object-replaced text={}", why); },
      [this](const std::function<status()>& check) { return measure(check); }};
    status done;
    for (size_t i = 0; done.ok() && (i = next_shard_++) < shard_count;) {
      shard_backup result;
      if (part_.shards[i])
        done = upload_one(from, {static_cast<uint8_t>(i)}, result);
      std::lock_guard lock{mutex_};
      part_.results[i] = std::move(result);
    }
    std::lock_guard lock{mutex_};
    if (--running_ == 0 && done.ok() && failure_.ok())
      log::info("event=backup-share-uploaded shards={} uploaded={} check-cpu-ms={}",
                part_.shards.count(), part_.uploaded, checks_took_ / std::chrono::milliseconds{1});
    if (done.ok() || !failure_.ok())
      return;
    // `retry` would have the attempt repeated, but the target's requests were repeated already.
    failure_ = {done.code == ec::retry ? ec::storage_failed : done.code, done.text};
    cancel();
  }

  status upload_one(const upload_source& from, shard_id shard, shard_backup& out) {
    shard_layout layout;
    auto done = upload_shard(from, shard, history_.shards[shard.value], *target_, out, layout);
    if (done.ok())
      layouts_.keep(history_.number, shard, std::move(layout));
    return done;
  }

  status measure(const std::function<status()>& check) {
    auto began = cpu_time_of_thread();
    auto done = check();
    auto took = cpu_time_of_thread() - began;
    std::lock_guard lock{mutex_};
    checks_took_ += took;
    return done;
  }

  status count(uint64_t read, uint64_t uploaded) {
    {
      std::lock_guard lock{mutex_};
      part_.read += read;
      part_.uploaded += uploaded;
    }
    return pace_.pay(read);
  }

  const backup_context& context_;
  shard_layouts& layouts_;
  uint64_t id_;
  backup_plan plan_;
  std::string key_; ///< Its name.
  object_place place_;
  std::shared_ptr<const void> kept_;
  std::stop_source stop_;
  backup_pace pace_;
  std::unique_ptr<const row_view> moment_;
  shard_layouts::attempt history_;
  std::unique_ptr<backup_target> target_;
  std::once_flag fetched_;
  std::atomic<size_t> next_shard_{0};

  std::mutex mutex_;
  admin::backup_part part_;
  status failure_;
  std::chrono::nanoseconds checks_took_{};
  size_t running_ = 0;
  std::vector<std::jthread> threads_; ///< They end before the other members.
};

backup_share::backup_share(backup_context context, directory& dir)
    : context_(std::move(context)), dir_(dir) {
  // nop
}

backup_share::~backup_share() = default;

status backup_share::take(const admin::backup_step& x, admin::backup_part& part) {
  using verb = admin::backup_step::verb;
  std::lock_guard lock{mutex_};
  if (x.what == verb::prepare)
    return prepare(x);
  if (!current_ || current_->id() != x.id)
    return {ec::retry, "it has restarted, or has given this backup up"};
  asked_at_ = std::chrono::steady_clock::now();
  if (x.what == verb::hold)
    current_->take_moment(part.shards, dir_);
  if (x.what == verb::drop)
    drop();
  return x.what == verb::copy ? current_->go_on(part) : status{};
}

status backup_share::prepare(const admin::backup_step& x) {
  if (auto usable = context_.admit(x); !usable.ok())
    return usable;
  drop();
  current_ = std::make_unique<upload>(context_, layouts_, x);
  asked_at_ = std::chrono::steady_clock::now();
  return {};
}

void backup_share::drop() {
  if (!current_)
    return;
  current_->cancel();
  dropped_.push_back(std::move(current_));
}

void backup_share::look_after() {
  std::unique_lock lock{mutex_};
  if (std::chrono::steady_clock::now() >= asked_at_ + limits::backup_share_for)
    drop();
  auto ending = std::exchange(dropped_, {});
  lock.unlock();
}

} // namespace parley
