#include "persistence/backup/cluster/restore_job.hpp"

#include "persistence/backup/cluster/abandoned_changes.hpp"
#include "persistence/backup/cluster/access_review.hpp"
#include "persistence/backup/cluster/restore_checkpoint.hpp"
#include "persistence/backup/restored_state.hpp"
#include "persistence/objects/fence.hpp"
#include "persistence/secrets.hpp"
#include "schema/backoff.hpp"
#include "schema/id_text.hpp"
#include "schema/limits/backups.hpp"

#include <array>
#include <utility>

namespace parley {

restore_job::restore_job(backup_target& from, restore_order order, timekeeper clock)
    : target_(from), order_(std::move(order)), clock_(std::move(clock)) {
  if (order_.is_late() && !order_.wish.names_time())
    order_.wish.before = order_.running.restored_from + 1;
}

status restore_job::choose(std::vector<std::string>& skipped) {
  auto done = choose_like_peers(order_.wish, from_, skipped);
  note_.last_timeline = from_.last_timeline;
  return done.ok() ? check_restore_choice(from_.manifest.incarnation, order_.choice) : done;
}

/// After a rival's takeover two timelines may have a state of the same moment.
status restore_job::choose_like_peers(restore_wish wish, stored_backup& out,
                                      std::vector<std::string>& skipped) const {
  auto done = choose_restore(target_, wish, out, skipped);
  if (!done.ok() || !order_.is_late() || out.manifest.incarnation.id == order_.running.parent)
    return done;
  wish.live = order_.running.parent;
  return choose_restore(target_, wish, out, skipped);
}

bool restore_job::must_catch_up() const {
  return order_.choice == restore_as::takeover && !order_.wish.names_time() && from_.is_shipping();
}

std::string restore_job::warning_of_loss() const {
  if (order_.choice != restore_as::takeover || must_catch_up() || order_.is_late())
    return {};
  return "if the original still runs, it accepts writes until this takeover has loaded and fences"
         " it, and all writes after "
         + in_utc(from_.manifest.time) + " will be lost: stop the original first";
}

std::vector<std::string> restore_job::abandoned_changes() const {
  std::vector<rollback> rollbacks;
  if (order_.choice != restore_as::copy)
    add_rollbacks(from_, order_.wish.names_time(), order_.is_late(), rollbacks);
  stored_backup later;
  std::vector<std::string> unused;
  if (rollbacks.empty() || rollbacks.front().until == 0
      || !choose_restore(target_, {.before = rollbacks.front().until + 1}, later, unused).ok())
    return {};
  return describe_abandoned(from_, later);
}

size_t restore_job::loaded_shards(const row_view& rows, shard_set shards) const {
  uint8_t loaded = 0;
  return read_checkpoint(rows, from_, shards, loaded).ok()
           ? (shards << (shard_count - loaded)).count()
           : 0;
}

status restore_job::load(const restore_site& to) {
  site_ = &to;
  shipped_settings_ = {};
  uint8_t loaded = 0;
  auto done = read_checkpoint(to.rows, from_, to.shards, loaded);
  return done.ok() ? resume_shards(from_, loaded, to, shipped_settings_) : done;
}

// -- fencing ----------------------------------------------------------------------------------

status restore_job::fence_and_catch_up(const founders& who) {
  founders_meeting meeting{target_.objects().store(), who,
                           in_hex(from_.live) + in_hex(note_.last_timeline), clock_};
  auto done = remove_stale_votes(meeting);
  if (done.ok())
    done = meeting.await_majority(order_.running, [&] { return check_rivals(meeting); });
  stored_backup final;
  if (std::vector<std::string> unused; done.ok() && order_.is_late()) {
    done = choose_like_peers({.before = order_.running.restored_from + 1}, final, unused);
  } else if (done.ok()) {
    if (done = fence(meeting); !done.ok() || !must_catch_up())
      return done;
    done = insist([&] { return choose_final(meeting, final); });
  }
  return done.ok() ? catch_up(std::move(final)) : done;
}

/// Founders vote after they have fenced. So votes without the fence are from a takeover that an
/// operator has undone.
status restore_job::remove_stale_votes(const founders_meeting& meeting) const {
  std::vector<std::string> votes;
  if (auto listed = meeting.list_votes(votes); !listed.ok() || votes.empty())
    return listed;
  auto unfenced = check_fence(target_.objects(), {from_.manifest.deployment, {from_.live}});
  if (unfenced.ok())
    return target_.objects().store().remove_all(votes);
  return unfenced.code == ec::revoked ? status{} : unfenced;
}

/// The other founders may have claimed a timeline by now, but then they have voted, too.
status restore_job::check_rivals(const founders_meeting& meeting) const {
  std::vector<timeline> recorded;
  std::vector<std::string> votes;
  uint64_t last_timeline = 0;
  auto done = read_timelines(target_, recorded, last_timeline);
  if (done.ok())
    done = meeting.list_votes(votes);
  if (!done.ok())
    return done;
  if ((last_timeline != from_.last_timeline || recorded.size() != from_.timelines) && votes.empty())
    return {ec::conflict, "another deployment has taken over in " + target_.objects().target()
                            + " during this restore; to replace that one, restore again"};
  return {};
}

status restore_job::fence(const founders_meeting& meeting) {
  if (auto alone = check_rivals(meeting); !alone.ok())
    return alone;
  has_fenced_ = true;
  return insist(
    [this] { return put_fence(target_.objects(), from_.standing_of(order_.choice), from_.live); });
}

/// The original serves no more once it is fenced, so giving up would only prolong the outage.
status restore_job::insist(const std::function<status()>& step) const {
  for (unsigned tries = 0;; ++tries) {
    auto done = step();
    if (done.code != ec::retry || !has_fenced_)
      return done;
    if (!clock_.pause(doubled(limits::s3_first_pause, tries, limits::s3_longest_pause)))
      return {ec::stopping, "stopped while restoring"};
  }
}

/// The original reports a shipment only if it finds no fence afterwards, so the first choice has
/// all that it has reported. The pause lets it write one more.
status restore_job::choose_final(const founders_meeting& meeting, stored_backup& out) {
  std::vector<std::string> unused;
  restore_wish wish{.live = from_.live};
  auto done = choose_restore(target_, wish, out, unused);
  if (done.ok() && clock_.now() - out.manifest.time < in_us(limits::original_is_live_within))
    done = clock_.pause(limits::last_shipment_awaited_for)
             ? choose_restore(target_, wish, out, unused)
             : status{ec::stopping, "stopped while restoring"};
  auto moment = out.manifest.time;
  if (done.ok())
    done = meeting.agree_on(moment);
  wish.before = moment + 1;
  return done.ok() && moment != out.manifest.time ? choose_restore(target_, wish, out, unused)
                                                  : done;
}

/// The two last shipments that were loaded may have entries of later moments.
status restore_job::catch_up(stored_backup to) {
  if (to.path == from_.path)
    return {};
  auto continues = false;
  if (auto rebased = insist([&] { return rebase_restore(from_, to, continues); }); !rebased.ok())
    return rebased;
  auto first = from_.changes.size() - std::min<size_t>(from_.changes.size(), 2);
  from_ = std::move(to);
  if (!continues)
    return insist([this] { return load(*site_); });
  auto checkpoint = checkpoint_of_restore(from_, site_->shards, shard_count);
  if (auto written = site_->rows.write({&checkpoint, 1}); !written.ok())
    return written;
  return insist([this, first] { return load_changes(from_, first, *site_, shipped_settings_); });
}

// -- the end ----------------------------------------------------------------------------------

/// Every founder must write the same bytes, also one that does not load shard 0.
status restore_job::read_settings(cluster_settings& out) const {
  auto at = keys::settings({0});
  std::map<key, frame> rows;
  if (!shipped_settings_.empty())
    rows[at] = shipped_settings_;
  else if (auto read = read_backup_rows(from_, {0}, at.bytes().substr(1, 1), rows); !read.ok())
    return read;
  if (!rows.contains(at))
    return {};
  auto known = decode_settings(rows[at].bytes());
  if (!known)
    return {ec::file_damaged, "the settings in the backup are damaged"};
  out = *known;
  return {};
}

status restore_job::finish() {
  cluster_settings before;
  if (auto read = insist([&] { return read_settings(before); }); !read.ok())
    return read;
  auto& made = from_.manifest;
  auto& rollbacks = before.operations.unreviewed;
  add_rollbacks(from_, order_.wish.names_time(), order_.is_late(), rollbacks);
  note_ = {made.time,
           target_.objects().target(),
           note_.last_timeline,
           from_.path,
           review_access(target_, rollbacks, site_->progress),
           std::max(order_.wish.at, order_.wish.before),
           made.options,
           clock_.now()};
  auto settings = settings_after_restore(
    std::move(before), {order_.choice, made.time, std::max(made.time, made.until)});
  auto next = from_.standing_of(order_.choice).self;
  auto ending = rows_of_node(made, next, site_->shards, encode(settings));
  ending.put(keys::restore_note(), encode(note_));
  auto done = site_->progress(0); // The review takes a stop for a gap.
  if (done.ok() && next.copy)
    done = end_service_tokens(site_->rows, ending);
  else if (done.ok() && made.incarnation.id != from_.path.author && !made.service_token.empty())
    done = add_service_token(site_->rows, made.service_token, ending);
  // The shards now depend on the kind of restore, too, so no later job may keep them.
  std::array batch{std::move(ending), empty_checkpoint()};
  return done.ok() ? site_->rows.write(batch) : done;
}

status restore_job::write_service_token(const std::filesystem::path& data_dir) const {
  std::error_code ignored;
  std::filesystem::remove(data_dir / "service.token",
                          ignored); // An attempt before may have left it.
  if (order_.choice == restore_as::copy || from_.manifest.service_token.empty())
    return {};
  return write_secret(data_dir / "service.token", from_.manifest.service_token);
}

} // namespace parley
