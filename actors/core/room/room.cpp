#include "actors/core/room/room.hpp"

#include "actors/core/access/audit_events.hpp"
#include "actors/core/access/authorize.hpp"
#include "actors/core/base/earliest.hpp"
#include "actors/core/base/handlers.hpp"
#include "actors/core/jobs/disk_policy.hpp"
#include "actors/core/room/jobs/backfills.hpp"
#include "actors/core/room/jobs/search_backfill.hpp"
#include "actors/core/room/members/membership.hpp"
#include "actors/core/room/room_access.hpp"
#include "actors/core/room/size_limits.hpp"
#include "schema/assertion.hpp"
#include "schema/codec.hpp"
#include "schema/limits/delivery.hpp"
#include "schema/limits/engine.hpp"
#include "schema/limits/rooms.hpp"

#include <algorithm>
#include <iterator>

namespace parley::core {

namespace {

/// Most steps release one append, whose vectors are then taken whole.
template <class T>
void move_behind(std::vector<T>& all, std::vector<T>& more) {
  if (all.empty())
    all.swap(more);
  else
    std::ranges::move(more, std::back_inserter(all));
}

/// A viewer must not get the memberships of the service that has issued its token.
origin_ptr without_account(origin viewer) {
  viewer.user = {};
  viewer.name.clear();
  return std::make_shared<const origin>(std::move(viewer));
}

/// All else comes again, to the next life.
bool is_taken_while_ending(const room_event& x) {
  return std::holds_alternative<requests>(x) || std::holds_alternative<command>(x)
         || std::holds_alternative<job_news>(x);
}

} // namespace

room::room(conversation_id id, writer_id writer, uint64_t epoch)
    : state_(id), reads_(state_), places_(state_, reads_), log_(state_, places_, writer, epoch),
      checks_(state_), policies_(state_, log_, reads_, online_),
      member_keys_(state_, reads_, backlog_), results_(state_, log_, reads_), cursors_(state_),
      away_(state_, log_, online_), notes_(state_, log_, online_),
      kept_(state_, log_, reads_, notes_), pace_(state_, log_), subjects_(state_, log_, reads_),
      redaction_(state_, log_, reads_, results_, subjects_, notes_),
      threads_(state_, log_, reads_, subjects_), late_(state_, log_, reads_),
      sends_(state_, log_, checks_, results_, away_, notes_, online_, pace_, threads_, late_),
      lists_(state_, log_, reads_, online_, [this]() -> profile_cache& { return rare().profiles; }),
      history_(state_, log_, reads_), tasks_(state_, log_, reads_, redaction_, notes_, backlog_),
      indexer_(state_, log_, reads_) {
  // nop
}

room::rare_parts::rare_parts(room& owner)
    : jobs(owner.state_, owner.log_, owner.reads_),
      end(owner.state_, owner.log_, jobs, cases, owner.kept_, owner.results_),
      trail(owner.state_, owner.log_, owner.reads_, owner.online_),
      cases(owner.state_, owner.log_, owner.reads_),
      chores(owner.state_, owner.log_, owner.reads_, cases),
      growing(owner.state_, owner.log_, owner.results_, owner.online_, owner.pace_, owner.sends_,
              owner.threads_),
      revisions(owner.state_, owner.log_, owner.reads_, owner.subjects_, owner.redaction_,
                owner.checks_, owner.results_, owner.pace_, trail, owner.notes_, owner.late_),
      contacts(owner.state_, owner.log_, owner.checks_),
      members(owner.state_, owner.log_, owner.checks_, trail),
      moderation(owner.state_, owner.log_, owner.checks_, trail),
      settings(owner.state_, owner.log_, owner.kept_, trail),
      search(owner.state_, owner.log_, owner.reads_), files(owner.state_, owner.log_, owner.reads_),
      links(owner.state_, owner.log_, owner.reads_, owner.checks_, members, trail),
      reports(owner.state_, owner.log_, owner.reads_, owner.checks_, cases),
      imports(owner.state_, owner.log_, owner.reads_, owner.checks_, owner.kept_, owner.subjects_,
              owner.threads_),
      exports(owner.state_, owner.log_, owner.reads_),
      leases(owner.state_, owner.log_, owner.places_),
      key_log(owner.state_, owner.log_, owner.reads_, owner.checks_, owner.sends_),
      pins(owner.state_, owner.log_, owner.subjects_),
      reactions(owner.state_, owner.log_, owner.reads_),
      followers(owner.state_, owner.log_, owner.reads_, owner.threads_, owner.notes_),
      disappearing(owner.state_, owner.log_, owner.sends_, key_log),
      verdicts(owner.state_, owner.log_, owner.reads_, cases),
      screens(owner.state_, owner.log_, owner.online_, trail),
      wipes(owner.state_, owner.log_, owner.reads_, jobs, end, screens,
            [this](const origin& by, std::span<const seq_t> targets) {
              return revisions.recall_by_order(by, targets);
            }),
      rosters(owner.state_, owner.log_, owner.checks_, members), rates(owner.state_, owner.log_),
      annotations(owner.state_, owner.log_, owner.subjects_, rates),
      polls(owner.state_, owner.log_, owner.subjects_, rates),
      signals(owner.state_, owner.log_, owner.online_, rates),
      reminders(owner.state_, owner.log_, owner.reads_, owner.subjects_, rates),
      scheduled(owner.state_, owner.log_, owner.reads_, owner.checks_, owner.sends_, rates),
      profiles(owner.state_, owner.reads_),
      watchers(owner.state_, owner.log_, owner.reads_, profiles) {
  // nop
}

room::rare_parts& room::rare() {
  if (!rare_)
    rare_ = std::make_unique<rare_parts>(*this);
  return *rare_;
}

// -- events -------------------------------------------------------------------------

void room::start(moment now, actions& out) {
  last_used_ = now.steady;
  state_.now = now;
  state_.out = &out;
  auto id = state_.id;
  std::vector<query> queries{query::of_row(keys::conversation(id)),
                             {keys::members(id)},
                             {.range = keys::messages(id, 0, UINT64_MAX), .last = true},
                             {keys::outbox(id)},
                             {keys::outsiders(id)},
                             query::of_row(keys::reclaimed(id))};
  if (state_.settings || reads_settings_)
    queries.push_back(query::of_row(keys::webhook_places(id)));
  if (reads_settings_)
    queries.push_back(query::of_row(keys::settings(shard_of(id))));
  reads_.load(std::move(queries), [this](const rows& found) { load(found); });
}

void room::step(room_event event, moment now, actions& out) {
  state_.now = now;
  state_.out = &out;
  if (is_ending() && !is_taken_while_ending(event))
    return run();
  std::visit([this](auto& x) { on(std::move(x)); }, event);
  write_cursors();
}

void room::step(const committed& event, moment now, actions& out) {
  PARLEY_ASSERT(event.upto <= log_.last());
  state_.now = now;
  state_.out = &out;
  untold news;
  log_.release(event.upto, [this, &news](pending_append& done) { release(done, news); });
  publish(news);
  if (event.code != ec::none)
    return fail(event.code);
  if (is_ending())
    return run();
  places_.announce(log_);
  kept_.go_on();
  run();
  write_cursors();
}

void room::step(const rows& event, moment now, actions& out) {
  state_.now = now;
  state_.out = &out;
  if (failed())
    return;
  if (event.code != ec::none && !reads_.may_fail(event))
    return fail(event.code);
  if (reads_.take(event))
    run();
}

/// Goes on with what is durable, and then with what came before that was known.
void room::load(const rows& found) {
  PARLEY_ASSERT(!loaded_);
  auto& conversation = state_.conversation;
  for (auto& x : found.results[0])
    conversation = record::decode<record::conversation>(x.value.bytes());
  state_.row_written = conversation.has_value();
  if (conversation) {
    state_.relation = contact_relation{conversation->pair};
    state_.due = conversation->due;
    state_.tenant = conversation->tenant;
    state_.listed.load(state_.id, *conversation);
    state_.ordered.load(state_.id, *conversation);
    state_.cataloged = catalog::entries{*conversation};
  }
  if (conversation && conversation->created == 0)
    conversation.reset(); // The row has nothing but the relation of two users.
  state_.members.load(found.results[1], found.results[4]);
  for (auto& x : found.results[2])
    if (auto last = wire::decode_server(x.value)) {
      auto& message = std::get<wire::message>(last->body);
      away_.load(message);
      state_.head = state_.committed_head = message.seq;
      state_.ordinal = state_.committed_ordinal = message.ordinal;
      state_.last_time = message.time;
      state_.aside = message.aside;
    }
  for (auto& x : found.results[5])
    if (auto counter = record::decode<record::counter>(x.value.bytes()))
      kept_.load(counter->value);
  if (conversation && conversation->dissolved && conversation->dissolved_at == 0)
    conversation->dissolved_at = state_.last_time; // Format 9 does not say when.
  if (reads_settings_)
    take_settings_row(found.results[7], state_.settings, *state_.out);
  places_.load(found.results.size() > 6 ? found.results[6] : std::vector<row>{});
  load_rests();
  loaded_ = true;
  auto early = std::move(*std::exchange(early_, {}));
  for (auto& [user, x] : early.wishes)
    on(x);
  for (auto& [user, x] : early.receipts)
    on(x);
  for (auto& x : found.results[3])
    if (auto row = record::decode<record::outbox>(x.value.bytes())) {
      log_.skip_version(row->version);
      relay({*std::move(row), {}, 0});
    }
  if (conversation && (conversation->deletion != 0 || conversation->receipt))
    rare().end.resume();
  if (is_ending()) {
    for (auto& x : early.commands)
      on(x);
    return;
  }
  for (auto& [user, x] : early.rests)
    decide_rest(x);
  for (auto& x : early.commands)
    on(x);
  for (auto& [thread, x] : early.leases)
    rare().watchers.renew(x);
  for (auto& x : early.places)
    places_.on(x, log_);
  places_.announce(log_);
  if (has_old_greeting(state_.relation.state(), state_.now.earliest()))
    log_.append_apart([this] {
      state_.relation.forget_old_greetings(state_.now.earliest());
      log_.put_conversation();
    });
  if (conversation && conversation->active == 0 && has_labels(*conversation)
      && state_.rules.format >= record::format_with_additions && !state_.rules.writes_fail)
    log_.reorder(); // An earlier format has no entries.
  if (conversation && conversation->access == wire::room_access::open
      && conversation->members != state_.members.size()
      && state_.rules.format >= record::format_with_channels && !state_.rules.writes_fail)
    log_.append_apart([this] { log_.put_conversation(); }); // An earlier format has no count.
  // An earlier life may have stored something and told nobody.
  for (auto user : online_)
    state_.out->inboxes.push_back({user, head_for(user)});
  tasks_.follow_timer();
  tasks_.look();
  kept_.look();
}

head room::head_for(user_id member) const {
  head result{state_.id, state_.head, state_.ordinal, state_.last_time};
  if (state_.conversation) {
    result.revisions = state_.conversation->revisions + state_.members.find(member)->hides;
    result.first = state_.conversation->first;
  }
  return result;
}

/// An earlier life may have written a note and told nobody.
void room::load_rests() {
  for (auto& [user, member] : state_.members.members()) {
    if (member.rests)
      online_.add_resting(user);
    if (member.has_note && state_.rules.format >= record::format_with_list_index)
      state_.out->tells.push_back({state_.id, {user}, row_changed{state_.id}});
  }
}

void room::on(requests&& x) {
  last_used_ = state_.now.steady;
  state_.out->time(stage::wait, x.read_at, state_.now.steady);
  if (x.from->kind == caller_kind::viewer) [[unlikely]]
    x.from = without_account(*x.from);
  results_.expect(x);
  for (auto& item : x.items)
    enqueue({x.from, std::move(item), {}, x.read_at});
  run();
}

void room::enqueue(waiting_request&& x) {
  if (failed())
    log_.refuse(x, state_.failure);
  else if (auto wrong = authorize_forwarded(*x.from, x.what.body); wrong != ec::none)
    log_.refuse(x, wrong);
  else if (backlog_.size() >= limits::backlog)
    log_.refuse(x, ec::overloaded);
  else
    backlog_.push_back(std::move(x));
}

void room::on(dispatch&& x) {
  last_used_ = state_.now.steady;
  if (failed() || backlog_.size() >= limits::backlog)
    return; // It comes again.
  for (auto& item : x.what.items)
    backlog_.push_back({x.what.from, std::move(item), x.confirms});
  run();
}

void room::on(const subscribe& x) {
  away_.forget(x.user);
  if (!loaded_) {
    early_->wishes.insert_or_assign(x.user, x);
    return;
  }
  auto member = state_.members.current(x.user);
  if (member != nullptr && member->joined == x.joined)
    online_.add(x.user);
}

void room::on(const unsubscribe& x) {
  if (!loaded_)
    early_->wishes.erase(x.user);
  if (!online_.remove(x.user))
    return;
  away_.note_gone(x.user);
  log_.flush();
  if (!failed()) // After a crash, only an inbox with a device online repeats its receipts.
    cursors_.write(log_);
}

void room::on(const receipt& x) {
  if (!loaded_) {
    auto& latest = early_->receipts.try_emplace(x.user, x).first->second;
    latest.shown.merge(x.shown);
    latest.truly.merge(x.truly);
    latest.discreet = x.discreet;
    latest.blocked = x.blocked;
    return;
  }
  if (cursors_.merge(x) != nullptr && !is_limited::receipts(online_))
    cursors_.tell(x.user, online_);
}

/// The receipt is stored with the rest, because the inbox no longer compares it at a login.
void room::on(const ask_rest& x) {
  on(x.told);
  if (loaded_)
    decide_rest(x);
  else
    early_->rests.insert_or_assign(x.told.user, x);
}

void room::decide_rest(const ask_rest& x) {
  auto user = x.told.user;
  auto member = state_.members.current(user);
  if (failed() || member == nullptr || !state_.conversation || state_.rules.writes_fail
      || state_.rules.format < record::format_with_changes)
    return;
  auto is_small = state_.members.size() <= limits::resting_members && !state_.is_live();
  auto is_unchanged = member->joined == x.joined && state_.head == x.seq
                      && state_.conversation->first == x.first
                      && state_.conversation->revisions + member->hides == x.revisions;
  if (is_small && !is_unchanged)
    return;
  log_.flush();
  log_.building().may_wait = true;
  if (is_small) {
    state_.members.begin_rest(user, log_.rows());
    log_.building().resting.push_back(user);
  }
  log_.building().to_inboxes.push_back({user, rest_decided{state_.id, x.ticket, is_small}});
  log_.flush();
}

void room::on(const wipe_order& x) {
  if (failed())
    return; // Orders are repeated.
  if (!has_jobs())
    before_chore_ = backlog_.size();
  rare().wipes.take(x);
  rare().growing.drop(*x.what);
  run();
}

void room::on(const place_order& x) {
  if (failed())
    return;
  if (!loaded_)
    return early_->places.push_back(x);
  places_.on(x, log_);
  log_.flush();
  places_.announce(log_);
}

void room::on(const job_news& x) {
  if (failed())
    return; // Orders are repeated.
  last_used_ = state_.now.steady;
  if (loaded_ && (is_ending() || x.what.what != record::job_order::verb::end_conversation))
    rare().end.take(x);
  else
    end_order_ = std::make_unique<job_news>(x);
  run();
}

/// An order that a slow link has kept must not end a tenant that was made again.
void room::follow_end_order() {
  if (end_order_->what.what != record::job_order::verb::end_conversation)
    return rare().end.take(*std::exchange(end_order_, nullptr));
  auto is_here = state_.row_written && state_.tenant == end_order_->what.tenant;
  if (is_here && !policies_.know())
    return;
  auto order = std::exchange(end_order_, nullptr);
  if (!is_here)
    log_.building().confirmed.push_back(order->confirms);
  else if (state_.tenant_policy.state() == wire::tenant_state::deleting)
    rare().end.begin_with_tenant(order->confirms);
}

/// Viewers have no inbox that would end their connections when the tenant is suspended.
void room::on(const watch_lease& x) {
  last_used_ = state_.now.steady;
  if (failed())
    return;
  if (!loaded_) {
    early_->leases.insert_or_assign(x.thread, x);
    return;
  }
  if (backlog_.empty() && !has_jobs() && !state_.tenant.empty())
    policies_.know();
  rare().watchers.renew(x);
}

void room::on(const changed_profiles& x) {
  if (rare_ && !failed())
    rare_->watchers.take(x);
}

void room::on(const outbox_delivered& x) {
  responses_.on(x, *state_.out);
}

void room::on(const user_checked& x) {
  if (checks_.take(x))
    run();
}

void room::on(const file_checked& x) {
  if (checks_.take(x))
    run();
}

void room::on(const tick& x) {
  if (failed())
    return;
  auto has_skipped = x.skipped && loaded_;
  if (has_skipped) {
    pace_.skip(*x.skipped);
    kept_.look_before_requests();
    tasks_.plan(state_.now.steady);
  }
  if (has_skipped || state_.now.steady >= places_.deadline())
    places_.tick(log_);
  if (state_.now.steady >= responses_.deadline())
    responses_.release(*state_.out);
  sends_.tick();
  if (growing_messages() != 0)
    last_used_ = state_.now.steady;
  if (rare_)
    rare_->growing.tick(backlog_);
  if (loaded_ && state_.now.steady >= kept_.deadline())
    kept_.look();
  if (tasks_.look())
    before_chore_ = backlog_.size();
  checks_.ask_again();
  run();
}

/// A room that is about to be passivated asks whether its lazy appends are durable: its next life
/// must find them.
void room::write_cursors() {
  if (failed() || is_ending())
    return;
  auto is_unused = state_.now.steady >= last_used_ + patience();
  if (state_.now.steady >= cursors_.deadline() || is_unused)
    cursors_.write(log_);
  if (log_.ends_lazily() && is_unused)
    log_.append_apart([] {});
}

std::chrono::microseconds room::next_deadline() const {
  auto of_jobs = has_jobs() ? rare_->jobs.runner.deadline() : last_used_ + patience();
  if (is_ending())
    return has_jobs() ? of_jobs : never;
  return earliest(cursors_.deadline(), sends_.deadline(), kept_.deadline(), checks_.deadline(),
                  places_.deadline(), rare_ ? rare_->growing.deadline() : never, tasks_.deadline(),
                  responses_.deadline(), of_jobs,
                  is_watched() ? rare_->watchers.deadline() : never);
}

bool room::idle(moment now) const {
  return loaded_ && !is_ending() && !end_order_ && open() == 0 && !log_.ends_lazily()
         && reads_.size() == 0 && !kept_.owes_reclaiming() && cursors_.size() == 0 && !has_jobs()
         && !tasks_.is_due() && growing_messages() == 0 && places_.deadline() == never
         && now.steady >= last_used_ + patience();
}

/// A room without online members is passivated early.
std::chrono::microseconds room::patience() const {
  auto used = state_.conversation && online_.size() != 0;
  std::chrono::microseconds usual = used ? limits::room_idle : limits::inbox_idle;
  return std::max(usual, pace_.needed_until() - last_used_);
}

// -- requests -----------------------------------------------------------------------------

void room::run() {
  if (end_order_ && loaded_ && !failed() && !is_ending())
    follow_end_order();
  if (is_ending())
    return run_deletion();
  if (state_.due != 0 && !failed())
    rare().imports.end_if_given_up();
  if (loaded_ && state_.conversation && !failed())
    start_due_jobs();
  if (is_ending())
    return run_deletion();
  while (loaded_ && kept_.has_looked() && !failed() && !log_.is_busy() && take_turn()) {
    log_.flush_if_complete();
    if (is_ending())
      return run();
  }
  tasks_.follow_timer();
  log_.flush();
  if (state_.due != 0)
    rare().chores.look();
  if (state_.is_sealed() && !failed())
    rare().key_log.trim();
  if (is_watched() && !failed())
    rare_->watchers.go_on();
}

void room::start_due_jobs() {
  if (needs_upgrade(state_) && !rare().jobs.runner.is_running(record::job_kind::upgrade_room))
    rare().jobs.start(upgrade_room(state_, log_));
  if (needs_search_index(state_) && !rare().jobs.runner.is_running(record::job_kind::index_search))
    rare().jobs.start(index_search(state_, log_, reads_));
  if (is_to_delete(*state_.conversation, state_.rules.keep.dissolved, state_.now.earliest())
      && state_.rules.format >= record::format_with_lifecycle && turn_ == turn::requests
      && !reads_.hold_up()) {
    log_.flush();
    rare().end.begin();
  }
}

/// A request that joins the deletion is stored while the job has no append of its own in flight, so
/// it cannot starve the job. The room ends only when all such requests are stored.
void room::run_deletion() {
  auto& deletion = rare().end;
  log_.flush();
  if (!failed())
    deletion.go_on();
  auto may_join = log_.is_settled();
  for (; !backlog_.empty() && (may_join || !deletion.joins(backlog_.front())); backlog_.pop_front())
    deletion.answer(backlog_.front());
  if (!failed() && deletion.is_done())
    fail(ec::retry);
}

room::turn room::next_turn() const {
  if (before_chore_ != 0)
    return turn::requests;
  if (tasks_.is_due())
    return turn::tasks;
  if (block_indexer::is_due(state_) && !front_has_begun_)
    return turn::index;
  return has_jobs() && !front_has_begun_ && rare_->jobs.runner.is_due() ? turn::job
                                                                        : turn::requests;
}

/// Chores and requests take turns: one step of a chore, then all requests that waited meanwhile.
/// Returns false if there is nothing to do, or it waits.
bool room::take_turn() {
  if (turn_ == turn::requests)
    turn_ = next_turn();
  if (turn_ == turn::requests)
    return decide_next();
  if (!step_chore())
    return false;
  turn_ = turn::requests;
  before_chore_ = backlog_.size();
  return true;
}

bool room::step_chore() {
  if (turn_ == turn::tasks)
    return tasks_.step();
  return turn_ == turn::index ? indexer_.step() : rare().jobs.runner.step();
}

bool room::decide_next() {
  if (backlog_.empty())
    return false;
  auto& next = backlog_.front();
  front_has_begun_ = true;
  if (!state_.has_row())
    state_.tenant = next.from->tenant;
  if (auto wrong = why_shut_out(next); wrong != ec::none)
    log_.refuse(next, wrong);
  else if (ready(next))
    decide(next);
  else if (auto silent = checks_.give_up())
    log_.refuse(
      next, {ec::retry, "shard " + std::to_string(silent->value)
                          + ", which holds an account that the request needs, does not answer"});
  else
    return false;
  if (rare_
      && !std::holds_alternative<wire::send>(next.what.body)) { // A send touches no cold part.
    rare().reminders.next();
    rare().scheduled.next();
    redaction_.finish();
  }
  backlog_.pop_front();
  front_has_begun_ = false;
  before_chore_ -= before_chore_ != 0;
  checks_.forget();
  member_keys_.next();
  policies_.next();
  return true;
}

/// These refusals need no read, so that their time tells nothing either.
complaint room::why_shut_out(const waiting_request& x) const {
  if (auto code = why_foreign(state_, x); code != ec::none)
    return {code, code == ec::conflict ? "a room of another tenant has this id" : ""};
  if (is_hidden_from(state_, x))
    return ec::unknown_conversation;
  if (state_.is_importing()
      && !wire::is_any<wire::import_batch, wire::delete_conversation, wire::erase_conversation,
                       wire::get_conversation_deletion>(x.what.body))
    return {ec::retry, "the conversation is being imported"};
  return ec::none;
}

/// Whether all is known that the request needs; if not, its handler has asked for it. A resend
/// needs only its first result. If it waited for other actors too, a client's resends could fill
/// the backlog faster than it drains, and no answer would come in time.
bool room::ready(const waiting_request& x) {
  auto ask = [this, &x]<class Body>(const Body& body) {
    if constexpr (std::is_same_v<Body, wire::send> || std::is_same_v<Body, wire::revise>)
      if (state_.conversation) {
        if (!results_.know(*x.from, body.counter))
          return false;
        if (!results_.will_be_new(*x.from, body.counter, body.previous))
          return true;
      }
    return ask_all([&](auto&&... parts) { return (is_ready(parts, x, body) && ...); });
  };
  return policies_.ready(x) && x.what.body.visit(ask);
}

void room::decide(const waiting_request& x) {
  if (auto code = state_.verdict_on(x); code != ec::none && !may_be_repeat(x))
    return log_.refuse(x, code);
  if (!state_.tenant.empty() || state_.type() != nullptr || !state_.app_policy.is_of_none())
    if (auto wrong = policies_.why_closed(*x.from); wrong != ec::none)
      return log_.refuse(x, wrong);
  if (!state_.conversation && state_.tenant_policy.is_deleted()
      && wire::is_any<wire::create_room, wire::import_batch>(x.what.body))
    return log_.refuse(x, tenant_was_deleted());
  auto ask = [this, &x](auto& body) {
    return ask_all([&](auto&&... parts) { return (decided_by(parts, x, body) || ...); });
  };
  if (is_first_change_of_watcher(x))
    remember_watcher(state_, log_, *x.from);
  auto head = state_.head;
  auto could = policies_.before(x);
  auto uses_reserve =
    !std::holds_alternative<wire::send>(x.what.body)
    && may_use_reserve(x, state_.conversation ? state_.conversation->keep : wire::retention{});
  if (uses_reserve)
    log_.use_reserve(true);
  if (!x.what.body.visit(ask))
    log_.refuse(x, ec::unsupported);
  if (state_.head != head && wire::is_any<wire::revise, wire::change_room>(x.what.body)
      && !audit_action(*x.from, x.what.body).empty())
    log_.audit(x);
  if (!could.empty())
    policies_.tell_changes(could);
  if (!state_.flagged.empty())
    note_flagged(head);
  if (uses_reserve)
    log_.use_reserve(false);
}

bool room::is_first_change_of_watcher(const waiting_request& x) const {
  return state_.is_watchable()
         && wire::is_any<wire::send, wire::revise, wire::vote, wire::end_poll, wire::kick,
                         wire::expel, wire::change_members>(x.what.body)
         && state_.members.find(x.from->user) == nullptr && state_.is_watcher(*x.from)
         && (state_.can(*x.from) & writing_permissions) != 0;
}

/// The case is written together with the record, unless the request was refused after all.
void room::note_flagged(seq_t head_before) {
  auto words = std::exchange(state_.flagged, {});
  if (state_.head != head_before && log_.is_building() && !log_.building().messages.empty())
    rare().cases.flag(log_.building().messages.back(), std::move(words));
}

/// Of what is stored: then it gets its first answer, whatever the before-send hook says now.
bool room::may_be_repeat(const waiting_request& x) const {
  return wire::is_any<wire::send, wire::revise>(x.what.body)
         || (state_.conversation && wire::is_any<wire::create_room>(x.what.body));
}

// -- telling ------------------------------------------------------------------------------

void room::release(pending_append& done, untold& news) {
  auto& out = *state_.out;
  for (auto& added : done.outbox)
    relay(std::move(added));
  if (responses_.is_holding())
    responses_.add(done.answers);
  else
    move_behind(out.parcels, done.answers);
  if (!done.changed_members.empty() && is_watched())
    rare_->watchers.publish(done.changed_members);
  if (news.bytes + done.bytes_to_come > limits::append_bytes)
    publish(news);
  news.bytes += done.bytes_to_come;
  out.count(counted::stored, done.messages.size());
  for (auto& x : done.messages) {
    PARLEY_ASSERT(x.seq == state_.committed_head + 1);
    state_.committed_head = x.seq;
    state_.committed_ordinal = x.ordinal;
    if (out.traces())
      out.tracer->note({state_.now.wall, state_.id, x.seq, passed::durable, {}, x.device});
    if (x.marks_read)
      cursors_.note_sent(x.sender, x.seq, online_);
  }
  move_behind(news.messages, done.messages);
  if (!done.removed.empty() || !done.shows.empty() || !done.resting.empty() || done.changes_rows)
    publish(news);
  if (done.changes_rows)
    online_.tell(state_.id, row_changed{state_.id}, out);
  for (auto user : done.resting)
    online_.add_resting(user);
  for (auto user : done.removed) {
    online_.remove(user); // Who is in again subscribes with the new stay.
    online_.remove_resting(user);
  }
  for (auto& x : done.confirmed)
    out.tell_relay(shard_of(x.conversation), x);
  move_behind(out.tells, done.shows);
  move_behind(out.rooms, done.mails);
  move_behind(out.inboxes, done.to_inboxes);
  if (!done.previews.empty())
    move_behind(out.previews, done.previews);
  move_behind(out.outcomes, done.outcomes);
  for (auto& x : done.reports)
    out.webhooks.emplace_back(std::move(x));
}

void room::relay(outbox_added&& x) {
  responses_.wait_for(x, state_.now.steady);
  state_.out->tell_relay(shard_of(state_.id), std::move(x));
}

void room::publish(untold& news) {
  auto what = std::exchange(news, {});
  if (what.messages.empty())
    return;
  if (is_watched())
    rare_->watchers.publish(what.messages);
  online_.tell(state_.id,
               new_messages{std::make_shared<const burst>(
                 burst{state_.id, std::move(what.messages), state_.now.steady})},
               *state_.out);
  online_.end_rests(state_.now.steady);
}

void room::fail(ec code) {
  state_.failure = code;
  responses_.release(*state_.out); // Their appends are durable.
  log_.fail(code);
  for (auto& x : backlog_)
    log_.refuse(x, code);
  backlog_.clear();
  before_chore_ = 0;
  reads_.fail(code);
}

} // namespace parley::core
