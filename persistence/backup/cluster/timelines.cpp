#include "persistence/backup/cluster/timelines.hpp"

#include "persistence/objects/agreement.hpp"
#include "persistence/objects/fence.hpp"
#include "schema/id_text.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace parley {

namespace {

constexpr std::string_view timelines_folder = "timelines/";

std::string timeline_prefix(uint64_t number) {
  return std::string{timelines_folder} + in_hex(number);
}

struct timeline_names {
  std::vector<timeline> recorded;           ///< Oldest first, and not read yet.
  std::multimap<uint64_t, uint64_t> claims; ///< Incarnations by number, with the recorded ones.

  uint64_t last_number() const {
    return claims.empty() ? 0 : claims.rbegin()->first;
  }

  bool has_record_of(uint64_t id) const {
    return std::ranges::count(recorded, id, &timeline::id) != 0;
  }
};

status list_timelines(backup_target& in, timeline_names& out) {
  constexpr size_t digits = 16;
  std::vector<std::string> paths;
  auto listed = in.objects().store().list(std::string{timelines_folder}, paths);
  for (std::string_view path : paths) {
    path.remove_prefix(timelines_folder.size());
    auto number = parse_hex_number(path.substr(0, digits));
    if (!number || path.size() == digits)
      continue;
    auto is_record = path[digits] == '-';
    auto id = is_record ? parse_hex_number(path.substr(digits + 1)) : value_of_vote(path);
    if (id)
      out.claims.emplace(*number, *id);
    if (id && is_record)
      out.recorded.push_back({*number, *id});
  }
  return listed;
}

std::string path_of(const timeline& x) {
  return timeline_prefix(x.number) + "-" + in_hex(x.id);
}

/// Fails only if the store does.
status read_record(backup_target& in, timeline& x) {
  std::string bytes;
  x.state = in.objects().without_keys().get(path_of(x), bytes);
  if (auto record = x.state.ok() ? decode_timeline(frame{bytes}.bytes()) : std::nullopt)
    x.record = *std::move(record);
  else if (x.state.ok())
    x.state = in.objects().damaged(path_of(x));
  return is_damage_in_backup(x.state) ? status{} : x.state;
}

class claimant {
public:
  claimant(backup_target& in, const timeline_claim& claim, const timekeeper& clock)
      : in_(in), claim_(claim), by_(claim.by), self_(claim.by.self), clock_(clock) {
    // nop
  }

  /// The listing comes before the check for the fence. A later timeline fences before it is
  /// recorded, so its record without the fence means that an operator has undone it.
  status run() {
    auto has_timeline = !self_.copy && (!by_.is_undecided() || claim_.is_taking_over);
    auto done = has_timeline ? list_timelines(in_, names_) : status{};
    if (done.ok())
      done = check_fence(in_.objects(), by_);
    auto newest_id = names_.recorded.empty() ? incarnation::original : names_.recorded.back().id;
    if (!done.ok() || !has_timeline || newest_id == self_.id)
      return done;
    done = read_predecessors();
    if (!done.ok() || is_foreign())
      return done;
    auto number = number_to_claim();
    auto winner = self_.id;
    if (number != 0)
      done = agree(store(), timeline_prefix(number) + ".", winner);
    if (done.ok() && (number == 0 || winner != self_.id))
      return give_way();
    if (done.ok())
      done = fence_earlier(number);
    if (done.ok())
      done = write_record(number);
    return done.ok() ? check_fence(in_.objects(), by_) : done;
  }

private:
  object_store& store() const {
    return in_.objects().store();
  }

  status read_predecessors() {
    std::vector<std::string> unused;
    backup_manifest last;
    if (auto read = in_.read_newest(last, unused); read.ok())
      last_backup_ = std::move(last);
    else if (!is_damage_in_backup(read) && read.code != ec::version)
      return read;
    if (names_.recorded.empty())
      return {};
    newest_ = names_.recorded.back();
    return read_record(in_, *newest_);
  }

  /// backup_target::admit() refuses backups in such a target.
  bool is_foreign() const {
    if (newest_ && newest_->state.ok())
      return newest_->record.deployment != by_.deployment;
    return last_backup_
           && (last_backup_->deployment != by_.deployment || last_backup_->incarnation.copy);
  }

  /// Returns 0 if a takeover that the deployment has not seen is the later one.
  uint64_t number_to_claim() const {
    auto was_live = self_.id == incarnation::original || names_.has_record_of(self_.id)
                    || (newest_ && newest_->record.parent == self_.id);
    if (!was_live && claim_.note != nullptr)
      return claim_.note->last_timeline + 1;
    auto is_later = !newest_ || claim_.is_taking_over || newest_->id == self_.parent
                    || by_.took_over >= newest_->record.began;
    return was_live || is_later ? names_.last_number() + 1 : 0;
  }

  status give_way() const {
    auto done = put_lost_fence(in_.objects(), by_);
    return done.ok() ? check_fence(in_.objects(), by_) : done;
  }

  /// An unrecorded number may still get a winner that the listing lacks, so it is decided first.
  status fence_earlier(uint64_t number) const {
    std::set<uint64_t> earlier{incarnation::original, self_.parent};
    if (last_backup_ && !last_backup_->incarnation.copy)
      earlier.insert(last_backup_->incarnation.id);
    auto decided = newest_ ? newest_->number : 0;
    for (auto [claimed, id] : names_.claims) {
      if (claimed > number) {
        earlier.erase(id);
        continue;
      }
      earlier.insert(id);
      if (claimed == number || claimed <= decided)
        continue;
      if (auto agreed = agree(store(), timeline_prefix(decided = claimed) + ".", id); !agreed.ok())
        return agreed;
      earlier.insert(id);
    }
    for (auto id : earlier)
      if (auto fenced = put_fence(in_.objects(), by_, id); !fenced.ok())
        return fenced;
    return {};
  }

  status write_record(uint64_t number) const {
    timeline_record record{by_.deployment, self_.parent, self_.restored_from, clock_.now()};
    if (newest_)
      record.began = std::max(record.began, newest_->record.began + 1);
    if (claim_.note != nullptr)
      record.path = claim_.note->path;
    return in_.objects().without_keys().put(path_of({number, self_.id}), encode(record).bytes());
  }

  backup_target& in_;
  const timeline_claim& claim_;
  const standing& by_;
  const incarnation& self_;
  const timekeeper& clock_;
  timeline_names names_;
  std::optional<timeline> newest_;
  std::optional<backup_manifest> last_backup_;
};

} // namespace

status read_timelines(backup_target& in, std::vector<timeline>& out, uint64_t& last_number) {
  timeline_names names;
  auto done = list_timelines(in, names);
  for (auto& x : names.recorded)
    if (done.ok())
      done = read_record(in, x);
  last_number = names.last_number();
  out = std::move(names.recorded);
  return done;
}

const timeline* find_start(const std::vector<timeline>& all, uint64_t id) {
  auto at = std::ranges::find_if(
    all, [id](const timeline& x) { return x.id == id && x.record.path.backup_time != 0; });
  return at == all.end() ? nullptr : &*at;
}

timeline_claim claim_in(std::string_view target, const standing& by, const restore_note* note) {
  auto trimmed = [](std::string_view x) { return x.substr(0, x.find_last_not_of('/') + 1); };
  return {by, false, note != nullptr && trimmed(note->target) == trimmed(target) ? note : nullptr};
}

status hold_timeline(backup_target& in, const timeline_claim& claim, const timekeeper& clock) {
  return claimant{in, claim, clock}.run();
}

} // namespace parley
