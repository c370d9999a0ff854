#include "persistence/query.hpp"
#include "persistence/raft/rows.hpp"
#include "schema/record.hpp"
#include "tests/simulation/cluster/cluster_node.hpp"
#include "tests/support/read_row.hpp"

// What actors/cluster/replica.cpp and actors/storage do: replicas, the journal, reads, and files.

namespace parley::simulation {

namespace {

uint64_t applied_row(const row_view& from, group_id shard) {
  auto row = read_row(from, keys::applied(shard));
  auto counter = row ? record::decode<record::counter>(*row) : std::nullopt;
  return counter ? counter->value : 0;
}

/// The last entry whose rows `x` has; nothing for other rows, and for a copy's.
std::optional<uint64_t> last_entry_in(const effect& x, group_id shard) {
  std::optional<uint64_t> result;
  for (auto& y : x.rows)
    if (y.key == keys::replacing(shard))
      return std::nullopt;
    else if (y.key == keys::applied(shard) && !y.value.empty())
      result = record::decode<record::counter>(y.value.bytes())->value;
  return result;
}

/// The places of the first messages of the rows that `x` stores, in words.
std::string messages_in(const effect& x) {
  std::string words;
  for (auto& [at, value] : x.rows)
    if (auto bytes = at.bytes(); keys::is_of_messages(at))
      words += " #" + std::to_string(static_cast<unsigned char>(bytes[2])) + "/"
               + std::to_string(static_cast<unsigned char>(bytes.back()));
  return words;
}

} // namespace

void cluster_node::flush_soon(group_id of) {
  auto& x = groups_[of];
  if (std::exchange(x.flushing, true))
    return;
  hand({'L', of.value, 0}, {'L', of.value, 0}, [this, of] {
    auto& at = groups_[of];
    at.flushing = false;
    core::replica_actions out;
    at.core->flush(in_ms(), out);
    carry_out(of, std::move(out));
  });
}

void cluster_node::take(group_id of, append&& x) {
  if (world_.setting.mutations.answer_at_once) {
    hand({'L', of.value, 0}, name_of(x.writer),
         [this, to = x.writer, upto = x.number] { answer(to, committed{upto, ec::none}); });
  }
  auto& at = groups_[of];
  if (world_.setting.mutations.serve_any_epoch)
    x.epoch = at.core->role().term;
  world_.note(id, [&] {
    return "shard " + std::to_string(of.value) + ": writer " + std::to_string(x.writer.value)
           + " appends " + std::to_string(x.number) + " in epoch " + std::to_string(x.epoch)
           + messages_in(x.what);
  });
  core::replica_actions out;
  at.core->add(std::move(x), out);
  carry_out(of, std::move(out));
  flush_soon(of);
}

void cluster_node::take(group_id of, load&& x, writer_id reader) {
  auto& at = groups_[of];
  if (world_.setting.mutations.read_without_asking)
    return read(reader, std::move(x));
  at.core->add(++at.tickets, x.unconfirmed);
  auto floor = floor_of(of, x);
  at.loads.emplace(at.tickets, std::pair{std::move(x), floor});
  at.readers.emplace(at.tickets, reader);
  flush_soon(of);
}

const core::shared_read_view& cluster_node::reads_of(group_id x) const {
  static const core::shared_read_view none;
  auto at = groups_.find(x);
  return at == groups_.end() ? none : at->second.reads;
}

/// Returns the last entry that a load of the group must see. An unconfirmed one may lack
/// what another leader has acknowledged.
uint64_t cluster_node::floor_of(group_id of, const load& x) const {
  auto floor = world_.acknowledged[of];
  return x.unconfirmed ? std::min(floor, groups_.at(of).handed) : floor;
}

void cluster_node::read_above(group_id of, uint64_t floor, name from, writer_id to, load&& x) {
  hand(from, {'H', 0, 0}, [this, of, to, floor, what = std::move(x)]() mutable {
    if (applied_row(disk_, of) < floor)
      throw cluster_violation{"I7: a read of shard " + std::to_string(of.value)
                              + " is older than what was acknowledged: "
                              + std::to_string(applied_row(disk_, of)) + " and not "
                              + std::to_string(floor) + "; " + state_of(of)};
    ++world_.counts.of["reads"];
    read(to, std::move(what));
  });
}

void cluster_node::carry_out(group_id of, core::replica_actions&& out) {
  name self{'L', of.value, 0};
  if (!out.fatal.empty()) {
    world_.note(id, [&out] { return "fails: " + out.fatal; });
    if (!refused_)
      throw cluster_violation{"node " + std::to_string(id.value) + " fails: " + out.fatal};
    crash();
    return world_.at(microseconds{world_.dice(50'000, 600'000)}, [this, mine = life] {
      if (life == mine)
        start();
    });
  }
  groups_[of].core->check_invariants();
  groups_[of].core->publish(groups_[of].reads);
  for (auto& x : out.appends) {
    world_.note(id, [&] {
      return "shard " + std::to_string(of.value) + ": rows " + std::to_string(x.what.rows.size())
             + " in write " + std::to_string(x.number);
    });
    if (auto index = last_entry_in(x.what, of))
      groups_[of].handed = *index;
    if (world_.setting.mutations.drop_notes)
      std::erase_if(x.what.rows, [](auto& y) {
        return y.key.bytes()[1] == 'p' && y.key.bytes().size() > owner_bytes;
      });
    if (world_.setting.mutations.forget_replacing)
      std::erase_if(x.what.rows, [of](auto& y) { return y.key == keys::replacing(of); });
    hand(self, {'J', 0, 0}, [this, x = std::move(x)]() mutable {
      journal_.push_back(std::move(x));
      write_soon();
    });
  }
  for (auto& [to, message] : out.messages)
    if (to == id)
      hand(self, {'C', 0, 0}, [this, message = std::move(message)] { take(id, message); });
    else
      hand(self, {'P', to.value, 0}, [this, to = to, message = std::move(message)]() mutable {
        say(to, std::move(message));
      });
  for (auto& [writer, what] : out.answers) {
    world_.note(id, [&, writer = writer, what = what] {
      return "shard " + std::to_string(of.value) + ": writer " + std::to_string(writer.value)
             + (what.code == ec::none ? " has up to " + std::to_string(what.upto) : " is refused");
    });
    if (what.code == ec::none)
      world_.acknowledged[of] = std::max(world_.acknowledged[of], groups_[of].handed);
    hand(self, name_of(writer), [this, writer = writer, what = what] { answer(writer, what); });
  }
  shard_id shard{of.value}; // Or none, if it is the map's group.
  for (auto writer : out.fenced)
    hand(self, name_of(shard), [this, shard, writer] {
      shards_.at(shard).step([writer](auto& shard) { shard.fenced(writer); });
    });
  auto& at = groups_[of];
  for (auto ticket : out.readable) {
    auto [what, floor] = at.loads.extract(ticket).mapped();
    auto reader = at.readers.extract(ticket).mapped();
    read_above(of, floor, self, reader, std::move(what));
  }
  for (auto ticket : out.refused) {
    auto token = at.loads.extract(ticket).mapped().first.token;
    auto reader = at.readers.extract(ticket).mapped();
    hand(self, name_of(reader),
         [this, reader, token] { answer(reader, rows{token, ec::retry, {}}); });
  }
  for (auto& x : out.copies) {
    world_.note(id, [&] {
      return "copy of shard " + std::to_string(of.value) + " from " + std::to_string(x.from.value)
             + (x.what == core::copy_news::kind::begun  ? " begins"
                : x.what == core::copy_news::kind::done ? " is done"
                                                        : " fails");
    });
    world_.counts.of[x.what == core::copy_news::kind::begun  ? "copies begun"
                     : x.what == core::copy_news::kind::done ? "copies done"
                                                             : "copies failed"]++;
  }
  if (!out.role)
    return;
  world_.counts.of["terms led"] += out.role->kind == raft::role_kind::leader;
  auto leader = out.role->kind == raft::role_kind::unknown ? node_id{} : out.role->leader;
  world_.note(id, [&] {
    return "shard " + std::to_string(of.value) + ": leader " + std::to_string(leader.value)
           + " in term " + std::to_string(out.role->term);
  });
  auto term = out.role->term;
  if (of != map_group)
    return hand(self, name_of(shard), [this, shard, leader, term] {
      auto& at = shards_.at(shard);
      if (world_.setting.mutations.serve_any_epoch && at.core.route().leading())
        return;
      at.step([leader, term](auto& shard) { shard.follow(leader, term); });
    });
  hand(self, {'C', 0, 0}, [this, leader, term] {
    core::controller_actions then;
    controller_->follow(leader, term, own(map_keeper{}), then);
    carry_out(std::move(then));
  });
}

void cluster_node::write_soon() {
  if (std::exchange(writing_, true))
    return;
  write_began_at_ = world_.now.steady;
  auto slow = world_.stalls(0.03);
  run(microseconds{slow ? world_.dice(10'000, 150'000) : world_.dice(100, 3000)},
      [this] { write_batch(); });
}

/// One batch, one sync, as the journal does.
void cluster_node::write_batch() {
  auto took = world_.now.steady - write_began_at_;
  if (took < sync_time_)
    return run(std::chrono::milliseconds{50}, [this] { write_batch(); });
  health_->longest_write = std::max(health_->longest_write, took);
  std::map<std::pair<group_id, writer_id>, uint64_t> upto;
  for (auto& x : journal_)
    upto[{x.group, x.writer}] = x.number;
  auto code = write_journal();
  refused_ = refused_ || code == ec::storage_full;
  for (auto& [of, number] : upto)
    if (of.second == keeper_)
      hand({'J', 0, 0}, {'C', 0, 0}, [this, x = committed{number, code}] {
        core::controller_actions out;
        controller_->kept(x, out);
        carry_out(std::move(out));
      });
    else
      hand({'J', 0, 0}, {'L', of.first.value, 0},
           [this, of = of.first, x = committed{number, code}] {
             core::replica_actions out;
             groups_[of].core->step(x, in_ms(), out);
             carry_out(of, std::move(out));
           });
  writing_ = false;
}

ec cluster_node::write_journal() {
  std::vector<effect> batch;
  std::vector<effect> behind;
  for (auto& x : std::exchange(journal_, {}))
    (x.behind ? behind : batch).push_back(std::move(x.what));
  (void)disk_.write_behind(behind);
  return disk_.write(batch).code;
}

void cluster_node::purge(const std::map<group_id, uint64_t>& applied, scene::on_purge finish) {
  if (!world_.setting.mutations.keep_erased_log)
    for (auto of : world_.shards())
      purged_before_[of] = applied.at(of) + 1;
  finish_purge_ = std::move(finish);
}

void cluster_node::go_on_purging() {
  if (!finish_purge_)
    return;
  auto all = true;
  for (auto of : world_.shards()) {
    all = all && raft::is_cut_before(disk_, of, purged_before_[of]);
    if (raft::waits_for_flush(disk_, of, purged_before_[of]))
      disk_.flush(of);
  }
  if (!all)
    return;
  disk_.in_memory().compact();
  if (!finish_purge_(files_->beside(disk_)))
    return;
  world_.note(id, [] { return "says erased"; });
  finish_purge_ = {};
}

void cluster_node::start_files() {
  core::file_places places;
  places.self = id;
  places.holds = [this](shard_id x) { return holds(x); };
  places.awaits = [this](shard_id x) {
    return groups_.contains(x) && groups_.at(x).core->awaits_rows();
  };
  places.leader = [this](shard_id x) { return groups_.at(x).core->role().leader; };
  places.copies = [this](shard_id x) { return map().groups[x.value].size() / 2 + 1; };
  places.others = [this] {
    std::vector<node_id> nodes;
    nodes.reserve(peers_.size());
    for (auto& [node, x] : peers_)
      nodes.push_back(node);
    return nodes;
  };
  files_->start(disk_, std::move(places));
}

void cluster_node::read(writer_id to, load&& x) {
  rows found{x.token, ec::none, {}};
  for (auto& query : x.queries)
    if (!run_query(disk_, query, found.results.emplace_back()).ok())
      found.code = ec::storage_failed;
  hand({'H', 0, 0}, name_of(to),
       [this, to, found = std::move(found)]() mutable { answer(to, std::move(found)); });
}

} // namespace parley::simulation
