#include "actors/core/writer/writer_io.hpp"

#include "actors/core/access/audit_events.hpp"
#include "schema/assertion.hpp"
#include "schema/codec.hpp"
#include "schema/limits/delivery.hpp"
#include "schema/limits/engine.hpp"
#include "schema/rows/audit_rows.hpp"

namespace parley::core {

writer_io::writer_io(writer_state& state, writer_id writer)
    : tokens_(writer.value << 32), // An answer to an earlier life is none to this one.
      state_(state), writer_(writer) {
  // nop
}

void writer_io::load(std::vector<query> queries, std::function<void(const rows&)> then) {
  if (uses_reserve_) [[unlikely]]
    then = [this, then = std::move(then)](const rows& found) {
      reserve_scope inherited{*this, true};
      then(found);
    };
  loads_[++tokens_] = std::move(then);
  state_.out->loads.push_back({shard_of(state_.id), tokens_, std::move(queries)});
}

void writer_io::load_unconfirmed(std::vector<query> queries,
                                 std::function<void(const rows&)> then) {
  load(std::move(queries), std::move(then));
  state_.out->loads.back().unconfirmed = true;
}

void writer_io::load_latest(const key& at, std::function<void(const rows&)> then) {
  load({query::of_row(at)}, std::move(then));
  state_.out->loads.back().latest = true;
}

void writer_io::load_elsewhere(std::vector<query> queries, std::function<void(const rows&)> then,
                               bool latest, bool partial) {
  load(std::move(queries), [this, then = std::move(then)](const rows& found) {
    std::erase(elsewhere_, found.token);
    then(found);
  });
  elsewhere_.push_back(tokens_);
  state_.out->loads.back().latest = latest;
  state_.out->loads.back().partial = partial;
  state_.out->loads.back().group = map_group; // No replica takes it for a read of its own rows.
}

void writer_io::learn_settings(std::function<void(ec)> then) {
  auto learn = [this, then = std::move(then)](const rows& found) {
    if (found.code != ec::none)
      return then(ec::retry);
    take_settings_row(found.results[0], state_.settings, *state_.out);
    then(ec::none);
  };
  load_elsewhere({query::of_row(keys::settings({0}))}, learn, true);
}

std::optional<query> writer_io::rest_of(key_range all, const std::vector<row>& part) {
  if (part.size() < limits::conversations_at_once)
    return std::nullopt;
  return query{behind(part, all), limits::conversations_at_once};
}

void writer_io::read_pages(key_range all, std::function<void(const std::vector<row>&)> each,
                           std::function<void()> done) {
  load({{all, limits::conversations_at_once}},
       [this, all, each = std::move(each), done = std::move(done)](const rows& found) {
         each(found.results[0]);
         if (auto rest = rest_of(all, found.results[0]))
           read_pages(rest->range, each, done);
         else
           done();
       });
}

void writer_io::erase_range(key_range all, std::function<void()> done) {
  auto erase_page = [this](const std::vector<row>& page) {
    effect change;
    for (auto& row : page)
      change.erase(row.key);
    commit(std::move(change), [] {});
  };
  read_pages(all, erase_page, std::move(done));
}

// -- writing --------------------------------------------------------------------------------

void writer_io::commit(effect what, std::function<void()> then) {
  commit(std::move(what), std::move(then), append_mode{});
}

void writer_io::commit_in_background(effect what, std::function<void()> then) {
  commit(std::move(what), std::move(then), {.may_wait = true});
}

void writer_io::commit_for(const waiting_request& x, effect what, std::function<void()> then,
                           bool may_wait) {
  commit(std::move(what), std::move(then),
         {.may_wait = may_wait, .leader_confirmed = x.leader_confirmed});
  concerned_.push_back({appends_, {x.from->session, x.what.number}});
}

void writer_io::expect_outcome(uint64_t ticket) {
  if (last_awaited() == appends_ && durable_ < appends_
      && !std::ranges::contains(state_.out->outcomes, ticket, &outcome::ticket))
    concerned_.push_back({appends_, {}, ticket});
}

void writer_io::write_droppable(effect what) {
  commit(std::move(what), [] {}, {.droppable = true, .may_wait = true});
}

void writer_io::write_lazily(effect what) {
  if (!what.empty())
    append_in_parts(std::move(what), {.droppable = true, .lazy = true});
}

void writer_io::put_event(event_type type, facts what, conversation_id in,
                          std::string_view tenant) {
  if (!state_.settings)
    return;
  last_event_ = std::max(last_event_ + 1, state_.now.wall);
  if (!tenant.empty())
    what.emplace_back("tenant", tenant);
  auto bytes = encode(stored_event{type, last_event_, std::move(what)});
  for (auto& hook : state_.settings->webhooks)
    if (hook.wants(type) && hook.covers(state_.id) && hook.covers(in) && hook.tags.empty()
        && hook.covers_tenant(tenant))
      events_.push_back({keys::person_event(state_.id, hook.id, last_event_), bytes});
}

effect writer_io::audited(record::audit what, effect change) {
  if (state_.format < record::format_with_audit)
    return change;
  what.time = last_event_ = std::max(last_event_ + 1, state_.now.wall);
  audit_rows::put(state_.id, what, change);
  return change;
}

effect writer_io::audited(const waiting_request& x, effect change) {
  return audited(audit_record_of(*x.from, x.what.body), std::move(change));
}

effect writer_io::audited(const command& x, effect change) {
  return x.audit ? audited(*x.audit, std::move(change)) : change;
}

void writer_io::add_events(effect& to, std::function<void()>& then) {
  std::vector<webhook_id> told;
  for (auto& x : std::exchange(events_, {})) {
    told.push_back(keys::event_of(x.key.bytes()).webhook);
    to.put(x.key, std::move(x.value));
  }
  then = [this, told = std::move(told), since = last_event_, then = std::move(then)] {
    for (auto id : told)
      state_.out->webhooks.emplace_back(
        events_wait{same_bits<event_source>(state_.id), {.webhook = id, .since = since}});
    then();
  };
}

void writer_io::commit(effect what, std::function<void()> then, append_mode mode) {
  if (!events_.empty() && !mode.droppable)
    add_events(what, then);
  auto may_be_deposed =
    state_.in_cluster && !(mode.leader_confirmed && state_.led_epoch == state_.epoch);
  if (!what.empty() || durable_ != appends_ || may_be_deposed || state_.failed())
    append_in_parts(std::move(what), mode);
  if (uses_reserve_) [[unlikely]]
    then = [this, then = std::move(then)] {
      reserve_scope inherited{*this, true};
      then();
    };
  in_flight_.push_back({appends_, std::move(then)});
}

void writer_io::append_in_parts(effect&& what, append_mode mode) {
  what.frees = what.frees || uses_reserve_;
  if (what.weight() > limits::append_bytes) {
    effect empty;
    empty.frees = what.frees;
    auto part = empty;
    for (auto& row : std::exchange(what, {}).rows) {
      if (!part.rows.empty()
          && part.weight() + weight_of_row(row.value.size_bytes()) > limits::append_bytes)
        append(std::exchange(part, empty), mode);
      part.put(row.key, std::move(row.value));
    }
    what = std::move(part);
  }
  append(std::move(what), mode);
}

/// The journal refuses a writer's appends together, so those behind one that uses the reserve must
/// not fail for lack of space.
void writer_io::append(effect&& what, append_mode mode) {
  if (what.frees && !what.empty()) [[unlikely]]
    last_reserve_append_ = appends_ + 1;
  what.frees = what.frees || durable_ < last_reserve_append_;
  auto& added = state_.out->appends.emplace_back(parley::append{
    shard_of(state_.id), state_.epoch, writer_, ++appends_, std::move(what), mode.droppable});
  added.may_wait = mode.may_wait;
  added.lazy = mode.lazy;
}

// -- answering ------------------------------------------------------------------------------

void writer_io::answer(const waiting_request& x, wire::server_body body) {
  state_.out->answer(x.from->session, x.what.number,
                     wire::encode(wire::server_frame{x.what.number, std::move(body)}));
}

void writer_io::answer_from_memory(const waiting_request& x, wire::server_body body) {
  auto bytes = wire::encode(wire::server_frame{x.what.number, std::move(body)});
  commit_for(x, {}, [this, to = x.from->session, number = x.what.number, bytes = std::move(bytes)] {
    state_.out->answer(to, number, bytes);
  });
}

void writer_io::refuse(const waiting_request& x, const complaint& why) {
  state_.out->count(why.code, x.from->tenant, state_.now);
  if (state_.failed())
    answer(x, wire::make_error(why.code, why.text));
  else
    answer_from_memory(x, wire::make_error(why.code, why.text));
}

// -- what follows ---------------------------------------------------------------------------

void writer_io::take(const committed& x) {
  PARLEY_ASSERT(x.upto <= appends_);
  durable_ = std::max(durable_, x.upto);
  while (!in_flight_.empty() && in_flight_.front().first <= x.upto) {
    auto then = std::move(in_flight_.front().second);
    in_flight_.pop_front();
    then();
  }
  // A continuation may have added a request whose empty commit has completed already.
  while (!concerned_.empty() && concerned_.front().append <= x.upto)
    concerned_.pop_front();
}

void writer_io::take(const rows& x) {
  if (auto waiting = loads_.extract(x.token); !waiting.empty())
    waiting.mapped()(x);
}

void writer_io::refuse_all(ec code) {
  for (auto& [append, to, ticket] : concerned_)
    if (ticket)
      state_.out->outcomes.push_back({*ticket, code});
    else
      state_.out->answer(to.session, to.request,
                         wire::encode_answer(to.request, wire::make_error(code)));
  in_flight_.clear();
  concerned_.clear();
  loads_.clear();
  events_.clear();
}

void writer_io::check_invariants() const {
  PARLEY_ASSERT(durable_ <= appends_);
  PARLEY_ASSERT(events_.empty()); // They belong into the append of their cause.
  auto last = durable_ + 1;
  for (auto& [append, then] : in_flight_) {
    PARLEY_ASSERT(last <= append && append <= appends_);
    last = append;
  }
  for (auto& x : concerned_)
    PARLEY_ASSERT(durable_ < x.append && x.append <= appends_);
  for (auto token : elsewhere_)
    PARLEY_ASSERT(loads_.contains(token));
}

std::function<void()> put_outbox(writer_state& state, std::vector<record::outbox> rows,
                                 effect& change) {
  for (auto& row : rows) {
    state.ordered_at = std::max(state.ordered_at + 1, state.now.wall);
    row.conversation = {state.id.high, state.id.low};
    row.version = static_cast<uint64_t>(state.ordered_at) | keys::outbox_of_time;
    change.put(keys::outbox(row.conversation, row.version), record::encode(row));
  }
  return [&state, rows = std::move(rows)] {
    for (auto& row : rows)
      state.out->tell_relay(shard_of(state.id), outbox_added{row, {}, 0});
  };
}

void post(writer_state& state, writer_io& io, std::vector<record::outbox> rows) {
  effect change;
  auto tell = put_outbox(state, std::move(rows), change);
  io.commit(std::move(change), std::move(tell));
}

} // namespace parley::core
