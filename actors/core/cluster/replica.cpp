#include "actors/core/cluster/replica.hpp"

#include "persistence/raft/rows.hpp"
#include "schema/assertion.hpp"
#include "schema/limits/engine.hpp"
#include "schema/limits/raft.hpp"
#include "schema/limits/zones.hpp"
#include "schema/record.hpp"
#include "schema/rows/effect_codec.hpp"

#include <algorithm>

namespace parley::core {

replica::replica(replica_options options, const store& disk)
    : options_(std::move(options)), disk_(disk), random_(options_.seed) {
  for (auto& x : options_.group.founders)
    wanted_.push_back(x.id);
  sources_ = wanted_;
  options_.group.may_copy = [this] { return take_turn(); };
  options_.group.may_campaign = [this] { return may_campaign(); };
}

replica::~replica() = default;

void replica::open_group() {
  if (!writing_.empty())
    return; // What is on its way decides what is found: at the next tick.
  std::optional<std::string> replacing;
  if (auto read = read_row(disk_, keys::replacing(options_.id), replacing); !read.ok())
    return fail(read.text);
  if (replacing) // Neither the old rows nor the new ones.
    return fetch_what_follows_own_mark();
  raft::persisted found;
  if (auto loaded = raft::load_group(disk_, options_.id, found); !loaded.ok())
    return fail(loaded.text);
  elsewhere_ = !is_wanted(options_.group.self) && found.entries.empty() && !found.snapshot;
  if (elsewhere_) {
    if (found.applied != 0)
      retire(); // A copy that nobody waited for.
    return;
  }
  caught_up_with_.reset();
  open_election_at_ = now_ + limits::raft_first_election_within;
  if (options_.backlog)
    options_.backlog->skip_to(options_.id, found.applied);
  options_.group.seed = random_();
  group_.emplace(options_.group, disk_, options_.id, std::move(found), now_);
  for (auto peer : unreachable_)
    group_->connected(peer, false);
  carry_out();
}

// -- what rooms, inboxes and outbox relays want ---------------------------------------------

void replica::add(append&& x, replica_actions& out) {
  auto serves = role_.kind == raft::role_kind::leader && x.epoch == role_.term;
  if (!serves || refused_.contains(x.writer)) {
    if (!x.lazy)
      out.answers.emplace_back(x.writer, committed{x.number - 1, ec::retry});
    return;
  }
  if (!x.what.empty() && !x.what.frees && !disk_.has_space()) {
    if (x.lazy)
      return;
    if (!x.droppable)
      return refuse_for_space(x, out);
    x.what = {};
  }
  auto bytes = x.what.weight();
  auto& to = batch_for(bytes);
  to.bytes += bytes;
  if (!x.what.empty())
    to.effects.push_back(std::move(x.what));
  if (x.lazy)
    return;
  if (to.writers.empty())
    to.sent_at = x.sent_at;
  to.writers[x.writer] = x.number;
  to.is_due = to.is_due || !x.droppable || !x.may_wait;
}

/// Of this node's disk nothing is left but the reserve: that is for what other
/// leaders have promised, and for Raft's own rows.
void replica::refuse_for_space(const append& x, replica_actions& out) {
  auto of_writer = [&x](const batch& y) { return y.writers.contains(x.writer); };
  auto under_way = std::any_of(pending_.begin(), pending_.end(), of_writer)
                   || std::any_of(proposed_.begin(), proposed_.end(),
                                  [&](const auto& y) { return of_writer(y.second); });
  refused_.insert(x.writer);
  // Whatever is under way may still be committed: then nobody can say that nothing was.
  auto may_succeed = under_way || (group_ && successor());
  out.answers.emplace_back(x.writer, committed{0, may_succeed ? ec::retry : ec::storage_full});
}

replica::batch& replica::batch_for(size_t bytes) {
  if (pending_.empty() || pending_.back().bytes + bytes > limits::raft_batch_bytes)
    pending_.push_back({.epoch = role_.term, .begun = now_});
  return pending_.back();
}

/// The group may have lost the leadership and won it again since the appends
/// were let in; the rooms of the new epoch read what is there without them.
bool replica::may_propose(const batch& x) const {
  auto role = group_->role();
  return role.kind == raft::role_kind::leader && role.term == x.epoch;
}

void replica::refuse_from_now_on(writer_id x) {
  refused_.insert(x);
  // An entry of its own kind: whatever the writer proposed is in the log before it.
  batch_for(0).fences.push_back(x);
  end_waiting();
}

void replica::add(load_ticket x, bool unconfirmed) {
  if (unconfirmed && group_ && role_.kind == raft::role_kind::leader)
    readable_.emplace_back(appends_, std::vector{x});
  else
    loads_.push_back(x);
}

void replica::flush(raft::moment now, replica_actions& out) {
  now_ = now;
  out_ = &out;
  if (!group_) {
    for (auto x : std::exchange(loads_, {}))
      out.refused.push_back(x);
    return;
  }
  confirm();
  propose();
  carry_out();
}

/// Droppable appends have waited long enough for an entry that is needed anyway.
void replica::end_waiting() {
  if (!pending_.empty() && !pending_.back().is_lazy())
    pending_.back().is_due = true;
}

void replica::propose() {
  if (!settling_.empty())
    confirm_settled();
  if (keeps_holding())
    return;
  if (heir_)
    return; // Another one shall lead at once.
  while (group_ && !pending_.empty()) {
    auto& next = pending_.front();
    if (!may_propose(next)) {
      refuse(next);
      pending_.pop_front();
      continue;
    }
    if (!next.is_due && pending_.size() == 1 && now_ < next.begun + limits::lazy_append_waits)
      return;
    if (next.asks_only() && proposed_.empty()) {
      asking_.emplace(++tokens_, std::move(next));
      group_->confirm_leadership(tokens_, now_);
      pending_.pop_front();
      continue;
    }
    auto entry = make_entry(next.effects, options_.backlog ? options_.backlog->beat() : 0);
    auto said = group_->propose(entry, ++tokens_, now_);
    if (said == raft::verdict::busy)
      return; // Again when an earlier one has ended.
    if (said == raft::verdict::accepted) {
      if (unlogged_since_.count() == 0)
        unlogged_since_ = next.sent_at;
      proposed_.emplace(tokens_, std::move(next));
    } else {
      refuse(next);
    }
    pending_.pop_front();
  }
}

void replica::confirm() {
  if (loads_.empty())
    return;
  // One question for all of them: reads must see what was acknowledged elsewhere.
  confirming_.emplace(++tokens_, std::exchange(loads_, {}));
  group_->confirm_leadership(tokens_, now_);
}

// -- what happens ---------------------------------------------------------------------------

void replica::tick(raft::moment now, replica_actions& out) {
  now_ = now;
  out_ = &out;
  look_after_copies();
  look_what_is_flushed();
  forget_hearsay();
  if (!group_ && !copy_ && !elsewhere_)
    open_group();
  if (!group_)
    return;
  group_->set_election_timeout(election_timeout());
  if (group_->term() == 1 && is_preferred_leader())
    group_->campaign(); // It repeats its pre-vote until a majority of the founders is up.
  group_->tick(now_);
  if (withholds_role_ && options_.may_lead())
    tell_role();
  resign_if_unfit();
  end_waiting();
  steer();
  announce();
  propose();
  carry_out();
  if (!copy_)
    turn_.reset(); // The offer needed no copy.
}

/// Counts whole ticks, so that a round trip that wavers seldom changes the timeout.
void replica::set_round_trip(std::chrono::microseconds x) {
  constexpr auto longest = limits::round_trips_per_timeout * limits::longest_round_trip;
  static_assert(longest <= limits::peer_silence && longest <= limits::fetch_within);
  auto ticks = limits::round_trips_per_timeout * x / limits::raft_tick;
  least_timeout_ = std::min(ticks * limits::raft_tick, longest);
}

raft::moment replica::election_timeout() const {
  return std::max(options_.group.election, least_timeout_);
}

void replica::hear(node_id from, const node_message& x, raft::moment now, replica_actions& out) {
  now_ = now;
  out_ = &out;
  if (x.kind == node_message_kind::copy_request) {
    if (auto request = decode_copy_request(x.bytes.bytes()))
      serve(*request, from);
  } else if (x.kind == node_message_kind::copy_page) {
    if (auto page = decode_copy_page(x.bytes.bytes()))
      hear(*page);
  } else if (x.kind == node_message_kind::leading) {
    if (auto leading = raft::decode_leading(x.bytes.bytes()))
      hear(from, *leading);
  } else if (x.kind == node_message_kind::raft && group_) {
    group_->receive(x.bytes, now_); // What follows, with what else has arrived: flush.
  }
}

void replica::reachable(node_id peer, bool yes, raft::moment now, replica_actions& out) {
  now_ = now;
  out_ = &out;
  if (yes)
    unreachable_.erase(peer);
  else
    unreachable_.insert(peer);
  if (preferred_.contains(peer))
    put_off_handing_over(); // A zone that comes and goes is not well.
  if (!group_)
    return;
  group_->connected(peer, yes);
  if (yes && awaits_first_leader())
    add_founder(peer);
  carry_out();
}

void replica::step(const committed& x, raft::moment now, replica_actions& out) {
  now_ = now;
  out_ = &out;
  PARLEY_ASSERT(x.upto <= appends_);
  if (x.code != ec::none)
    return fail("the journal cannot write: " + std::string{text_of(x.code)});
  uint64_t write = 0;
  for (; !writing_.empty() && writing_.front().append <= x.upto; writing_.pop_front())
    write = std::max(write, writing_.front().write);
  if (write != 0 && group_)
    group_->written(write, now_);
  read_what_is_written();
  continue_copy();
  propose();
  carry_out();
}

/// The last entry whose rows a crash would leave, or an earlier one.
uint64_t replica::flushed_up_to() const {
  uint64_t result = 0;
  (void)disk_.get_durable(keys::applied(options_.id), [&result](auto, std::string_view value) {
    if (auto counter = record::decode<record::counter>(value))
      result = counter->value;
    return false;
  });
  return result;
}

/// A copy and a mark wait until a crash would leave their rows. As a rule memory
/// that is full of rows is flushed soon enough, and by itself.
void replica::look_what_is_flushed() {
  auto whole = copy_ && copy_->whole;
  auto wanted = whole ? copy_->applied : group_ ? group_->waits_for_flush() : 0;
  if (!whole && wanted == 0) { // A copy of nothing is whole too.
    flush_at_ = {};
  } else if (auto flushed = flushed_up_to(); flushed >= wanted) {
    flush_at_ = {};
    if (whole)
      end_fetching();
    else
      group_->flushed(flushed, now_);
  } else if (flush_at_ == raft::moment{}) {
    flush_at_ = now_ + limits::raft_flush_after;
  } else if (now_ >= flush_at_) {
    disk_.flush(options_.id);
    flush_at_ = now_ + limits::raft_flush_after;
  }
}

// -- what follows -----------------------------------------------------------------------------

void replica::carry_out() {
  if (!group_)
    return;
  auto from = group_->take();
  if (!from.fatal.empty())
    return fail(std::move(from.fatal));
  write(from);
  if (!caught_up_with_ && group_->has_caught_up())
    caught_up_with_ = appends_;
  for (auto& x : from.letters)
    out_->messages.push_back({x.to, {options_.id, std::move(x.bytes)}});
  for (auto& x : from.proposals)
    end(x);
  for (auto& x : from.reads)
    end(x);
  if (!from.changes.empty())
    changing_ = false;
  read_what_is_written();
  if (from.role)
    take_role(*from.role);
  if (from.install)
    fetch(from.install->from, from.install->mark.last_index, true);
  if (from.reload) {
    group_.reset();
    open_group();
  }
}

void replica::write(raft::output& from) {
  auto add = [](effect& to, effect&& x) {
    to.bytes += x.bytes;
    if (to.rows.empty())
      to.rows = std::move(x.rows);
    else
      std::move(x.rows.begin(), x.rows.end(), std::back_inserter(to.rows));
  };
  effect changed;
  for (auto& x : from.committed) {
    auto rows = raft::rows_of(options_.id, x);
    if (!rows)
      return fail("an entry of the log is damaged");
    if (options_.backlog)
      options_.backlog->add(options_.id, x.index, x.data, *rows, disk_);
    add(changed, *std::move(rows));
  }
  if (!changed.rows.empty())
    append_rows(std::move(changed));
  effect log;
  for (auto& x : from.writes) {
    if (auto mark = std::get_if<raft::save_snapshot>(&x.what))
      out_->cut = mark->last;
    add(log, raft::rows_of(options_.id, x));
  }
  if (!log.rows.empty())
    append_log(std::move(log), from.writes.back().number);
}

void replica::append_rows(effect&& what) {
  hand_to_journal(std::move(what), 0, true);
  last_rows_ = appends_;
}

void replica::append_log(effect&& what, uint64_t write) {
  hand_to_journal(std::move(what), write, false);
  out_->appends.back().sent_at = std::exchange(unlogged_since_, {});
}

void replica::hand_to_journal(effect&& what, uint64_t write, bool behind) {
  writing_.push_back({++appends_, write});
  out_->appends.push_back(
    {options_.id, options_.life, options_.writer, appends_, std::move(what), false, behind});
}

bool replica::is_written(uint64_t append) const {
  return writing_.empty() || append < writing_.front().append;
}

/// The group's own role may be ahead of `role_`, and of the rows that the journal was given.
void replica::publish(shared_read_view& to) const {
  auto term = group_ ? group_->term() : 0;
  auto leads = group_ && role_.kind == raft::role_kind::leader && role_.term == term && !changing_;
  to.set(term, leads ? &group_->servers() : nullptr, is_written(last_rows_));
}

void replica::end(const raft::proposal_end& x) {
  auto ended = proposed_.extract(x.token);
  if (ended.empty())
    return;
  if (x.index == 0)
    refuse(ended.mapped());
  else
    done(ended.mapped());
}

void replica::end(const raft::read_end& x) {
  if (auto asked = asking_.extract(x.token); !asked.empty())
    return x.index == 0 ? refuse(asked.mapped()) : done(asked.mapped());
  auto ended = confirming_.extract(x.token);
  if (ended.empty())
    return;
  if (x.index != 0)
    readable_.emplace_back(appends_, std::move(ended.mapped()));
  else
    for (auto ticket : ended.mapped())
      out_->refused.push_back(ticket);
}

void replica::read_what_is_written() {
  for (; !readable_.empty() && is_written(readable_.front().first); readable_.pop_front())
    for (auto ticket : readable_.front().second)
      out_->readable.push_back(ticket);
}

void replica::done(const batch& x) {
  for (auto& [writer, upto] : x.writers)
    out_->answers.emplace_back(writer, committed{upto, ec::none});
  out_->fenced.insert(out_->fenced.end(), x.fences.begin(), x.fences.end());
}

void replica::refuse(const batch& x) {
  for (auto& [writer, upto] : x.writers) {
    refused_.insert(writer);
    out_->answers.emplace_back(writer, committed{0, ec::retry});
  }
  out_->fenced.insert(out_->fenced.end(), x.fences.begin(), x.fences.end());
}

void replica::take_role(const raft::role& x) {
  if (role_ == x)
    return;
  role_ = x;
  hearsay_ = false;
  changing_ = false;
  heir_ = {};
  end_hold();
  announce_at_ = {};
  put_off_handing_over();
  if (x.leader == last_heir_)
    last_heir_ = {};
  else if (x.kind == raft::role_kind::leader && std::exchange(last_heir_, {}))
    prefer_at_ = std::max<raft::moment>(prefer_at_, heir_until_ + limits::raft_prefer_again_after);
  for (auto& batch : std::exchange(pending_, {}))
    refuse(batch);
  refused_.clear(); // Of another epoch, all of them.
  tell_role();
}

/// Once told, a role stands for the term: the rooms of one epoch cannot start twice.
void replica::tell_role() {
  withholds_role_ = role_.kind == raft::role_kind::leader && !options_.may_lead();
  out_->role = withholds_role_ ? raft::role{raft::role_kind::unknown, {}, role_.term} : role_;
}

void replica::fail(std::string why) {
  out_->fatal = std::move(why);
}

} // namespace parley::core
