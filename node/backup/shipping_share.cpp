#include "node/backup/shipping_share.hpp"

#include "persistence/backup/cluster/shipments.hpp"

#include <utility>

namespace parley {

bool shipping_share::upload::has_ended() const {
  return !result.valid() || result.wait_for(std::chrono::seconds{}) == std::future_status::ready;
}

shipping_share::shipping_share(const backup_context& context, directory& dir)
    : context_(context), dir_(dir) {
  follow_schedule();
}

shipping_share::~shipping_share() {
  kept_.stop();
}

/// A node keeps its changes until it has read the settings, and while a takeover is about to resume
/// the schedule, so that its start leaves no gap.
void shipping_share::follow_schedule() {
  auto is_known = dir_.settings_known().ok();
  auto known = dir_.operations();
  auto& plan = known.schedule;
  auto will_ship = known.takeover.is_under_way() && known.takeover.paused_schedule.continuous;
  dir_.backlog->keep(plan.continuous || will_ship || !is_known);
  if (auto target = plan.continuous ? plan.target : ""; target != target_) {
    target_ = target;
    state_ = {};
    reported_at_ = std::chrono::steady_clock::now();
  }
}

void shipping_share::look_after() {
  dir_.backlog->tidy();
  std::lock_guard lock{mutex_};
  follow_schedule();
  uploads_.remove_if([this](const upload& x) { return &x != &uploads_.back() && x.has_ended(); });
}

std::optional<shipping_state> shipping_share::state_at(const std::string& target) const {
  std::lock_guard lock{mutex_};
  if (target_.empty() || target != target_)
    return std::nullopt;
  auto result = state_;
  result.lag_ms += static_cast<uint64_t>((std::chrono::steady_clock::now() - reported_at_)
                                         / std::chrono::milliseconds{1});
  return result;
}

status shipping_share::take(const admin::backup_step& x, admin::backup_part& part) {
  using verb = admin::backup_step::verb;
  std::lock_guard lock{mutex_};
  if (x.what == verb::ship)
    return ship(x, part);
  follow_schedule();
  if (x.id / first_beat_of(1) < dir_.backlog->beat() / first_beat_of(1))
    return {ec::retry, "shard 0 has a newer leader"};
  if (x.what == verb::cut)
    return part.shards.any() ? cut(x, part) : status{};
  if (x.plan.target == target_)
    note(x.shipping);
  return {};
}

status shipping_share::cut(const admin::backup_step& x, admin::backup_part& part) {
  if (x.plan.target != target_)
    return {ec::retry, "it has not got the schedule yet"};
  if (auto usable = context_.admit(x); !usable.ok())
    return usable;
  auto& after = x.shipping.positions;
  part.has_gap = after.size() != shard_count;
  for (uint8_t i = 0; i < shard_count; ++i) {
    part.share.positions.push_back(dir_.backlog->last({i}));
    part.has_gap = part.has_gap || (part.shards[i] && !dir_.backlog->continues({i}, after[i]));
  }
  if (!uploads_.empty())
    uploads_.back().thread.request_stop();
  if (!part.has_gap)
    uploads_.push_back({x.id,
                        {part.shards, after, part.share.positions,
                         shipment_name{dir_.incarnation_id, x.id}.prefix_of(dir_.self)}});
  return {};
}

/// Begins at the first call.
status shipping_share::ship(const admin::backup_step& x, admin::backup_part& part) {
  if (uploads_.empty() || uploads_.back().beat != x.id)
    return {ec::retry, "it has restarted, or has begun another shipment"};
  auto& current = uploads_.back();
  if (!current.result.valid()) {
    std::packaged_task<status(std::stop_token)> task{
      [this, &current, plan = x.plan](const std::stop_token& stop) {
        return run(current, plan, stop);
      }};
    current.result = task.get_future();
    current.thread = std::jthread{std::move(task)};
  }
  part.ended = current.has_ended();
  if (!part.ended)
    return {};
  part.share = current.share;
  return current.result.get();
}

status shipping_share::run(upload& x, const backup_plan& plan, const std::stop_token& stop) {
  std::shared_ptr<backup_target> target;
  if (auto opened = kept_.open(context_.place_of(plan.target), target); !opened.ok())
    return opened;
  std::once_flag fetched;
  auto open_file = [this, &fetched, &stop](shard_id shard, const file_ref& file) {
    return context_.open_file(shard, file, fetched, stop);
  };
  auto pace = [&stop](uint64_t, uint64_t) {
    return stop.stop_requested() ? status{ec::retry, "it has begun another shipment"} : status{};
  };
  return upload_changes(*dir_.backlog, x.range,
                        {*context_.local.rows, open_file, pace, plan.allow_missing_files},
                        target->objects(), x.share);
}

void shipping_share::note(const shipping_state& x) {
  state_ = x;
  reported_at_ = std::chrono::steady_clock::now();
  for (uint8_t i = 0; x.positions.size() == shard_count && i < shard_count; ++i)
    dir_.backlog->drop({i}, x.positions[i]);
}

} // namespace parley
