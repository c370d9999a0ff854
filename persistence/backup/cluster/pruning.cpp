#include "persistence/backup/cluster/pruning.hpp"

#include "persistence/backup/cluster/restore_point.hpp"
#include "persistence/backup/cluster/shipments.hpp"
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
    auto done = target_.read_all(backup_target::dropped, dropped);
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
    for (auto folder : {shipments::folder, shipments::changes_folder})
      if (done.ok() && !remaining_.empty() && !lacks_key_)
        done = remove_shipped(folder);
    status damage;
    for (uint8_t i = 0; done.ok() && !remaining_.empty() && i < shard_count; ++i)
      if (done = remove_objects({i}); is_damage_in_backup(done))
        damage = std::exchange(done, {});
    return done.ok() ? damage : done;
  }

private:
  status forget_dropped(std::vector<listed_backup>& all) {
    constexpr std::chrono::microseconds stays = limits::backup_dropped_for;
    auto oldest =
      std::string{backup_target::dropped} + backup_target::name_of_time(how_.now - stays.count());
    for (auto& x : all) {
      auto is_over = x.name < oldest;
      if (auto removed = is_over ? store_.remove(x.name) : status{}; !removed.ok())
        return removed;
      lacks_key_ = lacks_key_ || (!is_over && x.state.code == ec::forbidden);
      if (x.state.ok())
        (is_over ? forgotten_ : remaining_).push_back(std::move(x.manifest));
    }
    return {};
  }

  status drop_old(std::vector<listed_backup>& all) {
    uint32_t newer = 0;
    status done;
    for (auto at = all.rbegin(); done.ok() && at != all.rend(); ++at) {
      auto& manifest = at->manifest;
      auto is_old = newer >= how_.keep;
      if (!at->state.ok()) {
        lacks_key_ = lacks_key_ || (!is_old && at->state.code == ec::forbidden);
        done = is_old ? store_.remove(at->name) : status{};
        continue;
      }
      if (how_.by.inherits(manifest.incarnation.id, manifest.time)) {
        newer += manifest.extra ? 0 : 1;
        done = is_old && !is_spared(manifest) ? drop(*at) : status{};
      }
      remaining_.push_back(std::move(manifest));
    }
    return done;
  }

  /// A takeover may have been a mistake, or may have restored the wrong backup.
  bool is_spared(const backup_manifest& x) const {
    constexpr std::chrono::microseconds stays = limits::backup_dropped_for;
    return x.incarnation.id != how_.by.self.id && how_.by.took_over != 0
           && how_.now < how_.by.took_over + stays.count();
  }

  /// The manifest is copied as it is stored, so it keeps the key of the objects that it names.
  status drop(const listed_backup& x) {
    auto name = std::string{backup_target::dropped} + backup_target::name_of_time(how_.now) + "-"
                + backup_target::name_of_time(x.manifest.time);
    std::string bytes;
    auto kept = store_.get(x.name, bytes);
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
    return std::ranges::any_of(remaining_, [&x](const backup_manifest& backup) {
      return backup.incarnation.id == x.incarnation && backup.after != 0 && backup.after <= x.beat;
    });
  }

  status remove_shipped(std::string_view folder) {
    std::vector<std::string> stored;
    auto done = store_.list(std::string{folder}, stored);
    for (auto& path : stored)
      if (auto name = shipment_name::parse(path);
          done.ok() && (name ? !is_needed(*name) : path.ends_with(".partial")))
        done = remove(path);
    return done;
  }

  status remove(const std::string& path) {
    return how_.may_go_on() ? store_.remove(path)
                            : status{ec::retry, "this node has lost touch with its cluster"};
  }

  backup_target& target_;
  object_store& store_;
  const pruning& how_;
  std::vector<backup_manifest> remaining_;
  std::vector<backup_manifest> forgotten_;
  bool lacks_key_ = false;
};

} // namespace

status prune(backup_target& target, const pruning& how) {
  return pruner{target, how}.run();
}

} // namespace parley
