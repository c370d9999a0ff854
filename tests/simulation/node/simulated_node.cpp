#include "tests/simulation/node/simulated_node.hpp"

#include "actors/core/jobs/purge_search.hpp"
#include "persistence/query.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/connections.hpp"
#include "tests/simulation/seed_engine.hpp"
#include "tests/support/early_rows.hpp"
#include "tests/support/read_row.hpp"

#include <algorithm>

namespace parley::simulation {

namespace {

constexpr node_id self{1};
const name journal{'J', 0, 0};
const name history{'H', 0, 0};

} // namespace

simulated_node::simulated_node(uint64_t seed, faults what) : faults_(what), dice_(seed) {
  seed_engine(seed);
  now_.wall = 1'700'000'000'000'000;
  now_.steady = std::chrono::hours{1};
  start_node();
}

void simulated_node::add_account(record::account account, device_id device,
                                 const std::string& token) {
  auto at = keys::account(user_of(account.name));
  account.visibility = wire::visibility::everyone; // The judge compares receipts.
  account.devices.push_back({device, hash_token(token), now_.wall, true});
  if (auto known = read_row(disk_, at))
    account.devices.insert(account.devices.begin(),
                           record::decode<record::account>(*known)->devices.front());
  effect change;
  change.put(at, record::encode(account));
  if (!disk_.write({&change, 1}).ok())
    std::abort();
}

void simulated_node::order(scene::addressee to, scene::order_body what, scene::on_outcome then) {
  carry({'A', 0, 0}, {}, mail_of(to, {orders_.size(), std::move(what)}));
  orders_.push_back(std::move(then));
}

// -- the node -----------------------------------------------------------------------

void simulated_node::start_node() {
  ++epoch_;
  for (uint8_t i = 0; i < shard_count; ++i) {
    shard_id id{i};
    auto& at = shards_.try_emplace(id, *this, id, self).first->second;
    at.rules = rules_;
    at.settings = settings_;
    at.meters = meters_.get();
    at.reader = next_writer();
    own(at.reader, id);
    at.step([this](auto& shard) {
      shard.follow(self, epoch_);
      shard.follow_search(rules_.backfill_level());
    });
  }
  if (files_)
    start_files();
  tick_sessions();
}

void simulated_node::keep_files() {
  files_.emplace(*this);
  start_files();
}

void simulated_node::start_files() {
  files_->start(disk_, {self, [](shard_id) { return true; }, [](shard_id) { return self; },
                        [](shard_id) { return size_t{1}; }, [] { return std::vector<node_id>{}; }});
}

void simulated_node::crash_node() {
  ++counts["crash-node"];
  disk_.crash();
  rules_.writes_fail ? disk_.fill() : disk_.drain();
  if (meters_)
    meters_ = std::make_unique<meters>();
  full_until_ = {};
  queue_.clear();
  timers_.clear();
  shards_.clear();
  owners_.clear();
  journal_.clear();
  refused_.clear();
  auto clients = sessions_.crash();
  start_node();
  for (auto& [id, receive] : clients)
    receive({id, {}, {}, ec::stopping});
}

void simulated_node::restart(const room_rules& rules, faults what) {
  rules_ = rules;
  faults_ = what;
  files_.reset();
  crash_node();
}

void simulated_node::list_jobs() {
  meters_ = std::make_unique<meters>();
  crash_node();
}

void simulated_node::keep_disk_full(bool yes) {
  yes ? disk_.fill() : disk_.drain();
  full_until_ = {};
  rules_.writes_fail = yes;
  for (auto& [id, x] : shards_)
    x.rules.writes_fail = yes;
}

/// The new leader has a prefix of what the old one has appended.
void simulated_node::change_leaders() {
  journal_.resize(dice_() % (journal_.size() + 1));
  write_batch();
  for (auto& [writer, x] : owners_)
    refused_.insert(writer);
  ++epoch_;
  for (auto& [id, x] : shards_) {
    x.step([this](auto& shard) {
      shard.follow(self, epoch_);
      shard.follow_search(rules_.backfill_level());
    });
    if (meters_)
      meters_->jobs.remove(id);
  }
}

/// Does what actors/storage/erasure_rounds.cpp does for one subject.
void simulated_node::purge(const erasure_job& x) {
  core::purge_search search;
  search.look_for(x);
  for (auto queries = search.queries(); !queries.empty(); queries = search.queries()) {
    std::vector<std::vector<row>> results;
    for (auto& query : queries)
      (void)run_query(disk_, query, results.emplace_back());
    search.take(results);
  }
  auto& found = search.of(x.subject);
  if (found.busy)
    return;
  disk_.compact();
  job_news purged{{}, {x.reply, {}, x.step, found.retained, found.holders}};
  actions out;
  if (x.reply == record::job_order::verb::conversation_purged)
    out.rooms.push_back({same_bits<conversation_id>(x.subject), std::move(purged)});
  else
    out.inboxes.push_back({x.subject, std::move(purged)});
  carry({'P', 0, 0}, {}, std::move(out));
}

void simulated_node::push_with(push_settings settings, provider send) {
  settings_ = std::make_shared<const cluster_settings>(
    cluster_settings{.version = 1, .push = std::move(settings)});
  provider_ = std::move(send);
  crash_node();
}

void simulated_node::keep_events(std::string pattern) {
  webhook feed{.id = {1}, .events{std::move(pattern)}, .pull = true};
  feed.settle();
  settings_ =
    std::make_shared<const cluster_settings>(cluster_settings{.version = 1, .webhooks{feed}});
  crash_node();
}

void simulated_node::hand(name from, name to, std::function<void()> what) {
  queue_[{from, to}].push_back(std::move(what));
}

void simulated_node::after(std::chrono::microseconds time, std::function<void()> what) {
  timers_.emplace(now_.steady + time, std::move(what));
}

void simulated_node::carry(name from, writer_id as, actions&& what) {
  auto early = chance(300); // As in a store that an earlier release began.
  for (auto& x : what.appends) {
    if (early)
      x.what = testing::in_early_rows(std::move(x.what));
    hand(from, journal, [this, x = std::move(x)]() mutable { journal_.push_back(std::move(x)); });
  }
  for (auto& x : what.loads)
    hand(from, history, [this, as, x = std::move(x)] {
      rows found{x.token, ec::none, {}};
      for (auto& query : x.queries)
        if (!run_query(disk_, query, found.results.emplace_back()).ok())
          found.code = ec::storage_failed;
      for (auto& result : found.results)
        for (auto& row : result)
          bytes_read += row.value.size_bytes();
      answer(history, as, std::move(found));
    });
  for (auto& x : what.parcels)
    hand(from, {'G', 0, 0},
         [this, x = std::move(x)]() mutable { sessions_.deliver(std::move(x)); });
  for (auto& x : what.files)
    files_->take(from, std::move(x));
  for (auto& x : what.erasures)
    hand(from, {'P', 0, 0}, [this, x = std::move(x)] { purge(x); });
  for (auto& x : what.outcomes)
    hand(from, {'A', 0, 0}, [this, x] { std::exchange(orders_.at(x.ticket), {})(x); });
  for (auto& x : what.pushes)
    provider_(x, [this, user = x.user](push_result result) {
      inbox_mails answer;
      answer.items.push_back({user, std::move(result)});
      forward({'N', 0, 0}, shard_of(user), std::move(answer));
    });
  // What somebody repeats may be lost.
  auto is_lost = [this](const auto&) { return chance(faults_.lose); };
  std::erase_if(what.tells, is_lost);
  std::erase_if(what.rooms, [&](const room_mail& x) {
    return !std::holds_alternative<requests>(x.what) && is_lost(x);
  });
  std::erase_if(what.inboxes, [&](const inbox_mail& x) {
    auto said_once = std::holds_alternative<requests>(x.what)
                     || std::holds_alternative<detach>(x.what)
                     || std::holds_alternative<file_held>(x.what);
    return !said_once && is_lost(x);
  });
  std::erase_if(what.relays, [&](const relay_mail& x) {
    return std::holds_alternative<outbox_confirmed>(x.what) && is_lost(x);
  });
  for (auto& x : what.tells)
    forward(from, shard_of(x.to.front()), std::move(x));
  forward_all<room_mails>(from, what.rooms);
  forward_all<inbox_mails>(from, what.inboxes);
  for (auto& x : what.relays)
    forward(from, x.to, std::move(x));
}

template <class Mails>
void simulated_node::forward(name from, shard_id to, Mails&& x) {
  hand(from, name_of(to), [this, to, x = std::forward<Mails>(x)]() mutable {
    shards_.at(to).step([&x](auto& shard) { shard.forward(x); });
  });
}

template <class Batch, class Mail>
void simulated_node::forward_all(name from, std::vector<Mail>& mail) {
  for (auto at = mail.begin(); at != mail.end();) {
    auto to = shard_of(at->to);
    Batch batch;
    for (; at != mail.end() && shard_of(at->to) == to; ++at)
      batch.items.push_back(std::move(*at));
    forward(from, to, std::move(batch));
  }
}

// -- journal and history --------------------------------------------------------------

void simulated_node::write_batch() {
  struct progress {
    uint64_t upto = 0;
    bool needs_room = false;
    bool awaited = false;
  };
  std::vector<effect> batch;
  std::vector<writer_id> written_by;
  std::map<writer_id, progress> writers;
  for (auto& x : std::exchange(journal_, {})) {
    if (refused_.contains(x.writer)) {
      answer(journal, x.writer, committed{x.number - 1, ec::retry});
      continue;
    }
    if (x.what.empty() && !writers.contains(x.writer)) {
      answer(journal, x.writer, committed{x.number, ec::none});
      continue;
    }
    auto& at = writers[x.writer];
    at.upto = x.number;
    at.awaited = at.awaited || !x.lazy;
    at.needs_room = at.needs_room || !(x.droppable || x.what.empty() || x.what.frees);
    written_by.push_back(x.writer);
    batch.push_back(std::move(x.what));
  }
  if (batch.empty())
    return;
  auto code = disk_.write(batch).code;
  note_writes_fail(code == ec::storage_full);
  for (size_t i = 0; i < batch.size() && code == ec::storage_full; ++i)
    if (batch[i].frees && !writers[written_by[i]].needs_room)
      (void)disk_.write({&batch[i], 1}, store::space::reserve);
  for (auto& [writer, at] : writers) {
    auto done = code == ec::none || (code == ec::storage_full && !at.needs_room);
    if (!done)
      refused_.insert(writer);
    if (at.awaited)
      answer(journal, writer, done ? committed{at.upto, ec::none} : committed{0, code});
  }
}

void simulated_node::note_writes_fail(bool yes) {
  if (settings_ && shards_.begin()->second.rules.writes_fail != yes)
    for (auto& [id, x] : shards_)
      x.rules.writes_fail = yes;
}

/// What the journal has of the writer is settled first.
void simulated_node::fence(shard_id shard, writer_id writer) {
  hand(name_of(shard), journal, [this, shard, writer] {
    write_batch();
    refused_.insert(writer);
    hand(journal, name_of(shard), [this, shard, writer] {
      shards_.at(shard).step([writer](auto& x) { x.fenced(writer); });
    });
  });
}

template <class Event>
void simulated_node::answer(name from, writer_id to, Event&& what) {
  hand(from, name_of(to), [this, to, what = std::forward<Event>(what)]() mutable {
    auto at = owners_.find(to);
    if (at == owners_.end())
      return; // An earlier life asked.
    std::visit(
      // NOLINTNEXTLINE(performance-unnecessary-value-param)
      [this, &what](auto who) { // A copy: the step may end it.
        if constexpr (!std::is_same_v<decltype(who), shard_id>)
          shards_.at(home_of(*who)).answer(who, std::move(what));
        else if constexpr (std::is_same_v<std::decay_t<Event>, rows>)
          shards_.at(who).step(
            [this, &what](auto& x) { x.take(what, rules_.keep, rules_.format); });
      },
      at->second);
  });
}

// -- sessions -----------------------------------------------------------------------

session_id simulated_node::connect(receiver receive) {
  auto id = make_session(self, ++sessions_made_);
  sessions_.open(id, std::move(receive));
  return id;
}

void simulated_node::close(session_id id) {
  sessions_.close(id);
}

void simulated_node::submit(session_id id, const frame& bytes) {
  sessions_.submit(id, bytes);
}

void simulated_node::tick_sessions() {
  sessions_.tell_all(tick{});
  after(limits::session_tick, [this] { tick_sessions(); });
}

// -- time and trouble -----------------------------------------------------------------

bool simulated_node::step(std::chrono::microseconds until) {
  break_something();
  auto work = queue_.size() + !journal_.empty();
  if (work == 0) {
    auto next = next_deadline();
    if (next > until)
      return false;
    wait(std::max(next - now_.steady, std::chrono::microseconds{1}));
  } else {
    wait(std::chrono::microseconds{dice_() % 400});
    auto choice = dice_() % work;
    if (choice == queue_.size()) {
      write_batch();
    } else {
      auto at = std::next(queue_.begin(), static_cast<ptrdiff_t>(choice));
      auto what = std::move(at->second.front());
      at->second.pop_front();
      if (at->second.empty())
        queue_.erase(at);
      what();
    }
  }
  ring_who_is_due();
  return true;
}

void simulated_node::wait(std::chrono::microseconds passed) {
  now_.steady += passed;
  now_.wall += passed.count();
}

std::chrono::microseconds simulated_node::next_deadline() const {
  auto next = full_until_ > now_.steady ? full_until_ : never;
  return timers_.empty() ? next : std::min(next, timers_.begin()->first);
}

void simulated_node::ring_who_is_due() {
  if (full_until_ != std::chrono::microseconds{} && now_.steady >= full_until_) {
    disk_.drain();
    full_until_ = {};
    note_writes_fail(false);
  }
  while (!timers_.empty() && timers_.begin()->first <= now_.steady) {
    auto due = timers_.extract(timers_.begin());
    due.mapped()();
  }
}

void simulated_node::break_something() {
  if (chance(faults_.crash_node) && chance(100))
    crash_node();
  if (chance(faults_.tear) && chance(100)) {
    ++counts["tear"];
    disk_.tear(chance(500) ? memory_store::torn::lost : memory_store::torn::applied);
    write_batch();
    crash_node();
  }
  if (chance(faults_.fill) && chance(100)) {
    ++counts["fill"];
    disk_.fill();
    full_until_ = now_.steady + std::chrono::seconds{3};
  }
  if (chance(faults_.crash_actor))
    crash_actor();
}

/// With its mailbox. What it had appended is with the journal, and its shard hears of it.
void simulated_node::crash_actor() {
  std::vector<std::pair<shard_id, writer_id>> all;
  auto rooms = chance(500);
  for (auto& [writer, x] : owners_)
    if (auto room = std::get_if<simulated_room>(&x); room != nullptr && rooms)
      all.emplace_back(shard_of((*room)->id), writer);
    else if (auto inbox = std::get_if<simulated_inbox>(&x); inbox != nullptr && !rooms)
      all.emplace_back(shard_of((*inbox)->id), writer);
    else if (auto keeper = std::get_if<simulated_keeper>(&x); keeper != nullptr && !rooms)
      all.emplace_back(shard_of((*keeper)->id), writer);
  if (all.empty())
    return;
  ++counts[rooms ? "crash-room" : "crash-inbox"];
  auto [shard, writer] = all[dice_() % all.size()];
  auto who = name_of(writer);
  std::erase_if(queue_, [&who](const auto& x) { return x.first.second == who; });
  if (auto appends = queue_.extract({who, journal}); !appends.empty())
    for (auto& append : appends.mapped())
      append();
  disown(writer);
  hand(who, name_of(shard), [this, shard = shard, writer = writer] {
    shards_.at(shard).step(
      [writer](auto& x) { x.crashed([writer](const auto& y) { return y->writer == writer; }); });
  });
}

void simulated_node::no_more_faults() {
  faults_ = {};
  note_writes_fail(false);
  disk_.drain();
  full_until_ = {};
}

} // namespace parley::simulation
