#include "persistence/backup/cluster/pruning.hpp"

#include "persistence/backup/cluster/restore_point.hpp"
#include "persistence/backup/cluster/shipments.hpp"
#include "persistence/objects/fence.hpp"
#include "persistence/objects/file_parts.hpp"
#include "schema/limits/backups.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace parley {

namespace {

class pruner {
public:
  pruner(backup_target& target, const pruning& how)
      : target_(target), store_(target.objects().store()), how_(how) {
    // nop
  }

  status run() {
    std::vector<listed_backup> dropped;
    std::vector<listed_backup> current;
    auto done = find_takeover();
    if (done.ok())
      done = target_.read_all(backup_target::dropped, dropped);
    if (done.ok())
      done = target_.read_all(backup_target::current, current);
    for (auto all : {&dropped, &current})
      for (auto& x : *all)
        if (x.state.code == ec::version) // Nobody here knows which objects it needs.
          done = x.state;
    if (done.ok())
      done = forget_dropped(dropped);
    if (done.ok())
      done = drop_old(current);
    for (auto prefix : {shipments::folder, shipments::changes_folder, shipments::damage_prefix})
      if (done.ok() && !remaining_.empty() && !lacks_key_)
        done = remove_shipped(prefix);
    status damage;
    for (uint8_t i = 0; done.ok() && !remaining_.empty() && i < shard_count; ++i)
      if (done = remove_objects({i}); is_damage_in_backup(done))
        damage = std::exchange(done, {});
    if (done.ok())
      done = flush();
    return done.ok() ? damage : done;
  }

private:
  status find_takeover() {
    uint64_t unused = 0;
    auto done = read_timelines(target_, timelines_, unused);
    took_over_ = how_.by.took_over;
    if (!timelines_.empty() && timelines_.back().id == how_.by.self.id
        && (took_over_ == 0 || timelines_.size() > 1))
      took_over_ = std::max(took_over_, timelines_.back().record.began);
    return done;
  }

  status forget_dropped(std::vector<listed_backup>& all) {
    auto oldest = std::string{backup_target::dropped}
                  + backup_target::name_of_time(how_.now - in_us(limits::backup_dropped_for));
    for (auto& x : all) {
      auto is_over = x.name < oldest;
      if (is_over)
        garbage_.push_back(x.name);
      lacks_key_ = lacks_key_ || (!is_over && x.state.code == ec::forbidden);
      if (x.state.ok())
        (is_over ? forgotten_ : remaining_).push_back(std::move(x.manifest));
    }
    return flush();
  }

  status drop_old(std::vector<listed_backup>& all) {
    uint32_t newer = 0;
    status done;
    for (auto at = all.rbegin(); done.ok() && at != all.rend(); ++at) {
      auto is_old = newer >= how_.keep;
      if (may_delete(*at)) {
        newer += at->state.ok() && !at->manifest.extra ? 1 : 0;
        done = is_old && !is_spared(*at) ? drop(*at) : status{};
      }
      lacks_key_ = lacks_key_ || at->state.code == ec::forbidden;
      if (at->state.ok())
        remaining_.push_back(std::move(at->manifest));
    }
    return done;
  }

  /// The author of an unreadable manifest is unknown. One from after the takeover is the
  /// incarnation's own, unless that shares the target as an undecided restore.
  bool is_own(const listed_backup& x) const {
    if (x.state.ok())
      return x.manifest.incarnation.id == how_.by.self.id;
    return !how_.by.is_undecided() && x.time() > took_over_;
  }

  bool may_delete(const listed_backup& x) const {
    return is_own(x) || x.time() <= took_over_ || how_.by.inherits(incarnation::unknown, x.time());
  }

  /// A takeover may have been a mistake, or may have restored the wrong backup.
  bool is_spared(const listed_backup& x) const {
    return !is_own(x) && took_over_ != 0
           && how_.now < took_over_ + in_us(limits::backup_dropped_for);
  }

  /// The manifest is copied as it is stored, so it keeps the key of the objects that it names.
  status drop(const listed_backup& x) {
    auto name = std::string{backup_target::dropped} + backup_target::name_of_time(how_.now) + "-"
                + backup_target::name_of_time(x.time());
    std::string bytes;
    auto kept = check_fence(target_.objects(), how_.by);
    if (kept.ok())
      kept = store_.get(x.name, bytes);
    if (kept.ok())
      kept = store_.put(name, bytes);
    return kept.ok() ? store_.remove(x.name) : kept;
  }

  status add_names(shard_id shard, const std::vector<backup_manifest>& all,
                   std::set<std::string>& out) {
    for (auto& manifest : all) {
      auto& index = manifest.shards[shard.value].index;
      stored_index found;
      if (!out.insert(index).second)
        continue;
      if (auto whole = target_.read(shard, index, found); !whole.ok())
        return whole;
      out.insert(found.pieces.begin(), found.pieces.end());
      out.insert(found.deltas.begin(), found.deltas.end());
      for (auto& file : found.files)
        for (uint64_t part = 0; part < parts_of(file); ++part)
          out.insert(target_.name_of(file, part, found));
    }
    return {};
  }

  /// An object that no manifest names may belong to a backup that is being made. The original may
  /// be making one beside an undecided restore, so that removes only what forgotten backups named.
  /// The same holds while a manifest stays that no key opens.
  status remove_objects(shard_id shard) {
    auto folder = backup_target::folder_of(shard);
    std::vector<std::string> stored;
    std::set<std::string> needed;
    std::set<std::string> forgotten;
    auto is_wary = how_.by.is_undecided() || lacks_key_;
    auto done = store_.list(folder, stored);
    if (done.ok())
      done = add_names(shard, remaining_, needed);
    if (done.ok() && is_wary)
      done = add_names(shard, forgotten_, forgotten);
    for (auto& path : stored) {
      auto name = path.substr(folder.size());
      if (done.ok() && !needed.contains(name) && (!is_wary || forgotten.contains(name)))
        done = remove(path);
    }
    return done;
  }

  bool is_needed(const shipment_name& x) const {
    auto is_own = x.incarnation == how_.by.self.id;
    if (is_own ? x.beat >= how_.shipping_from : how_.by.is_undecided())
      return true;
    auto start = find_start(timelines_, x.incarnation);
    return std::ranges::any_of(remaining_, [&x, start](const backup_manifest& backup) {
      if (backup.incarnation.id == x.incarnation)
        return backup.after != 0 && backup.after <= x.beat;
      return start != nullptr && start->record.path.author == backup.incarnation.id
             && start->record.path.backup_time == backup.time;
    });
  }

  status remove_shipped(std::string_view prefix) {
    std::vector<std::string> stored;
    auto done = store_.list(std::string{prefix}, stored);
    for (auto& path : stored)
      if (auto name = shipment_name::parse(path);
          done.ok() && (name ? !is_needed(*name) : path.ends_with(".partial")))
        done = remove(path);
    return done;
  }

  status remove(const std::string& path) {
    garbage_.push_back(path);
    return garbage_.size() < limits::objects_removed_at_once ? status{} : flush();
  }

  /// A successor writes only after its fence, so a listing from before that has none of its
  /// objects.
  status flush() {
    if (garbage_.empty())
      return {};
    if (!how_.may_go_on())
      return {ec::retry, "this node has lost touch with its cluster"};
    auto unfenced = check_fence(target_.objects(), how_.by);
    return unfenced.ok() ? store_.remove_all(std::exchange(garbage_, {})) : unfenced;
  }

  backup_target& target_;
  object_store& store_;
  const pruning& how_;
  std::vector<timeline> timelines_;
  time_us took_over_ = 0; ///< When the incarnation last became the live one; 0: it always was.
  std::vector<std::string> garbage_; ///< The next batch.
  std::vector<backup_manifest> remaining_;
  std::vector<backup_manifest> forgotten_;
  bool lacks_key_ = false;
};

} // namespace

status prune(backup_target& target, const pruning& how) {
  return pruner{target, how}.run();
}

} // namespace parley
