#include "actors/cluster/replica.hpp"

#include "actors/actor_info.hpp"
#include "actors/end_process.hpp"
#include "actors/storage/read_settings.hpp"
#include "actors/trace.hpp"
#include "schema/identity.hpp"
#include "schema/limits/raft.hpp"

#include <caf/actor_cast.hpp>
#include <caf/send.hpp>

namespace parley {

void replica_state::start(group_id id, const cluster_map& map, uint64_t life, directory_ptr dir,
                          std::shared_ptr<const store> disk) {
  id_ = id;
  dir_ = std::move(dir);
  disk_ = std::move(disk);
  core::replica_options options;
  options.id = id;
  options.group.self = dir_->self;
  if (map.epoch == 1) // Nobody has come or gone since the cluster was founded.
    for (auto node : map.groups[id.value])
      options.group.founders.push_back({node});
  options.writer = dir_->next_writer();
  options.life = life;
  options.turns = dir_->copy_turns;
  options.backlog = dir_->backlog;
  options.may_lead = [&health = dir_->health] { return health.may_lead(); };
  options.seed = random_number();
  core_.emplace(std::move(options), *disk_);
  core_->assign(map);
}

raft::moment replica_state::now() const {
  return std::chrono::duration_cast<raft::moment>(self->clock().now().time_since_epoch());
}

// -- what rooms, inboxes and outbox relays want ---------------------------------------------

void replica_state::add(append& x) {
  auto lazy = x.lazy;
  if (auto sender = caf::actor_cast<writer_actor>(self->current_sender()); sender && !lazy)
    writers_[x.writer] = {std::move(sender), x.number};
  core::replica_actions out;
  core_->add(std::move(x), out);
  if (lazy)
    return; // The next entry takes it along, or a tick does.
  carry_out(std::move(out));
  flush_soon();
}

void replica_state::add(load& x) {
  auto reader = caf::actor_cast<reader_actor>(self->current_sender());
  if (!reader)
    return;
  core_->add(++tickets_, x.unconfirmed);
  loads_.emplace(tickets_, waiting_load{std::move(reader), {}, std::move(x)});
  flush_soon();
}

void replica_state::refuse_from_now_on(const fence& x) {
  if (auto asker = caf::actor_cast<shard_actor>(self->current_sender()))
    fences_[x.writer] = std::move(asker);
  core_->refuse_from_now_on(x.writer);
  flush_soon();
}

void replica_state::flush_soon() {
  if (!std::exchange(flushing_, true))
    self->send(self, caf::unit); // Behind what else has arrived.
}

void replica_state::flush() {
  flushing_ = false;
  core::replica_actions out;
  core_->flush(now(), out);
  carry_out(std::move(out));
}

// -- what happens ---------------------------------------------------------------------------

void replica_state::tick_now() {
  core::replica_actions out;
  core_->purge_before(dir_->groups[id_.value].purged_before);
  core_->set_round_trip(dir_->peers.longest_round_trip());
  core_->tick(now(), out);
  core_->publish(dir_->groups[id_.value].reads);
  carry_out(std::move(out));
  if (++ticks_ % (limits::raft_announce_every / limits::raft_tick) == 0)
    dir_->groups[id_.value].lag = core_->lag();
}

void replica_state::handle(const peer_message& x) {
  if (x.what.kind == node_message_kind::read_request)
    return serve(x);
  core::replica_actions out;
  core_->hear(x.from, x.what, now(), out);
  carry_out(std::move(out));
  flush_soon(); // Results come in bursts, and so do the messages that follow from them.
}

void replica_state::handle(const reachable& x) {
  core::replica_actions out;
  core_->reachable(x.peer, x.yes, now(), out);
  carry_out(std::move(out));
}

void replica_state::handle(const map_changed& x) {
  core_->assign(*x.map);
}

void replica_state::handle(const drains& x) {
  core_->drains(x.node, x.yes);
  core_->is_unfit(x.node, x.unfit);
}

void replica_state::handle(const hold_order& x) {
  holders_.emplace(++tickets_, caf::actor_cast<admin_query_actor>(self->current_sender()));
  core::replica_actions out;
  if (x.what == hold_order::verb::release)
    core_->release(x.id, tickets_, now(), out);
  else if (x.what == hold_order::verb::settle)
    core_->settle(tickets_, now(), out);
  else
    core_->hold(x.id, tickets_, now(), out);
  carry_out(std::move(out));
}

void replica_state::report_hold(core::load_ticket ticket, bool holds) {
  if (auto asker = holders_.extract(ticket))
    caf::anon_send(asker.mapped(), hold_report{{id_.value}, holds});
}

/// Another node reads here as if it were this one.
void replica_state::serve(const peer_message& x) {
  auto asked = decode_read_request(x.what.bytes.bytes());
  if (!asked)
    return;
  core_->add(++tickets_);
  loads_.emplace(tickets_,
                 waiting_load{{}, x.from, {id_, asked->token, std::move(asked->queries)}});
  flush_soon();
}

void replica_state::reply(rows& x) {
  auto read = reads_.extract(x.token);
  if (read.empty())
    return;
  auto [to, token] = read.mapped();
  x.token = token;
  if (auto peer = dir_->peers.find(to))
    self->send(peer, node_message{id_, encode(x), node_message_kind::read_reply});
}

void replica_state::handle(const committed& x) {
  core::replica_actions out;
  core_->step(x, now(), out);
  core_->publish(dir_->groups[id_.value].reads);
  carry_out(std::move(out));
}

// -- what follows -----------------------------------------------------------------------------

void replica_state::carry_out(core::replica_actions&& out) {
  if (!out.fatal.empty())
    end_process("event=replica-failed shard={} text={}", id_.value, out.fatal);
  if (!out.appends.empty() || out.role)
    core_->publish(dir_->groups[id_.value].reads);
  for (auto& x : out.appends)
    self->send(dir_->journal, std::move(x));
  for (auto& [to, message] : out.messages)
    if (auto peer = dir_->peers.find(to))
      self->send(peer, std::move(message));
    else if (to == dir_->self)
      self->send(dir_->controller, peer_message{to, std::move(message)});
  for (auto& [writer, what] : out.answers)
    answer(writer, what);
  for (auto writer : out.fenced)
    if (auto asker = fences_.extract(writer); !asker.empty())
      caf::anon_send(asker.mapped(), fenced{writer});
  for (auto ticket : out.readable)
    if (auto x = loads_.extract(ticket); !x.empty())
      read(ticket, std::move(x.mapped()));
    else
      report_hold(ticket, true);
  for (auto ticket : out.refused)
    if (auto x = loads_.extract(ticket); !x.empty())
      refuse(ticket, x.mapped());
    else
      report_hold(ticket, false);
  for (auto& x : out.copies)
    log(x);
  if (out.cut != 0)
    log::debug("event=log-cut shard={} upto={}", id_.value, out.cut);
  show_rows();
  if (out.role)
    tell_role(*out.role);
}

/// Tells readers whether they may use this replica's rows.
void replica_state::show_rows() {
  auto& shown = dir_->groups[id_.value];
  auto is_held = core_->holds_rows();
  shown.held = is_held;
  shown.awaited = !is_held && core_->awaits_rows();
  if (is_held && shown.current)
    return;
  shown.current = core_->has_current_rows();
  if (shown.current && id_ != map_group)
    read_settings(*disk_, {id_.value}, dir_->settings);
}

void replica_state::tell_role(const raft::role& x) {
  log::debug("event=role shard={} leader={} term={}", id_.value, x.leader.value, x.term);
  leads what{x.kind == raft::role_kind::unknown ? node_id{} : x.leader, x.term};
  dir_->groups[id_.value].leader = what.leader.value;
  dir_->groups[id_.value].own_term = x.kind == raft::role_kind::leader ? x.term : 0;
  dir_->health.elections_won += x.kind == raft::role_kind::leader ? 1 : 0;
  if (id_ == map_group)
    self->send(dir_->controller, what);
  else
    caf::anon_send(dir_->shard({id_.value}), what);
}

void replica_state::read(core::load_ticket ticket, waiting_load&& x) {
  auto& history = dir_->history_of(writer_id{id_.value});
  if (x.reader) {
    caf::send_as(x.reader, history, std::move(x.what));
  } else {
    reads_.emplace(ticket, std::pair{x.from, x.what.token});
    x.what.token = ticket;
    self->send(history, std::move(x.what));
  }
}

void replica_state::refuse(core::load_ticket ticket, const waiting_load& x) {
  rows refusal{x.what.token, ec::retry, {}};
  if (x.reader) {
    caf::anon_send(x.reader, std::move(refusal));
  } else {
    reads_.emplace(ticket, std::pair{x.from, x.what.token});
    refusal.token = ticket;
    reply(refusal);
  }
}

/// Who was refused, or has everything, need not be known any more.
void replica_state::answer(writer_id writer, const committed& what) {
  auto at = writers_.find(writer);
  if (at == writers_.end())
    return;
  if (is_traced())
    trace_committed("replica", writer, what);
  caf::anon_send(at->second.who, what);
  if (what.code != ec::none || what.upto == at->second.last)
    writers_.erase(at);
}

void replica_state::log(const core::copy_news& x) const {
  switch (x.what) {
    case core::copy_news::kind::begun:
      return log::info("event=copy-begun shard={} from={}", id_.value, x.from.value);
    case core::copy_news::kind::done:
      return log::info("event=copy-done shard={} from={}", id_.value, x.from.value);
    case core::copy_news::kind::failed:
      return log::warn("event=copy-failed shard={} from={}", id_.value, x.from.value);
  }
}

void replica_state::describe_stall(caf::mailbox_element&, core::stall& out) const {
  out.of = std::to_string(id_.value);
}

facts replica_state::describe() const {
  auto role = core_->role();
  return {{"leader", role.leader.value},
          {"term", role.term},
          {"holds-rows", core_->holds_rows()},
          {"writers-waiting", writers_.size()},
          {"loads-waiting", loads_.size()}};
}

replica_actor::behavior_type replica(self_of<replica_actor, replica_state> self, group_id id,
                                     const std::shared_ptr<const cluster_map>& map, uint64_t life,
                                     directory_ptr dir, std::shared_ptr<const store> disk) {
  self->state.start(id, *map, life, std::move(dir), std::move(disk));
  describe_stalls_of(self);
  return take_letters(
    self, [](auto self, append& x) { self->state.add(x); },
    [](auto self, const fence& x) { self->state.refuse_from_now_on(x); },
    [](auto self, caf::unit_t) { self->state.flush(); },
    [](auto self, load& x) { self->state.add(x); },
    [](auto self, const committed& x) { self->state.handle(x); },
    [](auto self, const peer_message& x) { self->state.handle(x); },
    [](auto self, const reachable& x) { self->state.handle(x); },
    [](auto self, const map_changed& x) { self->state.handle(x); },
    [](auto self, const drains& x) { self->state.handle(x); },
    [](auto self, const hold_order& x) { self->state.handle(x); },
    [](auto self, rows& x) { self->state.reply(x); },
    [](auto self, tick) { self->state.tick_now(); },
    [](auto self, const command& x) {
      answer_query(self, outcome{x.ticket, ec::none, self->state.describe()});
    });
}

} // namespace parley
