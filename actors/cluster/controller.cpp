#include "actors/cluster/controller.hpp"

#include "actors/core/cluster/formats.hpp"
#include "actors/core/cluster/newcomer.hpp"
#include "actors/core/cluster/shared_settings.hpp"
#include "actors/end_process.hpp"
#include "actors/log.hpp"
#include "actors/spawn.hpp"
#include "schema/admin.hpp"
#include "schema/limits/cluster.hpp"
#include "schema/limits/connections.hpp"
#include "schema/limits/logins.hpp"
#include "schema/text/utc.hpp"

#include <caf/actor_cast.hpp>
#include <caf/actor_system.hpp>
#include <caf/send.hpp>

#include <algorithm>
#include <utility>

namespace parley {

void controller_state::start(const core::node_self& as, std::shared_ptr<const cluster_map> map,
                             directory_ptr dir, identity_sink learn_identity) {
  as_ = as;
  dir_ = std::move(dir);
  learn_identity_ = std::move(learn_identity);
  for (auto& x : map->nodes)
    meet(x);
  dir_->peers.set_removed(map->removed);
  count_copies(*map);
  core_.emplace(as_, dir_->next_writer(), std::move(map));
  self->delayed_send(self, limits::raft_announce_every, tick{});
}

std::chrono::microseconds controller_state::now() const {
  return now_of(self).steady;
}

// -- what happens -----------------------------------------------------------------------

void controller_state::follow(const leads& x) {
  core::controller_actions out;
  core_->follow(x.leader, x.epoch, dir_->next_writer(), out);
  carry_out(std::move(out));
}

void controller_state::handle(const rows& x) {
  core::controller_actions out;
  core_->step(x, now(), out);
  carry_out(std::move(out));
}

void controller_state::handle(const committed& x) {
  core::controller_actions out;
  if (self->current_sender() == caf::actor_cast<caf::strong_actor_ptr>(dir_->journal))
    core_->kept(x, out);
  else
    core_->step(x, dir_->next_writer(), now(), out);
  carry_out(std::move(out));
}

void controller_state::hear(const peer_message& x) {
  if (x.what.kind == node_message_kind::info)
    return hear_info(x);
  if (x.what.kind == node_message_kind::change || x.what.kind == node_message_kind::changed)
    return take(x);
  core::controller_actions out;
  core_->hear(x.from, x.what, now(), out);
  if (x.what.kind == node_message_kind::leading && x.what.group != map_group)
    show_voters({x.what.group.value});
  carry_out(std::move(out));
}

void controller_state::handle(const relinked& x) {
  send_map(x.peer);
}

void controller_state::handle(const reachable& x) {
  if (x.yes)
    linked_.insert(x.peer);
  else
    linked_.erase(x.peer);
  if (!x.yes)
    dir_->peers.set_info(x.peer, std::nullopt);
  tell_own_info();
  watch_files();
}

void controller_state::handle(const disk_seen& x) {
  core::controller_actions out;
  core_->saw(x.node, x.disk, out);
  carry_out(std::move(out));
}

void controller_state::handle(const ask_cluster& x) {
  auto asker = caf::actor_cast<admin_query_actor>(self->current_sender());
  if (!x.change)
    return report(asker, {});
  change(*x.change, std::move(asker));
}

/// It asks again until a map shows the change.
void controller_state::welcome(const peer_frame& question) {
  auto& map = *core_->map();
  auto replacement = core::newcomer::replacement_in(question);
  auto allowed =
    replacement ? core::check_format(map, *replacement, dir_->agreed_format) : status{};
  auto answer = allowed.ok() ? core::newcomer::answer(question.cluster, map)
                             : encode(peer_refusal{allowed.text, false});
  if (auto newcomer = caf::actor_cast<exchange_actor>(self->current_sender()))
    self->send(newcomer, std::string{answer.bytes()});
  if (replacement && allowed.ok())
    change(*replacement, {});
}

void controller_state::change(const cluster_change& x, admin_query_actor asker) {
  auto ticket = ++tickets_;
  if (asker)
    askers_.emplace(ticket, std::move(asker));
  if (auto allowed = core::check_format(*core_->map(), x, dir_->agreed_format); !allowed.ok())
    return answer(ticket, allowed);
  if (pass_on(ticket, x))
    return;
  core::controller_actions out;
  core_->ask(ticket, x, out);
  carry_out(std::move(out));
}

// -- changes that were asked of another node than who leads the map ------------------------

/// False if it is to be decided, or refused, here.
bool controller_state::pass_on(change_ticket ticket, const cluster_change& x) {
  node_id leader{dir_->groups[map_group.value].leader.load()};
  auto said = said_.find(leader);
  auto takes = said != said_.end() && linked_.contains(leader)
               && said->second.reads >= record::format_with_changes_from_anywhere;
  if (takes)
    self->send(dir_->peers.find(leader),
               node_message{map_group,
                            admin::encode(admin::request{ticket, admin::change_cluster{x}}),
                            node_message_kind::change});
  return takes;
}

void controller_state::take(const peer_message& x) {
  if (x.what.kind == node_message_kind::changed) {
    auto reply = admin::decode_reply(x.what.bytes);
    auto done = reply ? std::get_if<admin::error>(&reply->body) : nullptr;
    if (done != nullptr)
      answer(reply->number, {done->code, std::string{done->text}});
    return;
  }
  auto asked = admin::decode_request(x.what.bytes);
  auto change = asked ? std::get_if<admin::change_cluster>(&asked->body) : nullptr;
  if (change == nullptr)
    return;
  far_askers_[++tickets_] = {x.from, asked->number};
  core::controller_actions out;
  core_->ask(tickets_, change->what, out);
  carry_out(std::move(out));
}

/// Whoever asked has the new map by then: it was sent before.
void controller_state::answer(change_ticket ticket, status done) {
  if (auto asker = askers_.extract(ticket))
    return report(asker.mapped(), std::move(done));
  if (auto asker = far_askers_.extract(ticket))
    if (auto peer = dir_->peers.find(asker.mapped().first))
      self->send(peer, node_message{map_group,
                                    admin::encode(admin::reply{asker.mapped().second,
                                                               admin::error{done.code, done.text}}),
                                    node_message_kind::changed});
}

void controller_state::look_after() {
  watch_files();
  core::controller_actions out;
  core_->tick(now(), out);
  carry_out(std::move(out));
  agree_on_formats();
  tell_own_info();
  self->delayed_send(self, limits::raft_announce_every, tick{});
}

// -- which nodes have their files --------------------------------------------------------

void controller_state::watch_files() {
  auto& map = *core_->map();
  auto& board = dir_->file_board;
  files_.hear(as_.node, own_files());
  core_->wait_for_files(!files_.all_have_files(map));
  auto before = board.around();
  auto gone = files_.gone(map, linked_, now());
  auto has_news = !std::ranges::includes(before.up, linked_) || gone != before.gone;
  board.set({linked_, std::move(gone), files_.moving(map)});
  if (recount_epoch_ != map.epoch && core_->are_leaving_nodes_empty()) {
    recount_epoch_ = map.epoch;
    recount_ = board.ask_for_recount();
  } else if (has_news && !board.found().report.gaps.empty()) {
    board.ask_for_recount(); // Another try may end differently now.
  }
}

void controller_state::show_voters(shard_id of) {
  std::vector<node_id> voters;
  for (auto& x : core_->groups()[of.value].what.servers)
    if (x.role == raft::server_role::voter)
      voters.push_back(x.id);
  dir_->file_board.set_voters(of, std::move(voters));
}

file_report controller_state::own_files() const {
  auto found = dir_->file_board.found();
  found.report.epoch = found.recount_clean >= recount_ ? recount_epoch_ : 0;
  return found.report;
}

// -- where clients may go ----------------------------------------------------------------

/// Now and then, for a message may be lost. A node that is full or cannot serve names no address,
/// so that nodes of any release stop sending clients to it.
void controller_state::tell_own_info() {
  judge_health();
  auto margin = is_full_ ? dir_->connections_max * limits::reopen_at_free_percent / 100 : 0;
  is_full_ = dir_->connections + margin >= dir_->connections_max;
  auto is_closed = is_full_ || dir_->health.moves_clients;
  node_info own{is_closed ? "" : dir_->advertised, draining_.contains(as_.node)};
  own.format = dir_->format;
  own.web = is_closed ? "" : dir_->web.address;
  own.files = own_files();
  own.unfit = unfit_.contains(as_.node);
  own.agreed = dir_->agreed_format;
  own.settings = *dir_->shared_settings.load();
  own.health = dir_->health.with_view([](auto& view) { return view.own_report(real_clock()); });
  auto endpoint = encode(own);
  for (auto& [node, peer] : dir_->peers.all())
    self->send(peer, node_message{map_group, endpoint, node_message_kind::info});
}

void controller_state::hear_info(const peer_message& x) {
  auto endpoint = decode_node_info(x.what.bytes.bytes());
  if (!endpoint)
    return;
  note_reluctance(x.from, endpoint->draining, endpoint->unfit);
  dir_->health.with_view(
    [&](auto& view) { view.hear(x.from, std::exchange(endpoint->health, std::nullopt), now()); });
  judge_health();
  // Sessions tell their clients of every change in the rest, so the reports are kept apart.
  files_.hear(x.from, std::exchange(endpoint->files, std::nullopt));
  said_[x.from] = *endpoint;
  endpoint->unfit = false;
  endpoint->agreed = 0;
  agree_on_formats();
  compare_settings();
  if (linked_.contains(x.from)) // Or nobody would say that it is gone.
    dir_->peers.set_info(x.from, std::move(endpoint));
}

void controller_state::judge_health() {
  auto verdict = dir_->health.judge(real_clock(), now());
  using cause = trouble_board::cause;
  auto had_wrong_clock = !dir_->troubles.get(cause::clock).empty();
  dir_->troubles.set(cause::clock, verdict.has_wrong_clock ? verdict.trouble() : "");
  if (verdict.has_wrong_clock && !had_wrong_clock)
    log::warn("event=clock-wrong text={}", verdict.trouble());
  if (!verdict.has_wrong_clock && had_wrong_clock)
    log::info("event=clock-agrees");
  auto trouble = verdict.is_cut_off ? verdict.trouble() : dir_->troubles.why_unfit();
  note_reluctance(as_.node, draining_.contains(as_.node), !trouble.empty());
  dir_->health.with_view([&trouble](auto& view) { view.set_trouble(trouble); });
}

void controller_state::note_reluctance(node_id who, bool draining, bool unfit) {
  auto change = [who](std::set<node_id>& all, bool yes) {
    return yes ? all.insert(who).second : all.erase(who) != 0;
  };
  auto changed = change(draining_, draining);
  if (change(unfit_, unfit) || changed)
    for (auto& x : dir_->replicas)
      self->send(x, drains{who, draining, unfit});
}

/// A node that is away counts with what it said last.
void controller_state::compare_settings() {
  using cause = trouble_board::cause;
  std::vector<std::vector<shared_setting>> others;
  others.reserve(said_.size());
  for (auto& [node, info] : said_)
    others.push_back(info.settings);
  auto found = core::compare_settings(*dir_->shared_settings.load(), others);
  for (auto& [of, text] :
       {std::pair{cause::vital_settings, found.vital}, {cause::other_settings, found.other}})
    if (dir_->troubles.set(of, text) && !text.empty())
      log::warn("event=settings-differ text={}", text);
}

void controller_state::agree_on_formats() {
  auto is_in_map = [&map = *core_->map()](node_id x) {
    auto node = map.find(x);
    return node != nullptr && node->disk != 0;
  };
  if (!is_in_map(as_.node))
    return; // Nor are others who may have come before.
  std::vector<core::peer_format> others;
  for (auto& [node, peer] : dir_->peers.all()) {
    auto said = said_.find(node);
    auto& other = others.emplace_back(core::peer_format{linked_.contains(node)});
    other.seen = is_in_map(node);
    if (said != said_.end())
      other.said = said->second;
  }
  auto found = core::compare_formats(dir_->format, others);
  dir_->possible_format = found.possible;
  dir_->token_keys.signs_unbound =
    std::max(found.possible, dir_->agreed_format.load()) < record::format_with_incarnations
    && dir_->incarnation_id == incarnation::original;
  if (found.agreed > dir_->agreed_format)
    agree_on(found.agreed);
  if (found.mark != 0) {
    core::controller_actions out;
    core_->mark_format(found.mark, out);
    carry_out(std::move(out));
  }
}

void controller_state::agree_on(uint16_t format) {
  dir_->agreed_format = format;
  core::controller_actions out;
  auto& old_tokens_until = dir_->token_keys.unbound_until;
  if (format < record::format_with_incarnations && dir_->incarnation_id == incarnation::original) {
    old_tokens_until = core::token_keys::for_ever;
  } else if (old_tokens_until == core::token_keys::for_ever) {
    old_tokens_until = wall_clock() + std::chrono::microseconds{limits::old_tokens_for}.count();
    core_->keep_old_tokens(old_tokens_until, out);
  }
  core_->keep_agreement(format, out);
  carry_out(std::move(out));
}

/// What this node leads goes to others; its clients are sent by their sessions.
void controller_state::send_away() {
  note_reluctance(as_.node, true, unfit_.contains(as_.node));
  tell_own_info();
}

// -- what follows -----------------------------------------------------------------------

void controller_state::carry_out(core::controller_actions&& out) {
  for (auto& x : out.kept)
    self->send(dir_->journal, std::move(x));
  for (auto& x : out.appends)
    self->send(dir_->replicas[map_group.value], std::move(x));
  for (auto& x : out.loads)
    self->send(dir_->replicas[map_group.value], std::move(x));
  if (out.adopted)
    adopt(out.adopted);
  for (auto node : out.parted)
    part_from(node);
  for (auto node : out.behind)
    send_map(node);
  for (auto& [ticket, done] : out.reports)
    answer(ticket, std::move(done));
  if (out.marked != 0) {
    log::info("event=format-marked format={}", out.marked);
    dir_->format = out.marked;
    agree_on_formats();
    tell_own_info();
  }
  if (out.damaged)
    log::error("event=map-damaged");
  if (!out.end.empty())
    end_process("event=not-in-cluster text={}", out.end);
}

void controller_state::adopt(const std::shared_ptr<const cluster_map>& map) {
  log::info("event=map epoch={} nodes={}", map->epoch, map->nodes.size());
  learn_identity_(*map);
  dir_->health.with_view([&map](auto& view) { view.assign(*map); });
  for (auto& x : map->nodes)
    meet(x);
  dir_->peers.set_removed(map->removed);
  count_copies(*map);
  for (auto& x : dir_->replicas)
    self->send(x, map_changed{map});
}

/// A majority of those that have the rows of a file's user.
void controller_state::count_copies(const cluster_map& map) {
  for (size_t i = 0; i < shard_count; ++i)
    dir_->file_copies[i] = static_cast<uint32_t>(map.groups[i].size() / 2 + 1);
}

void controller_state::meet(const cluster_node& x) {
  if (x.id == as_.node)
    return;
  auto known = dir_->peers.find(x.id);
  auto& way = ways_[x.id];
  if (!known) {
    way.connector = spawn_connector(self, x.at);
    known = spawn_peer(self, x.id, as_, way.connector, dir_);
  } else if (way.at != x.at) {
    self->send(way.connector, x.at);
  }
  way.at = x.at;
  dir_->peers.set(x.id, std::move(known), x.disk);
}

void controller_state::part_from(node_id x) {
  if (auto peer = dir_->peers.find(x)) {
    dir_->peers.remove(x);
    self->send_exit(peer, caf::exit_reason::user_shutdown);
  }
  if (auto way = ways_.extract(x))
    self->send_exit(way.mapped().connector, caf::exit_reason::user_shutdown);
  linked_.erase(x);
  said_.erase(x);
  compare_settings();
  files_.forget(x);
}

void controller_state::send_map(node_id to) {
  auto& map = *core_->map();
  if (auto peer = dir_->peers.find(to); peer && map.epoch != 0)
    self->send(peer, node_message{map_group, encode(map), node_message_kind::map});
}

void controller_state::report(const admin_query_actor& to, status done) {
  cluster_report x{std::move(done), core_->map(), {}, {}, {}};
  x.linked.assign(linked_.begin(), linked_.end());
  x.draining.assign(draining_.begin(), draining_.end());
  x.groups.assign(core_->groups().begin(), core_->groups().end());
  x.files = files_.reports();
  x.round_trips = dir_->peers.round_trips();
  x.health =
    dir_->health.with_view([this](auto& view) { return view.describe(real_clock(), now()); });
  caf::anon_send(to, std::move(x));
}

controller_actor::behavior_type controller(self_of<controller_actor, controller_state> self,
                                           core::node_self as,
                                           std::shared_ptr<const cluster_map> map,
                                           directory_ptr dir, identity_sink learn_identity) {
  self->state.start(as, std::move(map), std::move(dir), std::move(learn_identity));
  return {
    [self](const leads& x) { self->state.follow(x); },
    [self](const committed& x) { self->state.handle(x); },
    [self](const rows& x) { self->state.handle(x); },
    [self](const peer_message& x) { self->state.hear(x); },
    [self](const relinked& x) { self->state.handle(x); },
    [self](const reachable& x) { self->state.handle(x); },
    [self](const disk_seen& x) { self->state.handle(x); },
    [self](const ask_cluster& x) { self->state.handle(x); },
    [self](const peer_frame& x) { self->state.welcome(x); },
    [self](drain) { self->state.send_away(); },
    [self](tick) { self->state.look_after(); },
  };
}

} // namespace parley
