#include "tests/simulation/recovery/deployment.hpp"

#include "persistence/backup/cluster/change_upload.hpp"
#include "persistence/backup/cluster/pruning.hpp"
#include "schema/limits/backups.hpp"
#include "schema/record.hpp"
#include "tests/simulation/recovery/recovery_world.hpp"

#include <utility>

namespace parley::simulation {

using namespace std::chrono_literals;

namespace {

/// An outage of half a minute fills it.
constexpr size_t simulated_backlog_bytes = 8 << 10;

constexpr auto simulated_backup_every = 40s;

key key_of_message(uint64_t number) {
  return keys::message({(number % 3) << 58, 1}, number);
}

upload_source source_of(const row_view& rows) {
  return {rows, {}, [](uint64_t, uint64_t) { return status{}; }};
}

/// The node's share of a shipment.
struct only_node final : shipping_nodes {
  only_node(change_backlog& backlog, const row_view& rows, backup_target& target,
            const shipping_state& last, uint64_t incarnation)
      : backlog(backlog), rows(rows), target(target), last(last), incarnation(incarnation) {
    // nop
  }

  status cut(uint64_t beat, shipping_cut& out) override {
    out.positions[0] = backlog.last({0});
    out.has_gap = last.positions.empty() || !backlog.continues({0}, last.positions[0]);
    range = {shard_set{1}, last.positions, out.positions,
             shipment_name{incarnation, beat}.prefix_of({1})};
    return {};
  }

  status upload(shipment& out) override {
    return upload_changes(backlog, range, source_of(rows), target.objects(), out);
  }

  change_backlog& backlog;
  const row_view& rows;
  backup_target& target;
  const shipping_state& last;
  uint64_t incarnation;
  change_range range;
};

} // namespace

message_list messages_in(const row_view& rows) {
  message_list result;
  (void)rows.scan({key{}.byte(0), key{}.byte(shard_count)}, [&result](std::string_view at, auto) {
    if (keys::is_of_messages(key::from(at)))
      result.push_back(keys::seq_at_end(at));
    return true;
  });
  std::ranges::sort(result);
  return result;
}

struct deployment::memory {
  process_ptr owner;
  timekeeper clock;
  bool is_first_start = false;
  change_backlog backlog{simulated_backlog_bytes};
  changed_keys changed{};
  shard_layouts layouts{};
  std::vector<beat_moment> moments{};
  bool counts_beats = false;
  bool is_shipper_starting = true;
  shipping_state reported{};
  std::pair<time_us, time_us> backup_request{-1, 0};
};

deployment::deployment(recovery_world& world, standing self, std::unique_ptr<memory_store> rows,
                       shared_keys keys, bool has_terms)
    : self(std::move(self)), rows(std::move(rows)), keys(std::move(keys)), has_terms(has_terms),
      messages(messages_in(*this->rows)), restored(messages.size()), shipped(restored),
      world_(world) {
  // nop
}

void deployment::start() {
  process_ = std::make_shared<process>();
  auto position = memory_ && has_terms ? memory_->backlog.last({0}) : 0;
  memory_.reset(new memory{process_, world_.bucket.clock_of(process_), ++starts_ == 1});
  while (memory_->backlog.last({0}) < position) // Raft's positions go on after a restart.
    (void)memory_->backlog.write(*rows, {}, store::space::free);
  memory_->backlog.keep(true);
  started_at = world_.time.now();
  for (auto job : {&deployment::take_messages, &deployment::check_fences, &deployment::count_beats,
                   &deployment::follow_schedule})
    world_.time.spawn([this, job, own = memory_] { (this->*job)(*own); });
  elect();
}

void deployment::elect() {
  term_ += has_terms ? 1 : 0;
  world_.time.spawn([this, own = memory_, term = term_] { ship(*own, term); });
}

void deployment::kill() {
  if (is_running())
    ended_at = world_.bucket.now();
  process_->is_running = false;
}

void deployment::cut_off(bool yes) {
  process_->is_cut_off = yes;
}

const restore_note* deployment::own_note() const {
  return note ? &*note : nullptr;
}

void deployment::take_messages(memory& own) {
  while (own.clock.pause(world_.up_to(2s))) {
    if (is_taking_over()) {
      world_.check_wait_of(*this);
      continue;
    }
    effect change;
    auto number = world_.next_message();
    change.put(key_of_message(number), record::encode(record::counter{number}));
    changed_keys::write_scope tracked{&own.changed, {&change, 1}};
    world_.expect(own.backlog.write(*rows, {&change, 1}, store::space::free).ok(),
                  "a message is refused");
    messages.push_back(number);
    acknowledged_at.push_back(own.clock.now());
  }
}

void deployment::check_fences(memory& own) {
  auto open = [this, &own](const std::string&, std::shared_ptr<backup_target>& out) {
    out = world_.bucket.open(own.owner, keys);
    return status{};
  };
  watched_targets where{open, std::string{simulated_bucket::name}, own_note()};
  fence_check check{own.clock};
  do {
    std::vector<std::string> unreached;
    auto began = own.clock.now();
    auto done = is_taking_over() ? check.take_over(where, self, world_.time.now(), unreached)
                                 : check.look(where, self, true);
    if (!own.owner->is_running)
      return;
    if (done.code == ec::revoked)
      return world_.note_fenced(*this);
    if (done.ok() && is_taking_over())
      self.took_over = own.clock.now();
    if (done.ok() && unreached.empty())
      world_.note_unfenced(*this, began);
  } while (own.clock.pause(is_taking_over() ? limits::takeover_noticed_within
                                            : limits::fence_looked_for_every));
}

void deployment::count_beats(memory& own) {
  constexpr time_us second = 1'000'000;
  while (own.clock.pause(fibers::duration{second - own.clock.now() % second}))
    if (own.counts_beats) {
      own.backlog.raise_beat(own.backlog.beat() + 1);
      own.moments.push_back({own.backlog.beat(), own.clock.now()});
    }
}

/// The shipper of an earlier term ends its step, and may still write.
void deployment::ship(memory& own, uint64_t term) {
  shipper machine{term, own.reported.shipped, note && own.is_first_start, own.clock};
  auto leads = [&] { return own.owner->is_running && term == term_; };
  auto inputs = [this] {
    return shipping_inputs{claim_in(simulated_bucket::name, self, own_note()),
                           record::format_version,
                           {},
                           last_backup,
                           0,
                           world_.time.now()};
  };
  own.counts_beats = false;
  own.is_shipper_starting = true;
  own.moments.clear();
  own.backup_request = {-1, 0};
  own.backlog.raise_beat(first_beat_of(term));
  for (auto has_begun = false;
       own.clock.pause(has_begun ? limits::shipment_every : 1s) && leads();) {
    if (is_taking_over() || (has_begun && own.moments.empty()))
      continue;
    auto target = world_.bucket.open(own.owner, keys);
    only_node node{own.backlog, *rows, *target, machine.state(), self.self.id};
    uint64_t beat = 0;
    auto done = has_begun ? machine.ship(*target, node, inputs(), own.moments)
                          : machine.begin(*target, inputs(), beat);
    if (!leads())
      return;
    if (done.code == ec::revoked)
      return world_.note_fenced(*this);
    own.is_shipper_starting = !has_begun && done.ok();
    own.counts_beats = has_begun = has_begun || done.ok();
    own.backlog.raise_beat(beat);
    own.reported = machine.state();
    own.backup_request = machine.backup_request();
    std::erase_if(own.moments, [&own](auto& x) { return x.beat <= own.reported.beat; });
    if (!own.reported.positions.empty())
      own.backlog.drop({0}, own.reported.positions[0]);
    own.backlog.tidy();
    world_.note_shipped(*this, own.reported.shipped);
  }
}

void deployment::follow_schedule(memory& own) {
  while (own.clock.pause(limits::backup_jobs_apart)) {
    auto is_due = own.clock.now() - last_regular_backup_ >= in_us(simulated_backup_every);
    auto is_wanted = own.backup_request.first == last_backup && own.backup_request.second != 0;
    if (!is_taking_over() && !own.is_shipper_starting && (is_due || is_wanted))
      (void)back_up(own, !is_due);
  }
}

status deployment::back_up(memory& own, bool is_extra) {
  auto key_name = keys.first();
  auto target = world_.bucket.open(own.owner, keys);
  std::vector<std::string> unused;
  auto done = target->admit(self, unused);
  if (done.ok())
    done = hold_timeline(*target, claim_in(simulated_bucket::name, self, own_note()), own.clock);
  if (!done.ok())
    return done;
  backup_manifest manifest{record::format_version, own.clock.now(), self.deployment};
  manifest.incarnation = self.self;
  manifest.after = own.reported.beat;
  manifest.beat = own.backlog.beat();
  manifest.extra = is_extra;
  auto snapshot = own.changed.take(*rows, shard_set{}.set());
  auto attempt = own.layouts.begin(key_name, snapshot, manifest.time);
  for (uint8_t i = 0; done.ok() && i < shard_count; ++i) {
    shard_layout layout;
    done = upload_shard(source_of(*snapshot.rows), {i}, attempt.shards[i], *target,
                        manifest.shards.emplace_back(), layout);
    if (done.ok())
      own.layouts.keep(attempt.number, {i}, std::move(layout));
  }
  if (!done.ok())
    return done;
  world_.note_backup(*this, manifest);
  if (done = target->write(manifest); !done.ok())
    return done;
  last_backup = manifest.time;
  last_regular_backup_ = is_extra ? last_regular_backup_ : manifest.time;
  return prune(*target,
               {self, world_.keep, own.clock.now(), [] { return true; }, own.reported.beat});
}

} // namespace parley::simulation
