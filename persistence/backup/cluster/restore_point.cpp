#include "persistence/backup/cluster/restore_point.hpp"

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

/// A backup may have changes of any beat up to its own, so only later beats can be restored with
/// it.
bool is_after(const backup_manifest& backup, beat_moment x) {
  return x.beat > backup.beat && x.time > backup.time;
}

restore_span span_of(const backup_manifest& backup, const std::vector<shipment_name>& chain) {
  restore_span result{second_of(backup.time), second_of(backup.time), backup.incarnation.id};
  for (auto& x : chain)
    result.until = std::max(result.until, x.time);
  return result;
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

void take_moment(const shipment& last, beat_moment moment, bool is_ragged, stored_backup& out) {
  auto has_raft = moment.beat >= first_beat_of(1);
  out.beat = is_ragged && has_raft ? UINT64_MAX : moment.beat;
  out.manifest.time = moment.time;
  out.manifest.until = last.until;
  out.manifest.format = last.format;
  out.manifest.service_token = last.service_token;
  for (size_t i = 0; i < shard_count; ++i)
    out.manifest.shards[i].position = is_ragged && has_raft ? last.positions[i] : 0;
}

/// Cuts the changes down to the last moment at or before `limit`; none stay if there is none.
status end_at(time_us limit, bool is_ragged, stored_backup& out) {
  auto& changes = out.changes;
  auto reaches = std::ranges::find_if(changes, [limit](auto& x) { return x.time >= limit; });
  if (reaches != changes.end())
    changes.erase(limit > out.backup_time ? reaches + 1 : changes.begin(), changes.end());
  for (; !changes.empty(); changes.pop_back()) {
    shipment last;
    if (auto read = shipments::read(out.target, changes.back(), last); !read.ok()) {
      out.manifest.time = std::min(limit, changes.back().time);
      return out.with_way_around(changes.size() - 1, read);
    }
    for (auto at = last.moments.rbegin(); at != last.moments.rend(); ++at)
      if (at->time <= limit && is_after(out.manifest, *at)) {
        take_moment(last, *at, is_ragged, out);
        return {};
      }
  }
  return {};
}

} // namespace

bool is_damage_in_backup(const status& x) {
  return x.code == ec::file_damaged || x.code == ec::unknown_file || x.code == ec::forbidden;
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
      return shipments::read(target, x, unused).ok();
    };
    auto earlier = std::span{changes}.first(index);
    index = static_cast<size_t>(std::ranges::partition_point(earlier, opens) - earlier.begin());
    damage.text += "; if the key was changed, give a file with both keys";
  }
  auto nearest = std::max(second_of(backup_time), index == 0 ? 0 : changes[index - 1].time);
  std::vector<listed_backup> backups;
  if (target.read_all(backup_target::current, backups).ok())
    for (auto& x : backups)
      if (x.state.ok() && x.manifest.time > manifest.time)
        nearest = nearer_to(manifest.time, nearest, second_of(x.manifest.time));
  damage.text += advice_of(nearest);
  return damage;
}

status find_spans(backup_target& in, const std::vector<listed_backup>& backups,
                  std::vector<restore_span>& out) {
  std::map<uint64_t, std::vector<shipment_name>> by_incarnation;
  for (auto& [name, state, backup] : backups) {
    if (!state.ok())
      continue;
    auto [all, is_new] = by_incarnation.try_emplace(backup.incarnation.id);
    if (auto listed = is_new ? shipments::list(in, all->first, all->second) : status{};
        !listed.ok())
      return listed;
    auto span = span_of(backup, shipments::chain_after(backup, all->second));
    if (!out.empty() && out.back().incarnation == span.incarnation && out.back().from <= span.from
        && span.from <= out.back().until + one_second)
      out.back().until = span.until;
    else
      out.push_back(span);
  }
  return {};
}

status choose_restore(const restore_wish& wish, stored_backup& out,
                      std::vector<std::string>& skipped) {
  auto& backup = out.manifest;
  auto before = wish.at != 0 ? second_of(wish.at) + one_second : wish.before;
  auto done = out.target.read_newest(before, backup, skipped);
  if (done.code == ec::unknown_file && wish.at != 0)
    return refuse_moment(out.target, wish.at);
  std::vector<shipment_name> all;
  if (done.ok() && backup.after != 0)
    done = shipments::list(out.target, backup.incarnation.id, all);
  if (!done.ok())
    return done;
  out.backup_time = backup.time;
  out.changes = shipments::chain_after(backup, all);
  auto span = span_of(backup, out.changes);
  auto limit = before != 0 ? second_of(before - 1) : INT64_MAX;
  if (limit > span.until && wish.at != 0)
    return refuse_moment(out.target, wish.at);
  if (limit > span.until
      && lacks_shipment(all, out.changes.empty() ? backup.after : out.changes.back().beat, limit))
    return {ec::unknown_file, "an object in " + out.target.objects().target()
                                + "/shipments is missing" + advice_of(span.until)};
  return end_at(limit, wish.ragged, out);
}

} // namespace parley
