#include "persistence/backup/cluster/restore_point.hpp"

#include "persistence/objects/fence.hpp"
#include "schema/text/utc.hpp"

#include <algorithm>
#include <map>
#include <span>
#include <utility>

namespace parley {

namespace {

constexpr time_us one_second = 1'000'000;

time_us second_of(time_us x) {
  return x / one_second * one_second;
}

std::string advice_of(time_us nearest) {
  return "; the nearest moment that can be restored is " + in_utc(nearest);
}

time_us nearer_to(time_us wanted, time_us one, time_us other) {
  return std::abs(other - wanted) < std::abs(one - wanted) ? other : one;
}

time_us end_of(const std::vector<shipment_name>& chain, time_us from) {
  for (auto& x : chain)
    from = std::max(from, x.time);
  return from;
}

status refuse_moment(backup_target& in, time_us wanted) {
  std::vector<listed_backup> backups;
  std::vector<restore_span> spans;
  auto done = in.read_all(backup_target::current, backups);
  if (done.ok())
    done = find_spans(in, backups, spans);
  if (!done.ok())
    return done;
  if (spans.empty())
    return backups.empty()
             ? status{ec::unknown_file, in.objects().target() + " has no cluster backup"}
             : backups.back().state;
  auto nearest = spans.front().from;
  for (auto& x : spans)
    nearest = nearer_to(wanted, nearest, std::clamp(wanted, x.from, x.until));
  return {ec::unknown_file,
          in.objects().target() + " has no state of " + in_utc(wanted) + advice_of(nearest)};
}

/// Returns true if a shipment up to `limit` continues one that is later than `end`, and is not
/// there.
bool lacks_shipment(const std::vector<shipment_name>& all, uint64_t end, time_us limit) {
  return std::ranges::any_of(all, [&all, end, limit](const shipment_name& x) {
    return x.previous > end && x.time <= limit
           && !std::ranges::binary_search(all, x.previous, {}, &shipment_name::beat);
  });
}

/// Appends the shipments of a leg to `out`. Returns `unknown_file` if one is missing.
status list_leg(backup_target& in, const restore_leg& leg, std::vector<shipment_name>& out) {
  std::vector<shipment_name> all;
  if (auto listed = shipments::list(in, leg.incarnation, all); !listed.ok())
    return listed;
  auto chain = shipments::chain_after(leg.after, all, leg.last);
  if (chain.empty() || chain.back().beat != leg.last)
    return {ec::unknown_file, "an object in " + in.objects().target() + "/shipments is missing"};
  out.insert(out.end(), chain.begin(), chain.end());
  return {};
}

/// Chooses the state of one wish: the live timeline, then its base, then the end of its changes.
class restore_chooser {
public:
  restore_chooser(backup_target& in, const restore_wish& wish, stored_backup& out,
                  std::vector<std::string>& skipped)
      : in_(in), wish_(wish), out_(out), skipped_(skipped) {
    auto before = wish.at != 0 ? second_of(wish.at) + one_second : wish.before;
    before_ = before != 0 ? before : INT64_MAX;
  }

  status run() {
    out_ = {&in_};
    auto done = read_timelines(in_, timelines_, out_.last_timeline);
    out_.timelines = timelines_.size();
    if (done.ok())
      done = choose_timeline();
    auto chosen = line_ != nullptr ? *line_ : timeline{};
    if (done.ok())
      done = choose_state();
    out_.live_since = chosen.id == out_.live ? chosen.record.began : 0;
    if (done.code == ec::unknown_file && wish_.at != 0 && out_.path.backup_time == 0)
      return refuse_moment(in_, wish_.at);
    return done.ok() ? check_keys() : done;
  }

private:
  /// The clock that wrote `began` may be ahead of the one that names the moments.
  status choose_timeline() {
    auto before = wish_.at != 0 ? second_of(wish_.at) + 1 : before_;
    for (auto at = timelines_.rbegin(); at != timelines_.rend() && line_ == nullptr; ++at) {
      auto began = at->record.began;
      std::vector<shipment_name> own;
      if (wish_.live && at->id != *wish_.live)
        continue;
      if (began >= before && find_start(timelines_, at->id) == &*at)
        if (auto listed = shipments::list(in_, at->id, own); !listed.ok())
          return listed;
      if (!own.empty() && own.front().previous == beat_of_restored_state)
        began = own.front().time;
      if (wish_.live || began < before)
        line_ = &*at;
    }
    return {};
  }

  status choose_state() {
    std::optional<backup_manifest> backup;
    if (auto found = find_backup(backup); !found.ok())
      return found;
    if (backup)
      return backup->after != 0 ? from_backup(*backup) : from_backup_or_chain(*backup);
    if (line_ == nullptr)
      return no_backup();
    if (auto start = find_start(timelines_, line_->id))
      return from_start(*start);
    return from_parent(*line_);
  }

  /// Older releases and undecided restores write no record, so an author that is not fenced may be
  /// later than the newest timeline.
  status is_live(const backup_manifest& x, bool& out) const {
    auto author = x.incarnation.id;
    auto expected = line_ != nullptr ? std::optional{line_->id} : wish_.live;
    out = author != incarnation::undrawn && expected.value_or(author) == author;
    if (out || wish_.live || author == incarnation::undrawn || x.time <= line_->record.began
        || !line_->state.ok())
      return {};
    auto unfenced = check_fence(in_.objects(), {x.deployment, x.incarnation});
    out = unfenced.ok();
    return unfenced.code == ec::revoked ? status{} : unfenced;
  }

  status find_backup(std::optional<backup_manifest>& out) {
    status failure;
    auto done = in_.visit_backups(backup_target::current, [&](listed_backup& x) {
      auto is_found = false;
      if (x.time() >= before_)
        return true;
      if (x.state.code == ec::version)
        failure = x.state;
      else if (!x.state.ok())
        unreadable_.push_back(std::move(x));
      else if (failure = is_live(x.manifest, is_found); is_found)
        out = std::move(x.manifest);
      return failure.ok() && !out;
    });
    return done.ok() ? failure : done;
  }

  status no_backup() const {
    auto other_key = std::ranges::find(unreadable_, ec::forbidden,
                                       [](const listed_backup& x) { return x.state.code; });
    if (!unreadable_.empty())
      return other_key != unreadable_.end() ? other_key->state : unreadable_.back().state;
    return {ec::unknown_file, in_.objects().target() + " has no cluster backup"
                                + (wish_.names_time() ? " from before " + in_utc(before_) : "")};
  }

  status from_backup(backup_manifest backup) {
    out_.live = backup.incarnation.id;
    out_.path = {backup.incarnation.id, backup.time};
    out_.backup_after = backup.after;
    out_.manifest = std::move(backup);
    return add_changes(out_.backup_after, {out_.manifest.beat, out_.manifest.time});
  }

  /// No shipment continues a backup that began before the shipper had found its chain. That chain
  /// continues an older base, and may have later moments than the backup.
  status from_backup_or_chain(const backup_manifest& backup) {
    auto id = backup.incarnation.id;
    std::vector<shipment_name> all;
    if (auto listed = shipments::list(in_, id, all); !listed.ok())
      return listed;
    if (std::min(end_of(all, 0), second_of(before_ - 1)) <= backup.time)
      return from_backup(backup);
    std::optional<backup_manifest> older;
    auto done = in_.visit_backups(backup_target::current, [&](listed_backup& x) {
      if (x.state.ok() && x.time() < backup.time && x.manifest.incarnation.id == id
          && x.manifest.after != 0)
        older = std::move(x.manifest);
      return !older;
    });
    if (!done.ok())
      return done;
    auto start = find_start(timelines_, id);
    auto chain = shipments::chain_after(older ? older->after : beat_of_restored_state, all);
    if ((!older && start == nullptr) || end_of(chain, 0) <= backup.time)
      return from_backup(backup);
    auto untouched = out_;
    done = older ? from_backup(*std::move(older)) : from_start(*start);
    if (done.ok() ? out_.manifest.time > backup.time : done.code != ec::unknown_file)
      return done;
    if (!done.ok())
      skipped_.push_back(done.text);
    out_ = std::move(untouched);
    return from_backup(backup);
  }

  status from_start(const timeline& x) {
    auto& path = x.record.path;
    auto done = in_.find(path.author, path.backup_time, out_.manifest);
    out_.backup_after = out_.manifest.after;
    for (auto& leg : path.legs)
      if (done.ok())
        done = list_leg(in_, leg, out_.changes);
    shipment last;
    if (done.ok() && !out_.changes.empty())
      if (done = shipments::read(in_, out_.changes.back(), last); done.ok())
        describe(last);
    if (!done.ok() && done.code != ec::unknown_file)
      return done;
    if (!done.ok())
      return {done.code, name_of_incarnation(x.id) + " has no backup of its own from that time,"
                           + " and the state that it began with is lost: " + done.text};
    out_.live = x.id;
    out_.path = path;
    out_.manifest.time = x.record.moment;
    out_.manifest.incarnation.id = x.record.parent;
    for (auto& shard : out_.manifest.shards)
      shard.position = 0;
    done = add_changes(beat_of_restored_state, {beat_of_restored_state, 0});
    if (out_.path != path) {
      auto& own = out_.manifest.incarnation;
      own = {x.id, x.record.parent, x.record.moment, false, {}, own.request_key};
    }
    return done;
  }

  /// The timeline began with data that the target does not have, and has added none.
  status from_parent(const timeline& x) {
    if (!x.state.ok())
      return {x.state.code, x.state.text
                              + ", and that timeline has no backup: delete the object"
                                " to restore the timeline before it"};
    if (wish_.at != 0 || x.id == incarnation::original || x.record.parent == x.id)
      return no_backup();
    skipped_.push_back(name_of_incarnation(x.id) + " took over at " + in_utc(x.record.began)
                       + ", and has no backup in " + in_.objects().target());
    auto id = x.id;
    auto parent = x.record.parent;
    before_ = std::min(before_, x.record.moment + 1);
    timelines_.erase(timelines_.begin() + (&x - timelines_.data()), timelines_.end());
    line_ = nullptr;
    wish_.live = parent;
    unreadable_.clear();
    auto done = choose_timeline();
    if (done.ok())
      done = choose_state();
    out_.live = id;
    return done;
  }

  /// Adds the live timeline's changes after the beat `after`. The state so far may have changes of
  /// any beat up to that of `floor`, so only later moments can be restored with it.
  status add_changes(uint64_t after, beat_moment floor) {
    std::vector<shipment_name> all;
    if (auto listed = after != 0 ? shipments::list(in_, out_.live, all) : status{}; !listed.ok())
      return listed;
    auto chain = shipments::chain_after(after, all);
    auto limit = second_of(before_ - 1);
    auto end = end_of(chain, second_of(out_.manifest.time));
    if (limit > end && wish_.at != 0)
      return refuse_moment(in_, wish_.at);
    if (limit > end && lacks_shipment(all, chain.empty() ? after : chain.back().beat, limit))
      return {ec::unknown_file,
              "an object in " + in_.objects().target() + "/shipments is missing" + advice_of(end)};
    auto reaches = std::ranges::find_if(chain, [limit](auto& x) { return x.time >= limit; });
    if (reaches != chain.end())
      chain.erase(limit > floor.time ? reaches + 1 : chain.begin(), chain.end());
    auto earlier = out_.changes.size();
    out_.changes.insert(out_.changes.end(), chain.begin(), chain.end());
    return end_at(limit, earlier, floor, after);
  }

  /// Cuts the changes after the `earlier` ones down to the last moment at or before `limit`.
  status end_at(time_us limit, size_t earlier, beat_moment floor, uint64_t after) {
    for (auto& changes = out_.changes; changes.size() > earlier; changes.pop_back()) {
      shipment last;
      if (auto read = shipments::read(in_, changes.back(), last); !read.ok()) {
        out_.manifest.time = std::min(limit, changes.back().time);
        return out_.with_way_around(changes.size() - 1, read);
      }
      for (auto at = last.moments.rbegin(); at != last.moments.rend(); ++at)
        if (at->time <= limit && at->beat > floor.beat && at->time > floor.time) {
          take_moment(last, *at, after);
          return {};
        }
    }
    return {};
  }

  void describe(const shipment& last) {
    out_.manifest.until = last.until;
    out_.manifest.format = last.format;
    out_.manifest.service_token = last.service_token;
    if (!last.options.empty()) // An older release may have shipped it.
      out_.manifest.options = last.options;
  }

  void take_moment(const shipment& last, beat_moment moment, uint64_t after) {
    auto takes_all = wish_.ragged && moment.beat >= first_beat_of(1); // Only Raft has positions.
    out_.path.legs.push_back(
      {out_.live, after, out_.changes.back().beat, takes_all ? UINT64_MAX : moment.beat});
    describe(last);
    out_.manifest.time = moment.time;
    for (size_t i = 0; i < shard_count; ++i)
      out_.manifest.shards[i].position = takes_all ? last.positions[i] : 0;
  }

  /// A manifest that no key opens may have newer data of the live timeline.
  status check_keys() {
    auto is_own_backup = out_.path.author == out_.live;
    for (auto& x : unreadable_) {
      if (!is_own_backup && x.time() < out_.live_since)
        continue;
      if (x.state.code == ec::forbidden && x.time() > out_.manifest.time && wish_.at == 0)
        return {ec::forbidden, x.state.text + ": give a file with all keys, or accept the loss of"
                                 + " that backup with a time before " + in_utc(x.time())
                                 + advice_of(second_of(out_.manifest.time))};
      skipped_.push_back(x.state.text);
    }
    return {};
  }

  backup_target& in_;
  restore_wish wish_;
  stored_backup& out_;
  std::vector<std::string>& skipped_;
  time_us before_ = 0;
  std::vector<timeline> timelines_;
  const timeline* line_ = nullptr;        ///< Null: the live incarnation has no record.
  std::vector<listed_backup> unreadable_; ///< Those that are newer than the chosen backup.
};

void add_span(const restore_span& x, std::vector<restore_span>& out) {
  if (!out.empty() && out.back().incarnation == x.incarnation
      && out.back().from <= x.from + one_second && x.from <= out.back().until + one_second)
    out.back().until = x.until;
  else
    out.push_back(x);
}

} // namespace

uint64_t stored_backup::beat_of(size_t index) const {
  return std::ranges::find(path.legs, changes[index].incarnation, &restore_leg::incarnation)->beat;
}

standing stored_backup::standing_of(restore_as choice) const {
  return {manifest.deployment,
          manifest.incarnation.child(manifest.time, choice == restore_as::copy), manifest.time};
}

status stored_backup::with_way_around(size_t index, status damage) const {
  if (!is_damage_in_backup(damage))
    return damage;
  if (damage.code == ec::forbidden) { // After a change of the key, no later shipment opens.
    auto opens = [this](const shipment_name& x) {
      shipment unused;
      return shipments::read(*target, x, unused).ok();
    };
    auto earlier = std::span{changes}.first(index);
    index = static_cast<size_t>(std::ranges::partition_point(earlier, opens) - earlier.begin());
    damage.text += "; if the key was changed, give a file with both keys";
  }
  auto nearest = std::max(second_of(path.backup_time), index == 0 ? 0 : changes[index - 1].time);
  std::vector<listed_backup> backups;
  if (target->read_all(backup_target::current, backups).ok())
    for (auto& x : backups)
      if (x.state.ok() && x.manifest.time > manifest.time && x.manifest.incarnation.id == live)
        nearest = nearer_to(manifest.time, nearest, second_of(x.manifest.time));
  damage.text += advice_of(nearest);
  return damage;
}

status find_spans(backup_target& in, const std::vector<listed_backup>& backups,
                  std::vector<restore_span>& out) {
  std::vector<timeline> timelines;
  uint64_t unused = 0;
  auto done = read_timelines(in, timelines, unused);
  std::map<uint64_t, std::vector<shipment_name>> shipped;
  auto meet = [&](uint64_t id) {
    if (!done.ok() || shipped.contains(id))
      return;
    done = shipments::list(in, id, shipped[id]);
    auto start = find_start(timelines, id);
    auto chain = shipments::chain_after(beat_of_restored_state, shipped[id]);
    auto is_base = [start](const listed_backup& x) {
      return x.state.ok() && x.manifest.time == start->record.path.backup_time;
    };
    if (start != nullptr && !chain.empty() && std::ranges::any_of(backups, is_base))
      add_span({chain.front().time, end_of(chain, 0), id}, out);
  };
  for (auto& [name, state, backup] : backups) {
    auto id = backup.incarnation.id;
    if (!state.ok() || id == incarnation::undrawn)
      continue;
    meet(id);
    auto from = second_of(backup.time);
    add_span({from, end_of(shipments::chain_after(backup.after, shipped[id]), from), id}, out);
  }
  for (auto& x : timelines)
    meet(x.id);
  return done;
}

status choose_restore(backup_target& in, const restore_wish& wish, stored_backup& out,
                      std::vector<std::string>& skipped) {
  return restore_chooser{in, wish, out, skipped}.run();
}

status rebase_restore(const stored_backup& loaded, stored_backup& later, bool& continues) {
  continues = false;
  if (later.live != loaded.live || later.path.legs.empty()
      || later.manifest.time < loaded.manifest.time)
    return {};
  auto path = loaded.path;
  auto leg = later.path.legs.back();
  auto changes = loaded.changes;
  std::erase_if(changes, [&leg](auto& x) { return x.incarnation == leg.incarnation; });
  std::erase_if(path.legs, [&leg](auto& x) { return x.incarnation == leg.incarnation; });
  leg.after = path.author == leg.incarnation ? loaded.backup_after : beat_of_restored_state;
  path.legs.push_back(leg);
  if (auto listed = list_leg(*loaded.target, leg, changes); !listed.ok())
    return listed.code == ec::unknown_file ? status{} : listed;
  auto is_same = [](const shipment_name& a, const shipment_name& b) {
    return a.incarnation == b.incarnation && a.beat == b.beat;
  };
  continues = std::ranges::mismatch(loaded.changes, changes, is_same).in1 == loaded.changes.end();
  if (continues) {
    later.path = std::move(path);
    later.changes = std::move(changes);
    later.backup_after = loaded.backup_after;
    later.manifest.shards = loaded.manifest.shards;
  }
  return {};
}

} // namespace parley
