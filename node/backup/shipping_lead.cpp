#include "node/backup/shipping_lead.hpp"

#include "actors/log.hpp"
#include "node/backup/backup_schedule.hpp"
#include "persistence/backup/cluster/restore_point.hpp"
#include "persistence/objects/pause.hpp"
#include "persistence/secrets.hpp"

#include <utility>

namespace parley {

shipping_lead::shipping_lead(const backup_context& context, directory& dir, step_asker ask,
                             std::string target, uint64_t term, const shipping_state& known)
    : context_(context), dir_(dir), ask_(std::move(ask)), target_(std::move(target)), term_(term),
      state_{.shipped = known.shipped}, beat_(first_beat_of(term)),
      complete_at_(std::chrono::steady_clock::now() - std::chrono::milliseconds{known.lag_ms}),
      thread_([this](const std::stop_token& stop) { run(stop); }) {
  // nop
}

void shipping_lead::run(const std::stop_token& stop) {
  std::stop_callback ends_requests{stop, [this] { kept_.stop(); }};
  dir_.backlog->raise_beat(beat_);
  for (status found; !(found = find_last_shipment()).ok();) {
    report(found);
    is_starting_ = false;
    if (!pause_for(limits::shipment_every, stop))
      return;
  }
  report({}); // The answers set the clock.
  metronome beats{*dir_.backlog, clock_, term_};
  for (uint64_t seen = 0;;) {
    auto moments = beats.wait(seen, stop);
    if (moments.empty())
      return;
    if (seen = moments.back().beat; !is_due(seen))
      continue;
    beat_ = seen;
    auto has_tried_enough = moments.size() >= limits::backup_attempts;
    auto done = ship(std::move(moments), stop);
    beats.forget_up_to(state_.beat);
    report(done);
    if (done.code != ec::retry || has_tried_enough)
      is_starting_ = false;
  }
}

/// A single node has lost the count of its writes, and a damaged shipment ends its chain. Then the
/// state stays empty, which the first cut takes for a gap.
status shipping_lead::find_last_shipment() {
  auto by = dir_.standing();
  if (!by)
    return {ec::retry, "this node has not joined its cluster yet"};
  std::shared_ptr<backup_target> target;
  std::vector<std::string> unused;
  std::vector<shipment_name> all;
  auto done = context_.check(target_);
  if (done.ok())
    done = kept_.open(context_.place_of(target_), target);
  if (done.ok())
    done = target->admit(*by, unused);
  if (done.ok())
    done = shipments::list(*target, by->self.id, all);
  if (!done.ok() || all.empty())
    return done;
  auto& name = all.back();
  if (name.beat >= first_beat_of(term_ + 1))
    return {
      ec::retry,
      target_
        + " has changes of a later leader of shard 0; if that lasts, these nodes run on old copies of their disks: schedule a new target"};
  dir_.backlog->raise_beat(name.beat);
  if (name.beat < first_beat_of(1))
    return {};
  shipment last;
  if (done = shipments::read(*target, name, last); !done.ok())
    return is_damage_in_backup(done) ? status{} : done;
  chain_ = last.chain;
  state_.beat = name.beat;
  state_.positions = std::move(last.positions);
  return {};
}

bool shipping_lead::is_due(uint64_t beat) const {
  auto is_in_a_hurry = !is_failing_ && dir_.backlog->bytes() > limits::backlog_hurries_from;
  return is_starting_ || dir_.draining || is_in_a_hurry
         || std::chrono::seconds{beat - beat_} >= limits::shipment_every;
}

status shipping_lead::ship(std::vector<beat_moment> moments, const std::stop_token& stop) {
  auto began = std::chrono::steady_clock::now();
  shipment next{.chain = chain_, .moments = std::move(moments)};
  std::vector<node_id> busy;
  auto has_gap = false;
  std::shared_ptr<backup_target> target;
  auto done = kept_.open(context_.place_of(target_), target);
  if (done.ok())
    done = cut(next, busy, has_gap, stop);
  if (has_gap)
    next.chain = beat_;
  else if (done.ok())
    done = collect(busy, next, stop);
  auto is_idle = !has_gap && busy.empty() && !has_tail_
                 && std::chrono::seconds{beat_ - state_.beat} < limits::idle_shipment_every;
  if (done.ok() && !is_idle)
    done = write(next, *target);
  if (done.ok())
    done = look_for_backup(*target);
  if (!done.ok() || !backup_)
    return done;
  complete_at_ = began;
  state_.shipped = state_.beat > backup_->beat ? written_ : backup_->time;
  return {};
}

/// Sets `busy` to the nodes that have changes.
status shipping_lead::cut(shipment& next, std::vector<node_id>& busy, bool& has_gap,
                          const std::stop_token& stop) {
  while (dir_.backlog->is_writing_before(beat_))
    if (!pause_for(limits::shipment_looks_every, stop))
      return {ec::stopping, {}};
  node_parts parts;
  auto asked = ask(verb::cut, {}, parts);
  next.positions.resize(shard_count);
  for (auto& [node, part] : parts) {
    if (part.share.positions.size() != shard_count)
      continue;
    has_gap = has_gap || part.has_gap;
    next.until = std::max(next.until, part.time);
    auto is_busy = false;
    for (size_t i = 0; i < shard_count; ++i)
      if (part.shards[i]) {
        next.positions[i] = part.share.positions[i];
        is_busy = is_busy || has_gap || next.positions[i] != state_.positions[i];
      }
    if (is_busy)
      busy.push_back(node);
  }
  if (dir_.backlog->beat() >= first_beat_of(term_ + 1))
    return {ec::stopping, {}};
  auto covered = check_cover(parts, "has no leader that answers");
  return covered.ok() || asked.ok() ? covered : asked; // A node that refuses may lead nothing.
}

status shipping_lead::collect(std::vector<node_id> busy, shipment& next,
                              const std::stop_token& stop) {
  while (!busy.empty()) {
    node_parts parts;
    if (auto asked = ask(verb::ship, busy, parts); !asked.ok())
      return asked;
    for (auto& [node, part] : parts)
      if (part.ended) {
        std::ranges::move(part.share.pieces, std::back_inserter(next.pieces));
        std::ranges::move(part.share.files, std::back_inserter(next.files));
        std::erase(busy, node);
      }
    if (!busy.empty() && !pause_for(limits::shipment_looks_every, stop))
      return {ec::stopping, {}};
  }
  return {};
}

status shipping_lead::write(shipment& next, backup_target& to) {
  auto begins_chain = next.chain != chain_;
  next.format = dir_.format;
  next.service_token = read_hex(context_.local.data_dir / "service.token").value_or("");
  shipment_name name{dir_.incarnation_id, beat_, begins_chain ? 0 : state_.beat,
                     next.moments.back().time};
  if (auto put = to.objects().put(name.path(), encode(next).bytes()); !put.ok())
    return put;
  if (begins_chain) {
    log::info("event=shipping-begins target={}", target_);
    backup_.reset();
    looked_at_ = -1;
  }
  chain_ = next.chain;
  written_ = name.time;
  has_tail_ = !next.pieces.empty();
  state_.beat = beat_;
  state_.positions = next.positions;
  if (begins_chain)
    report({}); // The nodes must know the shipment before a backup is asked for.
  return {};
}

/// A restore begins with the newest backup, so the chain must continue that one. The target is
/// asked for each backup that the settings note, and now and then whether it still has that one.
status shipping_lead::look_for_backup(backup_target& in) {
  auto noted = newest_backup_in(dir_.operations());
  auto is_known = noted == looked_at_;
  auto now = std::chrono::steady_clock::now();
  if (is_known && (!backup_ || now < looks_again_at_))
    return {};
  backup_manifest newest;
  std::vector<std::string> unused;
  auto read = in.read_newest(0, newest, unused);
  auto has_lost_key = is_known && read.code == ec::forbidden; // The chain is whole once it is back.
  if (has_lost_key || (!read.ok() && !is_damage_in_backup(read)))
    return read;
  backup_.reset();
  if (read.ok() && newest.incarnation.id == dir_.incarnation_id && newest.after >= chain_)
    backup_ = {newest.beat, newest.time};
  looks_again_at_ = now + limits::shipping_checks_backup_every;
  if (is_known && !backup_) {
    state_.shipped = 0;
    state_.positions.clear(); // The shipments may be gone, too, so a new chain begins.
    return {ec::unknown_file, target_ + " has lost the backup that the changes continue"};
  }
  wants_backup_since_ = backup_ ? 0 : wall_clock();
  looked_at_ = noted;
  return {};
}

void shipping_lead::report(const status& done) {
  if (done.code == ec::stopping)
    return;
  if (!done.ok() && !is_failing_)
    log::warn("event=shipping-failed text={}", done.text);
  if (done.ok() && is_failing_)
    log::info("event=shipping-resumed");
  is_failing_ = !done.ok();
  state_.failure = done.ok() && wants_backup_since_ != 0
                     ? "the shipped changes can be restored once the next backup is made"
                     : done.text;
  state_.lag_ms = static_cast<uint64_t>((std::chrono::steady_clock::now() - complete_at_)
                                        / std::chrono::milliseconds{1});
  node_parts unused;
  (void)ask(verb::report, {}, unused); // A node that misses it gets the next one.
}

status shipping_lead::ask(verb what, const std::vector<node_id>& nodes, node_parts& out) {
  auto plan = dir_.operations().schedule;
  plan.target = target_;
  return ask_round(ask_, nodes, {what, beat_, plan, context_.name_of_key(), state_}, clock_, out);
}

} // namespace parley
