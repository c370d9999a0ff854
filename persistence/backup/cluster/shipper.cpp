#include "persistence/backup/cluster/shipper.hpp"

#include "persistence/objects/fence.hpp"
#include "schema/limits/shipping.hpp"

#include <utility>

namespace parley {

shipper::shipper(uint64_t term, time_us shipped, bool has_restored_state, timekeeper clock)
    : term_(term), has_restored_state_(has_restored_state), clock_(std::move(clock)),
      state_{.shipped = shipped} {
  // nop
}

/// A single node has lost the count of its writes, and a damaged shipment ends its chain. Then the
/// state stays empty, which the first cut takes for a gap.
status shipper::begin(backup_target& in, const shipping_inputs& now, uint64_t& beat) {
  auto id = now.claim.by.self.id;
  std::vector<std::string> unused;
  std::vector<shipment_name> all;
  auto done = in.admit(now.claim.by, unused);
  if (done.ok())
    done = hold_timeline(in, now.claim, clock_);
  if (done.ok())
    done = shipments::list(in, id, all);
  beat = all.empty() ? beat_of_restored_state : all.back().beat;
  if (!done.ok())
    return done;
  if (all.empty() && has_restored_state_) {
    std::vector<timeline> timelines;
    uint64_t last_number = 0;
    if (done = read_timelines(in, timelines, last_number); done.ok() && find_start(timelines, id)) {
      state_.beat = chain_ = beat_of_restored_state;
      state_.positions.assign(shard_count, 0);
    }
    return done;
  }
  if (beat >= first_beat_of(term_ + 1))
    return {ec::retry, in.objects().target()
                         + " has changes of a later leader of shard 0; if that lasts, these nodes"
                           " run on old copies of their disks: schedule a new target"};
  if (beat < first_beat_of(1))
    return {};
  shipment last;
  if (done = shipments::read(in, all.back(), last); !done.ok())
    return is_damage_in_backup(done) ? status{} : done;
  chain_ = last.chain;
  state_.beat = beat;
  state_.positions = std::move(last.positions);
  return {};
}

/// The check for the fence follows the write. A takeover reads the target after it has fenced, so
/// it finds all that is reported here.
status shipper::ship(backup_target& to, shipping_nodes& nodes, const shipping_inputs& now,
                     std::vector<beat_moment> moments) {
  auto beat = moments.back().beat;
  shipping_cut cut;
  auto done = nodes.cut(beat, cut);
  shipment next{cut.has_gap ? beat : chain_, cut.positions, std::move(moments)};
  next.until = cut.until;
  auto has_changes = !cut.has_gap && cut.positions != state_.positions;
  if (done.ok() && has_changes)
    done = nodes.upload(next);
  auto is_idle = !cut.has_gap && !has_changes && !has_tail_
                 && std::chrono::seconds{beat - state_.beat} < limits::idle_shipment_every;
  if (done.ok() && !is_idle)
    done = write(to, now, next);
  if (done.ok())
    done = look_for_anchor(to, now);
  if (!done.ok() || !anchor_)
    return done;
  auto newest = state_.beat > anchor_->beat ? written_ : anchor_->time;
  if (newest != state_.shipped)
    done = check_fence(to.objects(), now.claim.by);
  if (done.ok())
    state_.shipped = newest;
  return done;
}

status shipper::write(backup_target& to, const shipping_inputs& now, shipment& next) {
  auto begins_chain = next.chain != chain_;
  auto [beat, time] = next.moments.back();
  next.format = now.format;
  next.service_token = now.service_token;
  next.options = now.options;
  shipment_name name{now.claim.by.self.id, beat, begins_chain ? 0 : state_.beat, time};
  if (auto put = to.objects().put(name.path(), encode(next).bytes()); !put.ok())
    return put;
  if (begins_chain) {
    anchor_.reset();
    looked_at_ = -1;
  }
  chain_ = next.chain;
  written_ = time;
  has_tail_ = !next.pieces.empty();
  state_.beat = beat;
  state_.positions = next.positions;
  return {};
}

/// The target is asked after each backup and each failed verification that the settings note, and
/// now and then whether the chain is still whole.
status shipper::look_for_anchor(backup_target& in, const shipping_inputs& now) {
  auto is_known = now.last_backup == looked_at_;
  if (is_known && (!anchor_ || (now.steady < looks_again_at_ && now.last_failure == failure_seen_)))
    return {};
  auto id = now.claim.by.self.id;
  uint64_t damaged = 0;
  std::optional<beat_moment> found;
  auto done = shipments::find_damage(in, id, damaged);
  if (done.ok())
    done = find_anchor(in, id, found);
  auto has_lost_key = is_known && done.code == ec::forbidden; // The chain is whole once it is back.
  if (has_lost_key || (!done.ok() && !is_damage_in_backup(done)))
    return done;
  looks_again_at_ = now.steady + limits::shipping_checks_backup_every;
  failure_seen_ = now.last_failure;
  if (damaged >= chain_)
    return end_chain(
      {ec::file_damaged, "a verification has found damage in " + in.objects().target()});
  if (is_known && !found)
    return end_chain(
      {ec::unknown_file, in.objects().target() + " has lost the backup that the changes continue"});
  anchor_ = found;
  wants_backup_since_ = anchor_ ? 0 : clock_.now();
  looked_at_ = now.last_backup;
  return {};
}

/// A restore begins with the incarnation's newest backup, so the chain must continue that one.
status shipper::find_anchor(backup_target& in, uint64_t id, std::optional<beat_moment>& out) const {
  std::optional<backup_manifest> own;
  status unreadable;
  auto done = in.visit_backups(backup_target::current, [&](listed_backup& x) {
    if (x.state.ok() && x.manifest.incarnation.id == id)
      own = std::move(x.manifest);
    else if (x.state.code == ec::forbidden)
      unreadable = x.state;
    return !own;
  });
  if (own && own->after >= chain_)
    out = {own->beat, own->time};
  if (!done.ok() || own)
    return done;
  if (chain_ != beat_of_restored_state)
    return unreadable;
  std::vector<timeline> timelines;
  uint64_t last_number = 0;
  done = read_timelines(in, timelines, last_number);
  auto start = find_start(timelines, id);
  if (!done.ok() || start == nullptr)
    return done;
  backup_manifest base;
  if (done = in.find(start->record.path.author, start->record.path.backup_time, base); done.ok())
    out = {beat_of_restored_state, start->record.moment};
  return done;
}

status shipper::end_chain(status why) {
  anchor_.reset();
  state_.shipped = 0;
  state_.positions.clear(); // The next cut takes that for a gap.
  return why;
}

} // namespace parley
