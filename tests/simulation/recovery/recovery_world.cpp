#include "tests/simulation/recovery/recovery_world.hpp"

#include "persistence/backup/cluster/shard_upload.hpp"
#include "persistence/objects/fence.hpp"
#include "schema/record.hpp"

#include <cstdlib>
#include <iostream>
#include <utility>

namespace parley::simulation {

using namespace std::chrono_literals;

namespace {

constexpr unsigned steps_of_a_life = 14;

} // namespace

struct recovery_world::takeover_attempt {
  std::string name;
  restore_wish wish;
  shared_keys keys;
  size_t count = 1;
  size_t loaded = 0;
  size_t finished = 0;
  std::optional<message_list> data{}; ///< That of the first founder that has finished ...
  time_us moment = 0;                 ///< ... its restore point ...
  uint64_t parent = 0;                ///< ... and the incarnation that it has restored.
  std::map<std::pair<uint64_t, uint64_t>, time_us> agreed{};
};

recovery_world::recovery_world(uint64_t seed) : dice(seed), keep(1 + dice() % 3) {
  if (one_in(2))
    rotate_key();
  standing original{"sixteen letters."};
  live_ = &add(original, std::make_unique<memory_store>(), shared_keys{keys_});
  deployments_.back().is->start();
}

recovery_world::verdict recovery_world::live() {
  time.run_for(15s);
  for (unsigned i = 0; i < steps_of_a_life && violation_.empty(); ++i) {
    step();
    time.run_for(up_to(one_in(3) ? 3s : 20s));
    check_default_restore();
    check_shipped_point();
  }
  if (violation_.empty())
    recover_for_good();
  for (auto& x : deployments_)
    x.is->kill();
  for (auto& x : operators_)
    x->is_running = false;
  time.finish();
  counts_["throttled"] = bucket.throttled;
  auto words = violation_;
  for (auto& [what, count] : counts_)
    words += " " + what + "=" + std::to_string(count);
  return {violation_, words};
}

void recovery_world::step() {
  using health = simulated_bucket::health;
  std::erase_if(operators_, [](const process_ptr& x) { return !x->is_running; });
  auto some = any_running();
  auto what = dice() % 16;
  trace("step " + std::to_string(what));
  if (what <= 2 && some != nullptr)
    some->kill();
  if (what <= 4 || some == nullptr)
    take_over(!one_in(6), false);
  if (what == 4) // Two operators do not know of each other.
    take_over(true, false);
  if (what == 5 || what == 6)
    bucket.state = one_in(4) ? health::down : health::flaky;
  else if (one_in(6))
    bucket.state = health::throttling;
  else if (one_in(2))
    bucket.state = health::good;
  if (what == 7 && some != nullptr)
    some->cut_off(true);
  else if (some != nullptr && one_in(2))
    some->cut_off(false);
  if (what == 8 && some != nullptr) {
    some->kill();
    of(*some).unfenced_since = 0;
    some->start();
  }
  if (what == 9 && some != nullptr && some->has_terms)
    some->elect();
  if (what == 10 && !keys_.empty())
    rotate_key();
  if (what == 11)
    undo();
  if (what == 12)
    rescue();
  if (what == 13 && !operators_.empty())
    operators_[dice() % operators_.size()]->is_running = false;
  if (what >= 14 && operators_.empty()) // No restore lasts for a day.
    bucket.epoch += in_us(25h);
}

/// Founders may be late, or may never come, as when one node has a leftover option.
void recovery_world::take_over(bool has_all_keys, bool is_reliable) {
  auto keys = keys_;
  if (!has_all_keys && keys.size() > 1)
    keys.erase(keys.begin());
  auto attempt = std::make_shared<takeover_attempt>(
    takeover_attempt{std::to_string(dice()), {}, shared_keys{keys}, one_in(2) ? 1u : 3u});
  if (!is_reliable && !points_.empty() && one_in(3))
    attempt->wish.before = points_[dice() % points_.size()].moment + 1;
  auto coming = is_reliable || !one_in(3) ? attempt->count : 1 + dice() % attempt->count;
  trace("takeover by " + std::to_string(coming) + " of " + std::to_string(attempt->count)
        + " before " + std::to_string(attempt->wish.before));
  for (size_t i = 1; i <= coming; ++i)
    time.spawn([this, attempt, i, founder = operators_.emplace_back(std::make_shared<process>())] {
      time.sleep(up_to(one_in(3) ? 12s : 1s));
      founder->on_put = [this, attempt](const std::string& name) {
        expect(!name.starts_with("fenced/") || 2 * attempt->loaded > attempt->count,
               "a takeover fences before a majority of its founders has loaded");
      };
      found(*attempt, i, founder);
      founder->is_running = false;
    });
}

void recovery_world::found(takeover_attempt& attempt, size_t number, const process_ptr& founder) {
  auto target = bucket.open(founder, attempt.keys, retry_options::for_job({}));
  auto is_late = false;
  auto ask_peers = [&attempt, &is_late] {
    is_late = attempt.moment != 0;
    return incarnation{.parent = attempt.parent, .restored_from = attempt.moment};
  };
  restore_job job{
    *target, {attempt.wish, restore_as::takeover, ask_peers()}, bucket.clock_of(founder)};
  auto rows = std::make_unique<memory_store>();
  restore_site site{shard_set{}.set(), *rows, {}, [](uint64_t) { return status{}; }};
  auto owed = may_be_live();
  std::vector<std::string> unused;
  auto done = job.choose(unused);
  std::ranges::copy(may_be_live(), std::back_inserter(owed));
  if (done.ok() && one_in(2))
    load_partly(*target,
                one_in(2) ? attempt.wish : restore_wish{.before = bucket.now() - in_us(up_to(60s))},
                *rows, founder);
  if (done.ok())
    done = job.load(site);
  time.sleep(up_to(8s));
  attempt.loaded += done.ok() ? 1 : 0;
  if (done.ok() && job.must_catch_up())
    done = job.fence_and_catch_up({attempt.name, {number}, attempt.count, ask_peers});
  if (done.ok())
    done = job.finish();
  expect(done.code != ec::retry || !job.has_fenced(), "a founder gives up after it has fenced");
  trace("founder " + std::to_string(number) + ": " + done.text + " "
        + std::to_string(job.source().manifest.time) + " of " + std::to_string(job.source().live));
  if (!done.ok() || !founder->is_running)
    return;
  auto data = messages_in(*rows);
  auto moment = job.source().manifest.time;
  if (!attempt.wish.names_time() && attempt.moment == 0)
    expect_live_state(data, owed, "a takeover");
  // Founders that have found different timelines, or no shipping, do not vote with each other. If
  // their moments or their parents differ, they refuse each other. A late one must choose the
  // parent of the others.
  auto meeting = std::pair{job.source().live, job.note().last_timeline};
  if (job.has_fenced())
    expect(attempt.agreed.try_emplace(meeting, moment).first->second == moment,
           "founders disagree on their restore point");
  auto parent = job.source().manifest.incarnation.id;
  if (attempt.data && (moment != attempt.moment || (parent != attempt.parent && !is_late)))
    return;
  expect(attempt.data.value_or(data) == data, "founders have different data");
  attempt.data = data;
  attempt.moment = moment;
  attempt.parent = parent;
  if (++attempt.finished != attempt.count / 2 + 1)
    return;
  auto& next = add(job.source().standing_of(restore_as::takeover), std::move(rows), attempt.keys);
  next.note = job.note();
  for (auto& x : deployments_)
    if (job.must_catch_up() && job.has_fenced() && x.is->self.self.id == job.source().live)
      of(next).caught_up_with = x.is.get();
  next.start();
  ++counts_["takeovers"];
}

/// An earlier restore into the same store, which ends at some point.
void recovery_world::load_partly(backup_target& from, const restore_wish& wish, store& rows,
                                 const process_ptr& founder) {
  restore_job job{from, {wish, restore_as::takeover}, bucket.clock_of(founder)};
  auto progress = [this](uint64_t) {
    return one_in(8) ? status{ec::stopping, "killed"} : status{};
  };
  restore_site site{shard_set{}.set(), rows, {}, progress};
  if (std::vector<std::string> unused; job.choose(unused).ok())
    (void)job.load(site);
}

/// As `parleyctl rescue` does, with all of the live deployment's data.
void recovery_world::rescue() {
  auto& old = *of(*live_).is;
  old.kill();
  time.spawn([this, &old, program = operators_.emplace_back(std::make_shared<process>())] {
    auto target = bucket.open(program, shared_keys{keys_});
    auto rows = old.rows->clone();
    standing next{old.self.deployment, old.self.self.child(bucket.now(), false), bucket.now()};
    backup_manifest manifest{
      record::format_version, bucket.now(), next.deployment, {}, {}, next.self};
    manifest.extra = true;
    stored_backup newest;
    std::vector<std::string> unused;
    auto done = choose_restore(*target, {}, newest, unused);
    if (done.ok() && newest.live != old.self.self.id)
      done = {ec::forbidden, "the disks belong to another incarnation"};
    if (done.ok())
      done = put_fence(target->objects(), next, next.self.parent);
    upload_source from{*rows, {}, [](uint64_t, uint64_t) { return status{}; }};
    for (uint8_t i = 0; done.ok() && i < shard_count; ++i)
      done = upload_shard(from, {i}, *target, manifest.shards.emplace_back());
    if (done.ok())
      done = target->write(manifest);
    if (!std::exchange(program->is_running, false) || !done.ok())
      return;
    auto& rescued = add(next, std::move(rows), shared_keys{keys_});
    rescued.note = {manifest.time,
                    std::string{simulated_bucket::name},
                    newest.last_timeline,
                    {next.self.id, manifest.time}};
    rescued.start();
    ++counts_["rescues"];
  });
}

/// The manual's steps: stop the new deployment, delete the fences, and start the old one.
void recovery_world::undo() {
  auto old = std::ranges::find_if(deployments_, [this](const observed& x) {
    return x.is.get() != live_ && x.is->self.self.id == live_->self.self.parent
           && x.last_check != 0;
  });
  if (old == deployments_.end() || !operators_.empty())
    return;
  for (auto& x : deployments_)
    x.is->kill();
  time.run_for(2 * simulated_bucket::late_write_within);
  std::erase_if(bucket.objects, [](auto& x) { return x.first.starts_with("fenced/"); });
  for (auto& x : deployments_)
    x.caught_up_with = nullptr;
  old->unfenced_since = 0;
  old->is->shipped = 0; // Its successor may have pruned its backups.
  old->is->keys.set(keys_);
  old->is->start();
  ++counts_["undos"];
}

void recovery_world::rotate_key() {
  keys_.insert(keys_.begin(), std::string(32, static_cast<char>('a' + keys_.size())));
  for (auto& x : deployments_)
    x.is->keys.set(keys_);
}

/// With a healthy target, one deployment ends up serving, and ships all that it has.
void recovery_world::recover_for_good() {
  bucket.state = simulated_bucket::health::good;
  for (auto& x : deployments_) {
    x.is->cut_off(false);
    x.is->keys.set(keys_);
  }
  time.run_for(30s);
  for (auto& x : operators_)
    x->is_running = false;
  time.run_for(15s);
  auto has_backup = std::ranges::any_of(points_, [](auto& x) { return x.moment != 0; });
  if (any_running() == nullptr && has_backup) {
    take_over(true, true);
    time.run_for(45s);
  }
  auto last = any_running();
  if (last == nullptr)
    return expect(!has_backup || !is_restorable(), "no takeover succeeds");
  last->keys.set(keys_);
  auto written = last->messages.size();
  time.run_for(20s);
  expect(last->is_serving() && last->shipped >= written, "shipping does not resume");
  check_default_restore();
  for (unsigned i = 0; i < 4; ++i)
    check_shipped_point();
}

deployment& recovery_world::add(const standing& restored, std::unique_ptr<memory_store> rows,
                                const shared_keys& keys) {
  auto self = restored;
  if (self.self.id == incarnation::undrawn)
    self.self.id = dice() | incarnation::drawn_bit;
  trace("deployment " + std::to_string(self.self.id) + " from " + std::to_string(self.self.parent));
  deployments_.push_back({std::make_unique<deployment>(*this, self, std::move(rows),
                                                       shared_keys{keys.get()}, one_in(2))});
  return *deployments_.back().is;
}

deployment* recovery_world::any_running() {
  std::vector<deployment*> all;
  for (auto& x : deployments_)
    if (x.is->is_running())
      all.push_back(x.is.get());
  return all.empty() ? nullptr : all[dice() % all.size()];
}

fibers::duration recovery_world::up_to(fibers::duration most) {
  return fibers::duration{1 + dice() % most.count()};
}

bool recovery_world::one_in(uint64_t count) {
  return dice() % count == 0;
}

void recovery_world::trace(const std::string& what) const {
  static const auto is_on = std::getenv("PARLEY_SEED") != nullptr;
  if (is_on)
    std::cerr << bucket.now() << " " << what << "\n";
}

} // namespace parley::simulation
