#include "actors/core/room/timeline/room_log.hpp"

#include "actors/core/access/audit_events.hpp"
#include "actors/core/timeline/involvement.hpp"
#include "actors/core/timeline/recent_revisions.hpp"
#include "actors/core/timeline/retention.hpp"
#include "actors/core/timeline/usage_rows.hpp"
#include "schema/assertion.hpp"
#include "schema/codec.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/limits/additions.hpp"
#include "schema/limits/messages.hpp"
#include "schema/limits/requests.hpp"
#include "schema/rows/audit_rows.hpp"
#include "schema/rows/message_row.hpp"
#include "schema/tenants.hpp"

#include <algorithm>
#include <span>

namespace parley::core {

namespace {

/// A second element is seldom the last one, and growing by doubling would copy four times.
template <class T>
void expect_burst(std::vector<T>& xs) {
  if (xs.size() == 1)
    xs.reserve(limits::usual_burst);
}

} // namespace

room_log::room_log(room_state& room, webhook_places& places, writer_id writer, uint64_t epoch)
    : room_(room), places_(places), writer_(writer), epoch_(epoch) {
  // nop
}

// -- what is put into an append -----------------------------------------------------------

pending_append& room_log::building() {
  if (!building_) {
    building_ = std::make_unique<pending_append>();
    building_->number = ++appends_;
  }
  return *building_;
}

stored_message& room_log::store(const origin& from, uint64_t counter,
                                decltype(wire::message::body) body, time_us at, shown_in where) {
  PARLEY_ASSERT(room_.conversation);
  auto& pending = building();
  auto is_message = std::holds_alternative<wire::content>(body);
  if (is_message && where <= shown_in::late)
    ++room_.ordinal;
  else
    keep_sort_time(at != 0 ? at : room_.now.wall);
  room_.aside = where == shown_in::nowhere ? room_.aside + 1 : 0;
  room_.last_time = std::max(room_.last_time, at != 0 ? at : room_.now.wall);
  if (room_.conversation->first_time == nothing_left) {
    room_.conversation->first_time = room_.last_time;
    put_conversation();
  }
  if (room_.conversation->deleted && is_message) {
    room_.conversation->deleted = false;
    put_conversation();
  }
  if (has_labels(*room_.conversation) && where != shown_in::nowhere)
    plan_reorder();
  room_.members.note_change(pending.what);
  auto seq = ++room_.head;
  if (seq == 1 && room_.rules.backfill_level() != record::search_level::none) {
    room_.conversation->indexed = room_.rules.backfill_level();
    put_conversation();
  }
  wire::server_frame record{0, wire::message{room_.id, seq, room_.ordinal, room_.last_time,
                                             from.user, from.name, from.sender(), counter,
                                             std::move(body), room_.aside,
                                             where == shown_in::thread, where == shown_in::late}};
  if (!room_.is_direct() && room_.rules.format >= record::format_with_jobs)
    index(std::get<wire::message>(record.body));
  auto bytes = wire::encode(record);
  pending.bytes_to_come += bytes.size_bytes();
  if (!room_.tenant.empty())
    meter(seq, bytes.size_bytes(), is_message && at == 0);
  expect_burst(pending.messages);
  return pending.messages.emplace_back(
    stored_message{seq, room_.ordinal, room_.last_time, from.user, from.sender(), counter,
                   std::move(bytes), where == shown_in::timeline});
}

/// Before a record that is no message of the timeline. `first` is its time if it is the first one.
void room_log::keep_sort_time(time_us first) {
  auto& row = *room_.conversation;
  if ((row.sort_time != 0 && row.sort_ordinal == room_.ordinal)
      || room_.rules.format < record::format_with_channels)
    return;
  row.sort_time = room_.last_time != 0 ? room_.last_time : first;
  row.sort_ordinal = room_.ordinal;
  building().changes_conversation = true;
}

void room_log::index(const wire::message& x) {
  if (room_.conversation->involved_from == 0) {
    room_.conversation->involved_from = x.seq;
    put_conversation();
  }
  involvement::put_named(x, rows());
  auto entry = involvement::entry_of_sender(x);
  if (entry == involvement::block_of(x.seq)) {
    if (std::exchange(block_, entry) != entry)
      writers_.clear();
    auto at = std::ranges::lower_bound(writers_, x.sender);
    if (at != writers_.end() && *at == x.sender)
      return;
    writers_.insert(at, x.sender);
  }
  involvement::put(room_.id, x.sender, entry, rows());
}

uint32_t room_log::meter_beside(uint32_t counted, size_t size) {
  if (room_.tenant.empty() || room_.rules.format < record::format_with_jobs || counted == size)
    return counted;
  building().metered_bytes += static_cast<int64_t>(size) - counted;
  return static_cast<uint32_t>(size);
}

/// The conversation that holds broadcasts has only their templates.
void room_log::meter(seq_t seq, size_t bytes, bool is_message) {
  if (room_.rules.format < record::format_with_lifecycle)
    return;
  if (room_.conversation->metered_from == 0) {
    room_.conversation->metered_from = seq;
    put_conversation();
  }
  building_->metered_messages += is_message && !room_.is_vacant();
  building_->metered_bytes += static_cast<int64_t>(bytes);
}

/// Retention subtracts a record that is out of view, with the size that it then has.
void room_log::note_size(seq_t seq, size_t before, size_t after) {
  if (auto from = room_.conversation->metered_from;
      from != 0 && seq >= from && (after == 0 || seq >= room_.first()))
    building().metered_bytes += static_cast<int64_t>(after) - static_cast<int64_t>(before);
}

void room_log::put_usage(pending_append& x) {
  if (auto period = usage_rows::period_of(room_.now.trusted());
      !usage_ || usage_->period != period) {
    auto at = usage_rows::open({tenant_tag(room_.tenant), keys::usage_part::messages, period,
                                same_bits<user_id>(room_.id), next_version(0)},
                               x.what);
    usage_ = std::make_unique<usage_row>(usage_row{period, at});
  }
  usage_->sum.messages += x.metered_messages;
  usage_->sum.message_bytes += x.metered_bytes;
  x.what.put(usage_->at, record::encode(usage_->sum));
}

void room_log::store_aside(const origin& from, wire::event what) {
  what.kind = wire::event_kind::data_changed;
  note_revision(what.target);
  store(from, 0, std::move(what), room_.last_time, shown_in::nowhere);
}

/// A room that was quiet moves at once, and a busy one after the lag.
void room_log::plan_reorder() {
  constexpr std::chrono::microseconds lag = limits::room_order_lag;
  auto& row = *room_.conversation;
  if (row.reorders || row.active == room_.last_time
      || room_.rules.format < record::format_with_additions)
    return;
  if (room_.last_time >= row.active + lag.count() && !room_.is_importing())
    return reorder();
  row.reorders = true;
  std::ignore = timers().add(
    {room_.now.trusted() + lag.count(), order_task, {record::task_kind::order}}, rows());
  put_conversation();
}

void room_log::reorder() {
  auto& row = *room_.conversation;
  row.active = room_.last_time != 0 ? room_.last_time : row.created;
  row.reorders = false;
  row.indexed_time = room_.rules.format >= record::format_with_channels ? room_.sort_time() : 0;
  put_conversation();
}

void room_log::tell_webhooks(event_type type, facts what, user_id about, uint64_t timer) {
  if (!room_.settings)
    return;
  auto time = static_cast<time_us>(next_version(0));
  auto source = source_of_reports(room_.id);
  if (room_.rules.format < record::format_with_timelines)
    timer = 0;
  auto bytes = encode(stored_event{type, time, std::move(what), 0, 0, timer});
  auto tags = room_.conversation ? room_.conversation->tags : std::vector<std::string>{};
  for (auto& hook : room_.settings->webhooks)
    if (hook.wants(type) && hook.covers(room_.id) && hook.covers_tenant(room_.tenant)
        && hook.covers_tags(tags) && (about ? hook.covers(about) : hook.user_ids.empty())) {
      rows().put(keys::person_event(source, hook.id, time), bytes);
      building().reports.push_back(
        {same_bits<event_source>(source), {.webhook = hook.id, .since = time}});
    }
}

void room_log::tell_webhooks(event_type type, std::string_view user, facts what, uint64_t timer) {
  what.insert(what.begin(), {fact{"user", user}, fact{"conversation", in_hex(room_.id)}});
  if (!room_.tenant.empty())
    what.emplace_back("tenant", room_.tenant);
  tell_webhooks(type, std::move(what), user_of(user), timer);
}

void room_log::audit(record::audit what) {
  if (room_.rules.format < record::format_with_audit)
    return;
  what.time = static_cast<time_us>(next_version(0));
  what.tenant = room_.tenant;
  audit_rows::put(same_bits<user_id>(room_.id), what, rows());
}

void room_log::audit(const waiting_request& x) {
  audit(audit_record_of(*x.from, x.what.body));
}

void room_log::audit(const command& x) {
  if (x.audit)
    audit(*x.audit);
}

frame room_log::take_answer() {
  PARLEY_ASSERT(building_ && !building_->answers.empty());
  auto& parcels = building().answers;
  auto result = std::move(parcels.back().frames.back().bytes);
  parcels.back().frames.pop_back();
  if (parcels.back().frames.empty())
    parcels.pop_back();
  return result;
}

void room_log::note_revision(seq_t target) {
  room_.members.note_change(rows());
  if (room_.rules.format < record::format_with_changes)
    return;
  auto& row = *room_.conversation;
  row.revisions += !std::exchange(building().revises, true);
  if (room_.rules.format < record::format_with_list_index)
    return;
  if (row.recent.entries.empty())
    row.recent.complete_after = row.revisions - 1;
  add_revision(row.recent, target, row.revisions);
}

void room_log::note_row_change() {
  building().changes_rows = room_.rules.format >= record::format_with_list_index;
}

/// The list of a watcher has no row for the room.
void room_log::note_row_change(user_id user) {
  auto member = room_.members.find(user);
  auto is_watcher = member != nullptr && !has_stay(*member) && !room_.is_direct();
  if (room_.rules.format >= record::format_with_list_index && !is_watcher)
    building().shows.push_back({room_.id, {user}, row_changed{room_.id}});
}

void room_log::put_again(const key& at, frame value) {
  auto& what = rows();
  if (auto before = std::ranges::find(what.rows, at, &row::key); before != what.rows.end()) {
    what.bytes -= before->value.size_bytes();
    what.rows.erase(before);
  }
  what.put(at, std::move(value));
}

void room_log::put_conversation() {
  if (room_.conversation && room_.head == 0 && room_.rules.format >= record::format_with_additions)
    room_.conversation->files_from = 1;
  auto row = room_.conversation.value_or(record::conversation{});
  row.pair = room_.relation.state();
  row.due = room_.due;
  row.tenant = room_.tenant;
  if (row.access == wire::room_access::open && room_.rules.format >= record::format_with_channels)
    row.members = static_cast<uint32_t>(room_.members.size());
  if (!std::exchange(room_.row_written, true) && !room_.tenant.empty())
    enter_tenant();
  room_.listed.follow(room_.id, row, room_.rules.format, rows());
  room_.ordered.follow(room_.id, row, rows());
  room_.cataloged.update(same_bits<user_id>(room_.id), catalog::entries{row}, room_.rules.format,
                         rows());
  rows().put(keys::conversation(room_.id), record::encode(row));
}

key room_log::tenant_entry() const {
  auto is_room = room_.conversation && !room_.is_direct();
  return keys::tenant_entry(tenant_owner(room_.tenant),
                            is_room ? keys::entry_kind::room : keys::entry_kind::chat, room_.id);
}

/// A tenant begins with the first thing that is made in it.
void room_log::enter_tenant() {
  rows().put(tenant_entry(), record::encode(record::counter{1}));
  if (room_.tenant_policy.state())
    return;
  record::outbox news{room_.id, next_version(), {}, {}};
  news.order = {record::job_order::verb::announce, room_.tenant};
  news.ordered = {tenant_owner(room_.tenant)};
  put_outbox({std::move(news), {}, 0});
}

void room_log::put_task(const timer_rows::task& x) {
  if (timers().add(x, rows()))
    put_conversation();
}

void room_log::put_note_task(time_us at) {
  auto is_only_task = room_.timer() == 0;
  std::ignore = timers().add({at, 0, {record::task_kind::note}}, rows());
  has_only_note_ = is_only_task;
  put_conversation();
}

time_us room_log::put_expiry(user_id user) {
  std::chrono::microseconds life = std::chrono::seconds{room_.conversation->disappearing_for(user)};
  if (life.count() == 0)
    return 0;
  auto at = room_.now.trusted() + life.count();
  put_task({at, room_.head + 1, {record::task_kind::expiry}});
  return at;
}

void room_log::put_outbox(outbox_added news) {
  PARLEY_ASSERT(news.row.conversation == room_.id && news.row.version != 0);
  if (!news.row.members.empty() && room_.conversation) {
    news.row.tags = room_.conversation->tags;
    news.row.picture = room_.conversation->picture;
    news.row.sealed = room_.is_sealed();
  }
  rows().put(keys::outbox(room_.id, news.row.version), record::encode(news.row));
  building().outbox.push_back(std::move(news));
}

uint64_t room_log::next_version(uint64_t kind) {
  version_ = std::max(version_ + 1, static_cast<uint64_t>(room_.now.wall));
  return version_ | kind;
}

void room_log::skip_version(uint64_t x) noexcept {
  if ((x & (keys::outbox_of_time | keys::outbox_of_absence)) != 0)
    version_ = std::max(version_, x % keys::outbox_of_time);
}

void room_log::expect(time_us end) {
  if (end == 0 || (room_.due != 0 && room_.due <= end))
    return;
  room_.due = end;
  put_conversation();
}

void room_log::answer(const waiting_request& x, wire::server_body body) {
  if (x.confirms.version != 0) { // A broadcast. What may succeed later comes again.
    auto refused = std::get_if<wire::error>(&body);
    if (!room_.failed() && (refused == nullptr || !refused->retryable))
      building().confirmed.push_back(x.confirms);
    return;
  }
  auto bytes = wire::encode(wire::server_frame{x.what.number, std::move(body)});
  if (room_.failed())
    return room_.out->answer(x.from->session, x.what.number, std::move(bytes));
  auto& parcels = building().answers;
  if (parcels.empty() || parcels.back().to != x.from->session)
    parcels.push_back({x.from->session, {}, {}, ec::none});
  expect_burst(parcels.back().frames);
  parcels.back().frames.push_back({x.what.number, std::move(bytes)});
}

void room_log::refuse(const waiting_request& x, ec code, std::string_view text) {
  room_.out->count(code, x.from->tenant, room_.now);
  auto words = code == ec::refused ? x.from->refusal : std::string{};
  if (!text.empty())
    words = std::string{text} + ": " + std::string{text_of(code)};
  answer(x, wire::make_error(code, words));
  if (code == ec::unknown_user && building_ && !building_->answers.empty())
    ++building_->answers.back().misses;
}

void room_log::refuse(const waiting_request& x, const complaint& why) {
  if (why.text.empty())
    return refuse(x, why.code);
  room_.out->count(why.code, x.from->tenant, room_.now);
  answer(x, wire::make_error(why.code, why.text));
}

void room_log::postpone(const waiting_request& x, time_us wait, std::string_view why) {
  room_.out->count(ec::too_fast, x.from->tenant, room_.now);
  auto ms = static_cast<uint32_t>(std::min<time_us>(wait / 1000 + 1, UINT32_MAX));
  answer(x, wire::error{ec::too_fast, why, true, ms});
}

// -- appends --------------------------------------------------------------------------------

void room_log::flush() {
  if (!building_)
    return;
  if (building_->revises || building_->changes_conversation)
    put_conversation();
  if (room_.members.has_changes())
    building_->changed_members = room_.members.take_changes();
  auto is_metered = (building_->metered_messages | building_->metered_bytes) != 0;
  if (!building_->messages.empty()) // With the row of their results.
    building_->what.rows.reserve(building_->what.rows.size() + 2 + size_t{is_metered});
  if (is_metered)
    put_usage(*building_);
  put_messages(*building_);
  put_results(*building_);
  places_.cover(*building_);
  building_->what.frees = building_->what.frees || uses_reserve_;
  room_.out->appends.push_back({shard_of(room_.id), epoch_, writer_, building_->number,
                                std::move(building_->what), building_->droppable});
  room_.out->appends.back().may_wait = building_->may_wait;
  in_flight_.push_back(std::move(building_));
}

void room_log::flush_if_complete() {
  if (building_ && (building_->full() || !building_->removed.empty()))
    flush();
}

void room_log::append_apart(const std::function<void()>& put) {
  flush();
  put();
  building().droppable = true;
  flush();
}

void room_log::append_lazily(effect&& what) {
  flush();
  lazy_ = ++appends_;
  room_.out->appends.push_back({.group = shard_of(room_.id),
                                .epoch = epoch_,
                                .writer = writer_,
                                .number = lazy_,
                                .what = std::move(what),
                                .droppable = true,
                                .lazy = true});
}

void room_log::put_messages(pending_append& x) const {
  if (x.messages.size() == 1)
    return x.what.put(keys::message(room_.id, x.messages[0].seq), x.messages[0].bytes);
  std::vector<frame> row;
  row.reserve(x.messages.size());
  size_t bytes = 0;
  for (auto& message : x.messages) {
    row.push_back(message.bytes);
    bytes += message.bytes.size_bytes();
    auto next = &message + 1;
    auto last = next == x.messages.data() + x.messages.size();
    if (!last && bytes + next->bytes.size_bytes() <= limits::message_row_bytes)
      continue;
    x.what.put(keys::message(room_.id, message.seq + 1 - row.size()), join_messages(row));
    row.clear();
    bytes = 0;
  }
}

void room_log::put_results(pending_append& x) const {
  for (auto& [who, results] : std::exchange(x.results, {}))
    for (std::span<const record::client_id> rest{results}; !rest.empty();) {
      // Rows end at the same places in each lap of the ring, so that few are left behind.
      auto most =
        limits::client_ids_per_row - (rest.front().index - 1) % limits::client_ids_per_row;
      auto row = rest.first(std::min(rest.size(), most));
      x.what.put(keys::client_id(room_.id, who.first, who.second, row.front().index),
                 record::encode(row));
      rest = rest.subspan(row.size());
    }
}

void room_log::fail(ec code) {
  for (auto& pending : in_flight_)
    refuse_all_of(*pending, code);
  if (building_)
    refuse_all_of(*building_, code);
  in_flight_.clear();
  building_.reset();
}

void room_log::refuse_all_of(const pending_append& x, ec code) {
  auto refuse = [this, code](session_id to, uint64_t request) {
    room_.out->answer(to, request, wire::encode_answer(request, wire::make_error(code)));
  };
  for (auto& parcel : x.answers)
    for (auto& frame : parcel.frames)
      refuse(parcel.to, frame.request);
  for (auto& news : x.outbox)
    if (news.request != 0)
      refuse(news.to, news.request);
  for (auto& command : x.outcomes)
    room_.out->outcomes.push_back({command.ticket, code});
}

} // namespace parley::core
