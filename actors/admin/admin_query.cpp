#include "actors/admin/admin_query.hpp"

#include "actors/actor_info.hpp"
#include "actors/admin/command_refusals.hpp"
#include "actors/carry.hpp"
#include "actors/log.hpp"
#include "actors/spawn.hpp"
#include "schema/admin/admin_words.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/limits/operators.hpp"
#include "schema/limits/push.hpp"
#include "schema/text/month.hpp"

#include <algorithm>
#include <utility>
#include <variant>

namespace parley {

namespace {

void add_file_report(node_id node, const file_report& report, admin::cluster_status& to) {
  for (uint8_t shard = 0; shard < shard_count; ++shard) {
    auto& group = to.groups[shard];
    auto gap = std::ranges::find(report.gaps, shard_id{shard}, &file_gap::shard);
    if (gap != report.gaps.end())
      group.files.push_back({node, report.complete[shard], gap->missing, gap->lost});
    else if (!report.complete[shard] && std::ranges::count(group.wanted, node) != 0)
      group.files.push_back({node});
  }
}

admin::cluster_status status_of(const cluster_report& x, node_id asked) {
  admin::cluster_status result{asked, x.map->epoch, x.map->replicas, {}, {}};
  result.preferred_zone = x.map->preferred_zone;
  for (auto& node : x.map->nodes) {
    auto is_in = [&node](const std::vector<node_id>& y) {
      return std::find(y.begin(), y.end(), node.id) != y.end();
    };
    result.nodes.push_back({node.id, node.at.host + ":" + std::to_string(node.at.port), node.zone,
                            node.leaving, node.id == asked || is_in(x.linked), is_in(x.draining)});
    if (auto at = x.round_trips.find(node.id); at != x.round_trips.end() && is_in(x.linked))
      result.nodes.back().round_trip_us = static_cast<uint32_t>(at->second.count());
    if (auto at = x.health.find(node.id); at != x.health.end())
      result.nodes.back().health = at->second;
  }
  for (size_t i = 0; i < x.groups.size(); ++i) {
    auto& [leader, what] = x.groups[i];
    admin::cluster_status::group group{leader, what.term, x.map->groups[i], {}, {}};
    for (auto& server : what.servers)
      (server.role == raft::server_role::voter ? group.voters : group.others).push_back(server.id);
    result.groups.push_back(std::move(group));
  }
  for (auto& [node, report] : x.files)
    if (x.map->find(node) != nullptr)
      add_file_report(node, report, result);
  return result;
}

/// A node on its own leads everything.
admin::cluster_status alone(node_id self, uint64_t starts, bool draining, file_report files) {
  admin::cluster_status result{self, 0, 1, {{self, "on its own", {}, false, true, draining}}, {}};
  result.groups.assign(shard_count, {self, starts, {self}, {self}, {}});
  files.complete.set(); // No file can be on its way.
  add_file_report(self, files, result);
  return result;
}

/// Whether it is one, and may stand in a line of a log.
bool is_path_from_root(std::string_view x) {
  return x.starts_with('/')
         && std::none_of(x.begin(), x.end(), [](unsigned char c) { return c < ' ' || c == '"'; });
}

/// What is seen of one who may be too busy to answer.
facts seen_of(const actor_info& x) {
  return {{"messages-waiting", x.waiting},
          {"messages-handled", x.handled},
          {"last-message", std::chrono::microseconds{x.idle}}};
}

/// `node` is 0 on a node of its own.
facts facts_of(const std::vector<trace_step>& steps, node_id node) {
  facts result;
  for (auto& x : steps) {
    result.push_back({"passed",
                      name_of(x.what),
                      {{"at", fact::moment{x.at}},
                       {"seq", x.seq},
                       {"user", x.user},
                       {"device", in_hex(x.device)}}});
    if (node)
      result.back().facts.emplace_back("node", node.value);
  }
  return result;
}

} // namespace

void admin_query_state::begin(const admin_question& x, asking_actor from,
                              admin_endpoint_ptr endpoint) {
  endpoint_ = std::move(endpoint);
  dir_ = endpoint_->dir;
  from_ = std::move(from);
  by_ = x.by;
  key_ = x.key;
  ticket_ = x.ticket;
  counted_ = x.counted;
  bytes_ = x.bytes;
  auto asked = *admin::decode_request(bytes_);
  number_ = asked.number;
  question_ = std::move(asked.body);
  order_ = admin::word_of(question_);
  audited_ = order_.empty() ? admin::look_of(question_) : order_;
  note_use_of_key();
  if (auto why = admin::why_not(by_.key, question_); !why.empty())
    return refuse(ec::forbidden, why);
  question_.visit([this](const auto& x) { ask(x); });
}

void admin_query_state::ask(const admin::unknown&) {
  refuse(ec::unsupported);
}

void admin_query_state::ask(const admin::hello&) {
  refuse(ec::malformed); // Said to the admin session.
}

// -- status -----------------------------------------------------------------------

void admin_query_state::ask(const admin::ask_status&) {
  status_.store.silent = true;
  status_.shards.assign(shard_count, admin::shard_status{true, {}, 0, 0, 0});
  missing_ = shard_count + 1;
  self->send(dir_->history.front(), ask_report{});
  for (auto& x : dir_->shards)
    self->send(x, ask_report{});
  wait(limits::report_within);
}

void admin_query_state::add(const shard_report& x) {
  status_.shards[x.shard.value] = {false, x.leader, x.epoch, x.rooms, x.inboxes};
  if (--missing_ == 0)
    show_status();
}

void admin_query_state::add(const store_report& x) {
  status_.store = {false, x.free_bytes, x.file_bytes, x.memtable_bytes, x.refusal};
  if (--missing_ == 0)
    show_status();
}

void admin_query_state::show_status() {
  using namespace std::chrono;
  status_.version = endpoint_->version;
  status_.client_address = endpoint_->client_address;
  status_.node = dir_->self;
  status_.starts = endpoint_->starts;
  status_.uptime_ms =
    duration_cast<milliseconds>(now_of(self).steady - endpoint_->started_at).count();
  status_.draining = dir_->draining.load();
  status_.not_ready = endpoint_->not_ready();
  status_.warnings = endpoint_->warnings();
  status_.connections = dir_->connections.load();
  status_.credit_requests = dir_->requests_unanswered.size();
  status_.credit_bytes = std::max<int64_t>(dir_->credit_used.load(), 0);
  answer(std::move(status_));
}

// -- the cluster ------------------------------------------------------------------

void admin_query_state::ask(const admin::ask_cluster&) {
  ask_controller({});
}

void admin_query_state::ask(const admin::change_cluster& x) {
  ask_controller(x.what);
}

void admin_query_state::ask(const admin::preview_change&) {
  if (!dir_->controller)
    return refuse(ec::forbidden, "this node is not part of a cluster");
  ask_controller({});
}

void admin_query_state::show_preview(cluster_report x, const cluster_change& change) {
  auto next = std::make_shared<cluster_map>(*x.map);
  if (auto done = core::apply(*next, change); !done.ok())
    return refuse(done.code, done.text);
  x.map = std::move(next);
  answer(status_of(x, dir_->self));
}

void admin_query_state::ask_controller(std::optional<cluster_change> change) {
  if (!dir_->controller)
    return change ? refuse(ec::forbidden, "this node is not part of a cluster")
                  : answer(alone(dir_->self, endpoint_->starts, dir_->draining.load(),
                                 dir_->file_board.found().report));
  detail::send_home(self, dir_->controller, parley::ask_cluster{std::move(change)});
  wait(limits::report_within);
}

void admin_query_state::add(const cluster_report& x) {
  if (!x.done.ok())
    return refuse(x.done.code, x.done.text);
  if (auto preview = std::get_if<admin::preview_change>(&question_))
    return show_preview(x, preview->what);
  auto cluster = status_of(x, dir_->self);
  if (auto given = std::get_if<admin::give_command>(&question_))
    return add_voters(cluster.groups[std::get<shard_id>(given->to).value]);
  if (!std::holds_alternative<admin::ask_erasure>(question_))
    return answer(std::move(cluster));
  std::vector<node_id> up;
  std::vector<node_id> away;
  for (auto& node : cluster.nodes)
    (node.linked ? up : away).push_back(node.id);
  purge_on(up, std::move(away));
}

// -- drain ------------------------------------------------------------------------

void admin_query_state::ask(const admin::start_drain&) {
  auto there = dir_->connections.load();
  auto already = dir_->draining.exchange(true);
  if (already) {
    audited_ = {};
  } else {
    log::info("event=draining peer={} connections={}", by_.address, there);
    send_everybody_away(*dir_, endpoint_->listeners);
  }
  answer(admin::draining{there, already});
}

// -- commands -----------------------------------------------------------------------

void admin_query_state::ask(const admin::give_command& x) {
  if (!admit(std::get<admin::give_command>(question_)))
    return;
  missing_ = 1;
  if (std::holds_alternative<test_push>(x.what))
    wait(limits::push_leaves_within + limits::push_answer_within + limits::report_within);
  else
    wait(limits::report_within);
  std::visit([this](const auto& to) { command(to); }, x.to);
}

/// If not, the question goes to the leader.
bool admin_query_state::is_led_here(shard_id x) {
  auto given = std::get_if<admin::give_command>(&question_);
  if (dir_->replicas.empty() || (given != nullptr && travels(given->what)))
    return true;
  auto leader = dir_->groups[x.value].leader.load();
  if (leader == dir_->self.value)
    return true;
  if (leader == 0)
    refuse(ec::retry,
           "shard " + std::to_string(x.value) + " has no leader at the moment: ask again");
  else
    pass_on({leader});
  return false;
}

void admin_query_state::command(const std::string& user) {
  auto name = normalize_name(user);
  if (!name)
    return refuse(ec::bad_name);
  if (auto key = std::get_if<add_key>(&std::get<admin::give_command>(question_).what))
    key->user = *name; // Of a service that may not exist yet.
  command(user_of(*name));
}

void admin_query_state::command(user_id id) {
  auto& what = std::get<admin::give_command>(question_).what;
  if (auto erase = std::get_if<erase_user>(&what))
    return begin_erasing(id, erase->since);
  if (!is_led_here(shard_of(id)))
    return;
  if (is_any<inspect_state>(what))
    ask_for_wait(shard_of(id), {.user = id});
  send_to_inbox(id, what, record_with_change());
}

wait_diagnosis admin_query_state::diagnosis() const {
  return {*dir_, now_of(self).steady};
}

/// A room or an inbox that waits for a read may not answer, so its shard is asked too.
void admin_query_state::ask_for_wait(shard_id in, const ask_actors& which) {
  inspected_ = in;
  ++missing_;
  self->send(dir_->shard(in), which);
}

void admin_query_state::add_wait_of(const actors_report& x) {
  for (auto& actor : x.items)
    add_wait_facts(diagnosis().of(actor), found_);
  if (--missing_ == 0)
    show_outcomes();
}

uint64_t admin_query_state::next_ticket() {
  return tickets_.emplace_back(dir_->queries.wait(admin_query_actor{self}, dir_->self));
}

void admin_query_state::send_to_inbox(user_id id, command_body what, audit_ptr audit) {
  inbox_mails mail;
  mail.items.push_back({id, parley::command{next_ticket(), std::move(what), std::move(audit)}});
  self->send(dir_->shard(shard_of(id)), std::move(mail));
}

void admin_query_state::command(conversation_id x) {
  if (!is_led_here(shard_of(x)))
    return;
  auto way = std::get_if<admin::ask_way>(&question_);
  auto what = way != nullptr ? way->which : std::get<admin::give_command>(question_).what;
  if (is_any<inspect_state>(what))
    ask_for_wait(shard_of(x), {.room = x});
  room_mails mail;
  mail.items.push_back({x, parley::command{next_ticket(), std::move(what), record_with_change()}});
  self->send(dir_->shard(shard_of(x)), std::move(mail));
}

void admin_query_state::command(session_id x) {
  auto node = node_of(x);
  if (node != dir_->self)
    return dir_->peers.find(node) ? pass_on(node) : refuse(ec::forbidden, "no such session");
  auto& router = dir_->io_threads[dir_->thread_of(x)].outgoing_router;
  if (is_any<inspect_state>(std::get<admin::give_command>(question_).what)) {
    ++missing_;
    detail::send_home(self, router, ask_actors{.session = x});
  }
  detail::send_home(self, router, ask_session{x});
}

void admin_query_state::command(shard_id x) {
  if (x.value >= shard_count)
    return refuse(ec::malformed, "shards are 0 to 63");
  found_ = seen_of(info_of("shard", dir_->shard(x)));
  add_wait_facts(diagnosis().of_shard(x), found_);
  self->send(dir_->shard(x), parley::command{});
  if (dir_->replicas.empty())
    return;
  missing_ += 2;
  detail::send_home(self, dir_->replicas[x.value], parley::command{});
  detail::send_home(self, dir_->controller, parley::ask_cluster{});
}

/// The map stands in for a leader that this node has not heard from since it started.
void admin_query_state::add_voters(const admin::cluster_status::group& x) {
  facts voters;
  for (auto node : x.voters.empty() ? x.wanted : x.voters)
    voters.emplace_back("node", node.value);
  found_.emplace_back("voters", fact::list{voters.size()}, voters);
  if (--missing_ == 0)
    show_outcomes();
}

void admin_query_state::command(admin::the_journal) {
  found_ = seen_of(info_of("journal", dir_->journal));
  add_wait_facts(diagnosis().of_disk(), found_);
  self->send(dir_->journal, parley::command{});
}

void admin_query_state::command(admin::every_shard) {
  auto& given = std::get<admin::give_command>(question_);
  if (is_of_webhooks(given.what))
    return command_webhooks(given);
  if (is_of_settings(given.what))
    return command_settings(given);
  send_to_every_shard(given.what, record_with_change());
}

void admin_query_state::command(node_id x) {
  auto peer = dir_->peers.find(x);
  if (!peer)
    return refuse(ec::unknown_user, "no such node");
  found_ = seen_of(info_of("peer", peer));
  add_wait_facts(diagnosis().of_node(x), found_);
  detail::send_home(self, peer, parley::command{});
}

void admin_query_state::add(outcome& x) {
  if (!reply_.empty()) {
    if (x.ticket == tickets_.back())
      send_reply();
    return;
  }
  if (x.code != ec::none)
    refusal_ = x.code;
  found_.insert(found_.end(), std::move_iterator{x.facts.begin()},
                std::move_iterator{x.facts.end()});
  if (--missing_ == 0)
    show_outcomes();
}

void admin_query_state::show_outcomes() {
  if (auto erasure = std::get_if<admin::ask_erasure>(&question_))
    return purging_.empty() ? orders_counted(*erasure) : show_purges();
  auto given = std::get_if<admin::give_command>(&question_);
  if (given != nullptr && is_of_webhooks(given->what))
    return show_webhook_outcomes(*given);
  if (given != nullptr && is_of_settings(given->what))
    return show_settings_outcomes(*given);
  if (given != nullptr && travels(given->what))
    return show_travelled(*given);
  auto session = given == nullptr ? nullptr : std::get_if<session_id>(&given->to);
  if (session != nullptr && refusal_ != ec::none)
    return refuse(refusal_, "no such session");
  if (session != nullptr && std::holds_alternative<disconnect_devices>(given->what))
    hand_to_routers(*dir_, {parcel{*session, {}, {}, ec::kicked}});
  if (auto why = given != nullptr ? explain_refusal(given->what, refusal_) : ""; !why.empty())
    return refuse(refusal_, why);
  if (refusal_ != ec::none && (found_.empty() || !order_.empty()))
    return refuse(refusal_);
  if (auto way = std::get_if<admin::ask_way>(&question_)) {
    auto seq = found_.empty() ? nullptr : std::get_if<int64_t>(&found_.front().value);
    return ask_for_steps(way->conversation, seq == nullptr ? 0 : static_cast<seq_t>(*seq));
  }
  if (inspected_)
    found_.emplace_back("shard", inspected_->value);
  answer(std::move(found_));
}

// -- what is counted and followed -----------------------------------------------------

void admin_query_state::ask(const admin::ask_figures&) {
  answer(endpoint_->figures());
}

void admin_query_state::ask(const admin::follow& x) {
  auto rule = x.rule;
  if (auto user = std::get_if<std::string>(&rule.whom)) {
    auto name = normalize_name(*user);
    if (!name)
      return refuse(ec::bad_name);
    *user = *std::move(name);
  }
  if (rule.until <= now_of(self).wall)
    return refuse(ec::too_late, "the end time of the trace must be in the future");
  if (!dir_->tracer.follow(rule))
    return refuse(ec::too_many, "too many traces are active; run `trace off` first");
  answer(facts{{"following", dir_->tracer.rules().size()}});
}

void admin_query_state::ask(const admin::stop_following&) {
  auto count = dir_->tracer.rules().size();
  dir_->tracer.stop();
  answer(facts{{"stopped", count}});
}

void admin_query_state::ask(const admin::ask_way& x) {
  missing_ = 1;
  wait(limits::report_within);
  command(x.conversation);
}

void admin_query_state::ask(const admin::ask_steps& x) {
  answer(facts_of(dir_->tracer.steps_of(x.conversation, x.seq),
                  dir_->replicas.empty() ? node_id{} : dir_->self));
}

// -- keys -----------------------------------------------------------------------------

void admin_query_state::ask(const admin::renew& x) {
  auto key = x.what == admin::renewed::admin_key;
  auto done = key ? endpoint_->renew_keys() : endpoint_->renew_certificate();
  if (!done.ok())
    return refuse(done.code, done.text);
  answer(facts{{key ? "keys-renewed" : "certificate-renewed", true}});
}

void admin_query_state::ask(const admin::ask_secrets&) {
  answer(*dir_->secrets.load());
}

void admin_query_state::ask(const admin::open_dashboard&) {
  auto port = endpoint_->http_port.load();
  if (port == 0 || key_.empty())
    return refuse(ec::forbidden, "this node has no port for the dashboard (--http-listen)");
  answer(facts{{"code", endpoint_->dashboard.make_code(key_, now_of(self).steady)},
               {"port", port},
               {"tls", endpoint_->tls.load() != nullptr}});
}

// -- the store --------------------------------------------------------------------------

void admin_query_state::ask(const admin::make_backup& x) {
  auto& board = *endpoint_->backups;
  std::string directory{x.directory};
  if (!directory.empty()) {
    if (!is_path_from_root(directory))
      return refuse(ec::malformed, "the backup directory must be an absolute path");
    if (dir_->files.cache_bytes && !x.allow_missing_files)
      return refuse(ec::forbidden, "users' files are not on this node (--files): give --cluster");
    if (!board.begin(directory))
      return refuse(ec::forbidden, "another backup is already running on this node");
    self->send(endpoint_->archiver,
               parley::make_backup{directory, x.rate, x.keep, x.allow_missing_files,
                                   dir_->standing().value_or(standing{})});
  }
  answer(board.now());
}

void admin_query_state::ask(const admin::compact&) {
  ++endpoint_->backups->compactions;
  self->send(endpoint_->archiver, merge_files{});
  answer(facts{{"merging", true}});
}

// -- the log ------------------------------------------------------------------------------

void admin_query_state::ask(const admin::change_log& x) {
  auto before = log::level_now();
  if (!x.level.empty() && !log::set_level(x.level))
    return refuse(ec::malformed, "the log level must be debug, info, warn, error or off");
  answer(facts{{"now", log::level_now()}, {"before", before}});
}

// -- time and the end -------------------------------------------------------------------

void admin_query_state::wait(std::chrono::milliseconds time) {
  self->delayed_send(self, time, overdue{++waits_});
}

void admin_query_state::time_is_up(const overdue& x) {
  if (x.number != waits_)
    return;
  if (!reply_.empty())
    return send_reply();
  if (cases_)
    return show_cases({});
  if (asks_nodes_)
    return show_answers();
  if (names_)
    return show_actors();
  if (resting_)
    return count_actors();
  if (std::holds_alternative<admin::list_workers>(question_))
    return actors_counted();
  if (std::holds_alternative<admin::ask_status>(question_)) {
    log::warn("event=reports-missing count={}", missing_);
    return show_status();
  }
  if (std::holds_alternative<admin::change_cluster>(question_)
      || std::holds_alternative<admin::ask_cluster>(question_))
    return refuse(ec::retry,
                  "a majority of nodes has not confirmed this yet; check `cluster status`");
  if (!purging_.empty())
    return show_purges();
  auto given = std::get_if<admin::give_command>(&question_);
  if (second_round_)
    return show_webhooks_so_far(*given);
  if (std::holds_alternative<admin::ask_erasure>(question_)
      || (given != nullptr && travels(given->what)))
    return refuse(ec::retry, "some of the affected shards have not answered: ask again");
  if (inspected_ && found_.empty())
    add_wait_facts(diagnosis().of_shard(*inspected_), found_);
  if (!found_.empty()) {
    found_.push_back({"answers", false});
    return answer(std::move(found_));
  }
  refuse(ec::retry, "it did not answer in time");
}

void admin_query_state::answer(admin::reply_body body) {
  if (!reply_.empty())
    return;
  auto error = std::get_if<admin::error>(&body);
  auto tenant = audited_tenant(body);
  audit_order(error == nullptr ? "done" : error->text, tenant);
  forget_tickets();
  auto is_done = error == nullptr;
  reply_ = admin::encode(admin::reply{ticket_ != 0 ? ticket_ : number_, std::move(body)});
  if (!is_done || !store_record_afterwards(std::move(tenant)))
    send_reply();
}

void admin_query_state::forget_tickets() {
  for (auto ticket : std::exchange(tickets_, {}))
    (void)dir_->queries.take(ticket);
}

void admin_query_state::send_reply() {
  forget_tickets();
  auto send = [dir = dir_, ticket = ticket_, to = from_, reply = reply_] {
    ticket != 0 ? answer_node(*dir, ticket, reply) : caf::anon_send(to, reply);
  };
  if (!audited_.empty() && std::holds_alternative<admin::give_command>(question_))
    after_audit(self->system(), send);
  else
    send();
  self->quit();
}

void admin_query_state::refuse(ec code, std::string_view text) {
  answer(admin::error{code, text.empty() ? text_of(code) : text});
}

admin_query_actor::behavior_type admin_query(self_of<admin_query_actor, admin_query_state> self,
                                             const admin_question& x, asking_actor from,
                                             admin_endpoint_ptr endpoint) {
  self->state.begin(x, std::move(from), std::move(endpoint));
  return {
    [self](const shard_report& x) { self->state.add(x); },
    [self](const store_report& x) { self->state.add(x); },
    [self](const cluster_report& x) { self->state.add(x); },
    [self](actors_report& x) { self->state.add(x); },
    [self](outcome& x) { self->state.add(x); },
    [self](const rows& x) { self->state.add(x); },
    [self](const hold_report& x) { self->state.add(x); },
    [self](const peer_message& x) { self->state.add(x); },
    [self](const overdue& x) { self->state.time_is_up(x); },
  };
}

admin_query_actor spawn_admin_query(caf::actor_system& system, admin_question x, asking_actor from,
                                    admin_endpoint_ptr endpoint) {
  return system.spawn(admin_query, std::move(x), std::move(from), std::move(endpoint));
}

} // namespace parley
