#include "schema/limits/backups.hpp"
#include "tests/simulation/recovery/recovery_world.hpp"

#include <algorithm>

// What the simulation of recovery checks. Expected states come from what deployments have
// acknowledged and reported, and never from the target.

namespace parley::simulation {

using namespace std::chrono_literals;

namespace {

/// The longest that one request, or the few of one fence check, may stall.
constexpr auto longest_check = 60s;

bool is_prefix(const message_list& part, const message_list& whole) {
  return std::ranges::mismatch(part, whole).in1 == part.end();
}

} // namespace

void recovery_world::expect(bool holds, const std::string& otherwise) {
  if (holds || !violation_.empty())
    return;
  violation_ = otherwise;
  trace("VIOLATION: " + otherwise);
}

recovery_world::observed& recovery_world::of(const deployment& x) {
  return *std::ranges::find(deployments_, &x, [](const observed& y) { return y.is.get(); });
}

// -- fences -----------------------------------------------------------------------------------

void recovery_world::check_wait_of(const deployment& x) {
  expect(time.now() - x.started_at < limits::takeover_waits_for_target + longest_check,
         "an unreachable target stops the messages of a takeover");
}

void recovery_world::note_fenced(deployment& x) {
  trace("fenced " + std::to_string(x.self.self.id));
  x.kill();
  ++counts_["fenced"];
}

/// A late answer may report an earlier truth, so only a check that began after the first one of the
/// live deployment has ended replaces that.
void recovery_world::note_unfenced(deployment& x, time_us check_began) {
  auto& own = of(x);
  own.last_check = check_began;
  if (own.unfenced_since == 0) {
    own.unfenced_since = bucket.now();
    trace("live " + std::to_string(x.self.self.id));
  }
  if (check_began >= of(*live_).unfenced_since || !live_->is_running())
    live_ = &x;
  for (auto& other : deployments_) {
    auto both_reach = std::max(own.unfenced_since, other.unfenced_since);
    expect(&other == &own || !other.is->is_serving() || other.unfenced_since == 0
             || std::min(own.last_check, other.last_check) <= both_reach,
           "two deployments keep writing after their fence checks");
  }
}

// -- what was shipped -------------------------------------------------------------------------

void recovery_world::note_backup(const deployment& x, const backup_manifest& manifest) {
  manifests_.push_back({&x, manifest.time, manifest.extra});
  trace("backup " + std::to_string(manifest.time) + " by " + std::to_string(x.self.self.id));
}

void recovery_world::note_shipped(deployment& x, time_us moment) {
  auto is_known = [&](const shipped_point& y) { return y.by == &x && y.moment == moment; };
  if (moment == 0 || moment <= x.self.self.restored_from || std::ranges::any_of(points_, is_known))
    return;
  auto own = std::ranges::lower_bound(x.acknowledged_at, moment) - x.acknowledged_at.begin();
  x.shipped = x.restored + static_cast<size_t>(own);
  // The newest backup may have failed, so the point may need any since the last reported one.
  shipped_point point{&x, moment, x.shipped, x.note ? x.note->path.backup_time : 0};
  for (auto& made : manifests_)
    if (made.by == &x && made.time <= std::min(moment, x.last_backup))
      point.backup = made.time;
  points_.push_back(point);
  trace("shipped " + std::to_string(moment) + " by " + std::to_string(x.self.self.id));
}

bool recovery_world::is_retained(const shipped_point& x) const {
  auto is_newer = [&x](const made_manifest& y) { return !y.is_extra && y.time > x.backup; };
  return std::ranges::count_if(manifests_, is_newer) < keep;
}

bool recovery_world::is_restorable() const {
  return std::ranges::all_of(may_be_live(), [](auto& x) { return x.second != 0; });
}

// -- restores ---------------------------------------------------------------------------------

/// A deployment that has not finished a check since its start may have written its record.
recovery_world::candidates recovery_world::may_be_live() const {
  candidates result;
  auto confirmed =
    std::ranges::find(deployments_, live_, [](auto& x) { return x.is.get(); })->last_check;
  for (auto& x : deployments_) {
    auto may_write = x.is->is_running() || x.is->ended_at + in_us(longest_check) > confirmed;
    auto is_new = x.unfenced_since == 0 || x.unfenced_since > confirmed;
    if (x.is.get() == live_ || (is_new && may_write))
      result.emplace_back(x.is.get(), x.is->shipped);
  }
  return result;
}

void recovery_world::expect_live_state(const message_list& found, const candidates& among,
                                       const std::string& of) {
  auto fits = [&found](auto& x) {
    return found.size() >= x.second && is_prefix(found, x.first->messages);
  };
  expect(std::ranges::any_of(among, fits),
         of + " lacks what the live deployment has shipped, or has an abandoned branch");
}

status recovery_world::restore_copy(const restore_wish& wish, const key_list& keys,
                                    message_list& out) {
  auto target = bucket.open(nullptr, shared_keys{keys});
  stored_backup from;
  std::vector<std::string> skipped;
  memory_store rows;
  frame settings;
  auto done = choose_restore(*target, wish, from, skipped);
  if (done.ok())
    done =
      load_shards(from, {shard_set{}.set(), rows, {}, [](uint64_t) { return status{}; }}, settings);
  out = messages_in(rows);
  if (!done.ok())
    return done;
  auto copy = from.standing_of(restore_as::copy);
  copy.self.id = dice() | incarnation::drawn_bit;
  auto objects = bucket.objects.size();
  expect(hold_timeline(*target, {copy}, {}).ok() && objects == bucket.objects.size()
           && !target->admit(copy, skipped).ok(),
         "a copy may write in its original's target");
  ++counts_["copies"];
  return {};
}

/// With an outdated key the restore may fail, but must not return older data.
void recovery_world::check_default_restore() {
  auto keys = keys_;
  auto lacks_key = keys.size() > 1 && one_in(3);
  if (lacks_key)
    keys.erase(keys.begin());
  message_list found;
  if (auto done = restore_copy({}, keys, found); done.ok())
    expect_live_state(found, may_be_live(), "a restore");
  else
    expect(lacks_key || !is_restorable(), "the live deployment cannot be restored: " + done.text);
  for (auto& x : deployments_)
    expect(x.caught_up_with == nullptr || x.caught_up_with->shipped <= x.is->restored,
           "a takeover lacks what its original has reported as shipped");
}

void recovery_world::check_shipped_point() {
  std::vector<shipped_point> retained;
  std::ranges::copy_if(points_, std::back_inserter(retained),
                       [this](auto& x) { return is_retained(x); });
  if (retained.empty())
    return;
  auto& point = retained[dice() % retained.size()];
  message_list found;
  auto is_whole_second = point.moment % in_us(1s) == 0;
  auto done = restore_copy(is_whole_second && one_in(2) ? restore_wish{.at = point.moment}
                                                        : restore_wish{.before = point.moment + 1},
                           keys_, found);
  expect(done.ok() && found.size() >= point.messages && is_prefix(found, point.by->messages),
         "the shipped moment " + std::to_string(point.moment)
           + " cannot be restored: " + done.text);
}

} // namespace parley::simulation
