#include "tests/simulation/cluster/cluster_node.hpp"

#include "actors/core/cluster/admission.hpp"
#include "actors/core/cluster/load_source.hpp"
#include "persistence/query.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/connections.hpp"
#include "schema/record.hpp"
#include "tests/support/early_rows.hpp"
#include "tests/support/read_row.hpp"

#include <algorithm>

namespace parley::simulation {

namespace {

using namespace std::chrono_literals;

constexpr auto beat = 50ms;

} // namespace

cluster_node::cluster_node(cluster_world& world, node_id id, const cluster_map& map)
    : id(id), world_(world), disk_(world.setting.real_disks) {
  effect first;
  first.put(keys::known_map(), encode(map));
  (void)disk_.write({&first, 1});
  if (world.setting.troubled)
    files_.emplace(*this);
}

// -- life -----------------------------------------------------------------------------

void cluster_node::start() {
  if (ended_)
    return;
  ++life;
  up_ = true;
  world_.note(id, [] { return "starts"; });
  writing_ = refused_ = false;
  auto map =
    std::make_shared<const cluster_map>(*decode_cluster_map(*read_row(disk_, keys::known_map())));
  if (map->was_removed(id))
    return end("its disk says that it was removed");
  health_ = std::make_unique<health_state>(id, *map, world_.now.steady);
  for (auto& x : map->nodes)
    meet(x);
  keeper_ = own(map_keeper{});
  controller_.emplace(core::node_self{cluster_id, id, life, id.value}, keeper_, map);
  part_taker_ = own(part_taker{});
  start_fetcher();
  auto turns = std::make_shared<core::copy_turns>();
  auto begin_group = [&](group_id of) {
    core::replica_options options;
    options.id = of;
    options.group.self = id;
    if (map->epoch == 1)
      for (auto node : map->groups[of.value])
        options.group.founders.push_back({node});
    options.group.election = 200ms;
    options.group.heartbeat = beat;
    options.group.snapshot_threshold = world_.setting.snapshot_threshold;
    options.group.snapshot_trailing = world_.setting.snapshot_trailing;
    options.group.log_bytes = world_.setting.log_bytes;
    options.group.proposals = 4;
    options.group.keep_log_for = 300ms;
    options.group.tail_bytes = 2000;
    options.writer = {++writers_};
    options.life = life;
    options.turns = turns;
    options.may_lead = [this] { return health_->verdict.may_lead(); };
    options.seed = world_.dice(1, UINT32_MAX);
    options.copy_page_bytes = world_.setting.copy_page_bytes;
    groups_[of].core = std::make_unique<core::replica>(std::move(options), disk_);
    groups_[of].core->assign(*map);
  };
  for (auto of : world_.shards()) {
    auto& at = shards_.try_emplace(of, *this, of, id).first->second;
    at.rules = world_.rules;
    at.reader = own(of);
    begin_group(of);
  }
  begin_group(map_group);
  judge_health();
  if (files_)
    start_files();
  run(microseconds{world_.dice(1, 50'000)}, [this] { tick(); });
}

void cluster_node::crash() {
  if (!std::exchange(up_, false))
    return;
  world_.note(id, [this] { return "crashes, writes on their way " + std::to_string(writing_); });
  ++world_.counts.of["crashes"];
  ++life;
  if (writing_ && world_.chance(0.5)) // All of the batch, or nothing.
    (void)write_journal();
  journal_.clear();
  delayed_.clear();
  paused_until_ = {};
  last_.clear();
  shards_.clear();
  groups_.clear();
  disk_.crash();
  peers_.clear();
  owners_.clear();
  fetches_.clear();
  fetcher_.reset();
  sessions_made_ = 0;
  for (auto& [session, receive] : sessions_.crash())
    world_.at(1ms, [to = session, receive = receive] { receive({to, {}, {}, ec::stopping}); });
}

void cluster_node::pause(microseconds for_time) {
  if (!up_)
    return;
  world_.note(id, [for_time] { return "pauses for " + std::to_string(for_time.count() / 1000); });
  ++world_.counts.of["pauses"];
  paused_until_ = std::max(paused_until_, world_.now.steady + for_time);
  world_.at(for_time, [this, mine = life] {
    if (life != mine || world_.now.steady < paused_until_)
      return;
    while (life == mine && !delayed_.empty()) {
      auto next = std::move(delayed_.front());
      delayed_.pop_front();
      next();
    }
  });
}

void cluster_node::fill_disk(microseconds for_time) {
  world_.note(id, [] { return "has a full disk"; });
  ++world_.counts.of["full disks"];
  disk_.in_memory().fill();
  full_until_ = std::max(full_until_, world_.now.steady + for_time);
  world_.at(for_time, [this] {
    if (world_.now.steady >= full_until_)
      disk_.in_memory().drain();
  });
}

void cluster_node::look_at_clock() {
  for (auto& [of, x] : shards_)
    hand(name_of(of), name_of(of), [this, of = of] { shards_.at(of).ring(); });
}

bool cluster_node::leads(group_id x) const {
  auto at = groups_.find(x);
  return up_ && at != groups_.end() && at->second.core->role().kind == raft::role_kind::leader;
}

uint64_t cluster_node::term_led(group_id x) const {
  return leads(x) ? groups_.at(x).core->role().term : 0;
}

std::optional<raft::configuration> cluster_node::servers_of(group_id x) const {
  if (!leads(x))
    return std::nullopt;
  return groups_.at(x).core->group()->servers();
}

void cluster_node::import(group_id of, const effect& what) {
  auto epoch = groups_[of].core->role().term;
  take(of, append{of, epoch, writer_id{++writers_}, 1, what});
}

void cluster_node::order(scene::addressee to, command what) {
  carry({'A', 0, 0}, {}, mail_of(to, std::move(what)));
}

std::string cluster_node::state_of(group_id x) const {
  auto at = groups_.find(x);
  auto group = at == groups_.end() ? nullptr : at->second.core->group();
  if (group == nullptr)
    return "no group";
  return "term " + std::to_string(group->term()) + ", log to " + std::to_string(group->last_index())
         + ", committed to " + std::to_string(group->commit_index());
}

writer_id cluster_node::own(owner x) {
  writer_id result{++writers_};
  owners_.emplace(result, std::move(x));
  return result;
}

// -- time and order -----------------------------------------------------------------------

void cluster_node::run(microseconds when, std::function<void()> what) {
  world_.at(when, [this, mine = life, what = std::move(what)] {
    if (life != mine)
      return;
    if (world_.now.steady < paused_until_ || !delayed_.empty())
      delayed_.push_back(what);
    else
      what();
  });
}

void cluster_node::hand(name from, name to, std::function<void()> what) {
  auto& last = last_[{from, to}];
  last = std::max(last, world_.now.steady + microseconds{world_.dice(1, 300)});
  run(last - world_.now.steady, std::move(what));
}

void cluster_node::tick() {
  run(beat + microseconds{world_.dice(0, 2000)}, [this] { tick(); });
  look_after_links();
  look_after_health();
  look_after_map();
  if (!up_)
    return;
  core::fetcher_actions late;
  fetcher_->tick(world_.now.steady, late);
  carry_out(std::move(late));
  go_on_purging();
  for (auto& [of, x] : groups_) {
    if (world_.chance(world_.setting.real_disks ? 0.01 : 0.1)) // Its memory is full of rows.
      disk_.flush(of);
    core::replica_actions out;
    x.core->purge_before(purged_before_[of]);
    x.core->tick(in_ms(), out);
    carry_out(of, std::move(out));
    if (!up_)
      return;
  }
  for (auto& [to, x] : peers_)
    flush(to, true);
  if (world_.now.steady >= sessions_ticked_at_ + limits::session_tick) {
    sessions_ticked_at_ = world_.now.steady;
    sessions_.tell_all(parley::tick{});
  }
}

// -- rooms, inboxes, outbox relays --------------------------------------------------------------

void cluster_node::answer(writer_id to, std::variant<rows, committed> what) {
  auto at = owners_.find(to);
  if (at == owners_.end())
    return; // An earlier life asked.
  // NOLINTNEXTLINE(performance-unnecessary-value-param): the step may end it.
  auto step_one = [&](auto who, auto& x) {
    using who_type = decltype(who);
    constexpr auto are_rows = std::is_same_v<std::decay_t<decltype(x)>, rows>;
    if constexpr (std::is_same_v<who_type, shard_id>) {
      if constexpr (are_rows)
        shards_.at(who).step([&x, &rules = shards_.at(who).rules](auto& shard) {
          shard.take(x, rules.keep, rules.format);
        });
    } else if constexpr (std::is_same_v<who_type, remote_read>) {
      if constexpr (are_rows) {
        owners_.erase(to);
        x.token = who.token;
        say(who.from, {who.group, encode(x), node_message_kind::read_reply});
      }
    } else if constexpr (std::is_same_v<who_type, part_taker>) {
      if constexpr (are_rows) {
        core::fetcher_actions out;
        fetcher_->add(std::move(x), out);
        carry_out(std::move(out));
      }
    } else if constexpr (std::is_same_v<who_type, map_keeper>) {
      core::controller_actions out;
      if constexpr (are_rows)
        controller_->step(x, world_.now.steady, out);
      else
        controller_->step(x, own(map_keeper{}), world_.now.steady, out);
      carry_out(std::move(out));
    } else {
      shards_.at(home_of(*who)).answer(who, std::move(x));
    }
  };
  std::visit(step_one, at->second, what);
}

template <class Batch, class Mail>
void cluster_node::forward_all(name from, std::vector<Mail>& mail) {
  for (auto at = mail.begin(); at != mail.end();) {
    auto to = shard_of(at->to);
    Batch batch;
    for (; at != mail.end() && shard_of(at->to) == to; ++at)
      batch.items.push_back(std::move(*at));
    forward(from, to, std::move(batch));
  }
}

void cluster_node::carry(name from, writer_id as, actions&& what) {
  if (world_.setting.mutations.never_show_sessions)
    std::erase_if(what.inboxes,
                  [](const inbox_mail& x) { return std::holds_alternative<pulse>(x.what); });
  // As in a store that an earlier release began. Appends of one step may write the same row.
  auto early = !what.appends.empty() && world_.chance(0.5);
  for (auto& x : what.appends) {
    if (early)
      x.what = testing::in_early_rows(std::move(x.what));
    hand_to_replica(from, std::move(x), [this](append& y) { take(y.group, std::move(y)); });
  }
  for (auto& x : what.loads) {
    auto source =
      core::source_of(x, reads_of(x.group), [this](group_id y) { return has_current(y); });
    if (source == core::load_source::replica)
      hand_to_replica(from, std::move(x), [this, as](load& y) { take(y.group, std::move(y), as); });
    else if (source == core::load_source::fetcher)
      hand(from, {'F', 0, 0}, [this, as, x = std::move(x)] { begin_fetch(as, x); });
    else if (x.unconfirmed && reads_of(x.group).leads_with_all_rows())
      read_above(x.group, floor_of(x.group, x), from, as, std::move(x));
    else
      hand(from, {'H', 0, 0}, [this, as, x = std::move(x)]() mutable { read(as, std::move(x)); });
  }
  for (auto& x : what.parcels)
    if (node_of(x.to) == id)
      hand(from, {'G', 0, 0},
           [this, x = std::move(x)]() mutable { sessions_.deliver(std::move(x)); });
    else {
      auto to = node_of(x.to);
      hand(from, {'P', to.value, 0}, [this, to, x = std::move(x)]() mutable {
        std::vector<node_mail> one;
        one.emplace_back(std::move(x));
        say(to, std::move(one));
      });
    }
  for (auto& x : what.files)
    files_->take(from, std::move(x));
  for (auto& x : what.outcomes)
    world_.take(x);
  for (auto& x : what.tells)
    forward(from, shard_of(x.to.front()), std::move(x));
  forward_all<room_mails>(from, what.rooms);
  forward_all<inbox_mails>(from, what.inboxes);
  for (auto& x : what.relays)
    forward(from, x.to, std::move(x));
}

// -- shards -----------------------------------------------------------------------------------

void cluster_node::fence(shard_id shard, writer_id writer) {
  hand(name_of(shard), {'L', shard.value, 0}, [this, shard, writer] {
    groups_[shard].core->refuse_from_now_on(writer);
    flush_soon(shard);
  });
}

void cluster_node::send_on(shard_id shard, node_id leader, node_mails&& what) {
  hand(name_of(shard), {'P', leader.value, 0},
       [this, leader, x = std::move(what.items)]() mutable { say(leader, std::move(x)); });
}

void cluster_node::send_on(name from, node_id to, node_message&& what) {
  hand(from, {'P', to.value, 0},
       [this, to, x = std::move(what)]() mutable { say(to, std::move(x)); });
}

void cluster_node::resync(shard_id about, const unsure& what) {
  hand(name_of(about), {'G', 0, 0}, [this, what] { sessions_.tell_all(what); });
  step_shards(name_of(about), [what](auto& shard) { shard.tell_inboxes(what); });
}

void cluster_node::relinked(node_id peer) {
  name self{'P', peer.value, 0};
  if (map().epoch != 0)
    hand(self, self,
         [this, peer] { say(peer, {map_group, encode(map()), node_message_kind::map}); });
  step_shards(self, [peer](auto& shard) { shard.relinked(peer); });
}

// -- sessions --------------------------------------------------------------------------------

session_id cluster_node::connect(server::receiver receive) {
  auto made = make_session(id, life << 32 | ++sessions_made_);
  sessions_.open(made, std::move(receive));
  return made;
}

void cluster_node::close(session_id session) {
  sessions_.close(session);
}

void cluster_node::submit(session_id session, const frame& bytes) {
  sessions_.submit(session, bytes);
}

} // namespace parley::simulation
