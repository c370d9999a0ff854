#include "actors/core/room/jobs/conversation_deletion.hpp"

#include "actors/core/jobs/orders.hpp"
#include "actors/core/room/jobs/deletion_steps.hpp"
#include "schema/codec.hpp"

namespace parley::core {

namespace {

/// Returns the name of the request's result, or 0 if none is stored: only a direct chat can get
/// later messages. It differs from that of another kind of request with the same key.
uint64_t result_name(const room_state& room, const waiting_request& x) {
  // DO NOT CHANGE: names are stored.
  constexpr uint64_t of_deletions = 0x9e37'79b9'7f4a'7c15;
  constexpr uint64_t of_erasures = 0xc2b2'ae3d'27d4'eb4f;
  auto name = [](const wire::delete_conversation* body, uint64_t kind) {
    return body != nullptr && body->counter != 0 ? body->counter ^ kind : 0;
  };
  if (!room.is_direct() || !x.from->quiet)
    return 0;
  return name(std::get_if<wire::delete_conversation>(&x.what.body), of_deletions)
         | name(std::get_if<wire::erase_conversation>(&x.what.body), of_erasures);
}

} // namespace

conversation_deletion::conversation_deletion(room_state& room, room_log& log, room_jobs& jobs,
                                             case_book& cases, retention_line& kept,
                                             exactly_once& results)
    : room_(room), log_(log), jobs_(jobs), cases_(cases), kept_(kept), results_(results),
      purge_(jobs.runner, record::job_order::verb::conversation_purged,
             {[this] { return receipt(); },
              [this](const record::erasure& x, effect&) { put_receipt(x); }}) {}

// -- requests -------------------------------------------------------------------------------

bool conversation_deletion::ready(const waiting_request& x, const wire::delete_conversation&) {
  auto name = result_name(room_, x);
  return name == 0 || results_.know(*x.from, name);
}

bool conversation_deletion::is_repeat(const waiting_request& x) const {
  auto name = result_name(room_, x);
  return name != 0 && results_.has_digest(x.from->user, name, 0);
}

void conversation_deletion::remember(const waiting_request& x) {
  if (auto name = result_name(room_, x); name != 0)
    results_.remember_done(*x.from, name);
}

/// The deletion's record must be alone in its row, because that row stays.
void conversation_deletion::decide(const waiting_request& x, const wire::delete_conversation&) {
  if (room_.is_vacant() && !is_deleted())
    return log_.refuse(x, ec::unknown_conversation);
  if (is_repeat(x))
    return log_.answer(x, wire::change{room_.id});
  log_.flush();
  remember(x);
  if (room_.is_vacant())
    return log_.answer(x, wire::change{room_.id});
  log_.audit(x);
  begin(x.from->session, x.what.number);
}

void conversation_deletion::decide(const waiting_request& x, const wire::erase_conversation&) {
  if (room_.is_vacant() && !is_deleted())
    return log_.refuse(x, ec::unknown_conversation);
  if (!is_repeat(x)) {
    log_.flush();
    remember(x);
    log_.audit(x);
    erase_for();
  }
  log_.answer(x, shown_receipt());
}

void conversation_deletion::decide(const waiting_request& x,
                                   const wire::get_conversation_deletion&) {
  if (is_deleted() || (room_.conversation && room_.conversation->receipt))
    log_.answer(x, shown_receipt());
  else if (room_.is_vacant())
    log_.refuse(x, ec::unknown_conversation);
  else
    log_.refuse(x, {ec::not_found, "nobody has asked to delete this conversation"});
}

bool conversation_deletion::joins(const waiting_request& x) const {
  return mode_ == mode::by_itself && x.from->tenant == room_.tenant
         && (result_name(room_, x) != 0
             || std::holds_alternative<wire::erase_conversation>(x.what.body));
}

/// An answer that needs no append must not keep the job from its next step.
void conversation_deletion::answer(const waiting_request& x) {
  auto& body = x.what.body;
  auto is_stored = joins(x);
  if (is_stored) {
    log_.use_reserve(true);
    remember(x);
    if (std::holds_alternative<wire::erase_conversation>(body)) {
      log_.audit(x);
      request_purge();
    }
  }
  auto is_own = mode_ == mode::by_itself && x.from->tenant == room_.tenant;
  wire::server_body result = wire::make_error(refusal());
  if (is_own && std::holds_alternative<wire::delete_conversation>(body))
    result = wire::change{room_.id, 0, true};
  else if (is_own && wire::is_any<wire::erase_conversation, wire::get_conversation_deletion>(body))
    result = shown_receipt();
  if (is_stored || room_.committed_head != room_.head)
    log_.answer(x, std::move(result));
  else if (x.from->session)
    room_.out->answer(x.from->session, x.what.number,
                      wire::encode_answer(x.what.number, std::move(result)));
  log_.use_reserve(false);
}

// -- the job --------------------------------------------------------------------------------

void conversation_deletion::begin(session_id to, uint64_t request) {
  auto& last = log_.store(on_behalf_of(service_name), 0,
                          wire::event{wire::event_kind::data_changed, {}}, 0, shown_in::nowhere);
  log_.note_size(last.seq, last.bytes.size_bytes(), 0); // The tenant's usage leaves it out.
  auto reminder = order_for(as_confirmer(room_.id), record::job_order::verb::delete_conversation);
  reminder.conversation = room_.id;
  reminder.version = log_.next_version();
  auto& row = *room_.conversation;
  row.deletion = reminder.version;
  row.first = room_.head; // Else webhooks would report this record as lost.
  row.first_time = room_.last_time;
  row.gone = room_.ordinal;
  row.import_until = 0;
  if (room_.rules.format >= record::format_with_jobs) {
    if (needs_purge(receipt())) // It must also cover this deletion.
      purge_.request(room_.now.wall, log_.rows());
    auto next = is_pending(receipt()) ? receipt() : record::erasure{.step = receipt().step};
    next.deletion = room_.now.wall;
    put_receipt(next);
  }
  log_.note_row_change();
  log_.put_conversation();
  log_.put_outbox({std::move(reminder), to, request});
  log_.rows().frees = true;
  resume();
}

void conversation_deletion::erase_for(const outbox_confirmed& order) {
  if (!room_.is_vacant())
    begin();
  request_purge();
  if (has_begun())
    jobs_.runner.join(record::job_kind::delete_conversation, room_.conversation->deletion, order);
}

void conversation_deletion::begin_with_tenant(const outbox_confirmed& order) {
  mode_ = mode::with_tenant;
  jobs_.runner.cancel_all();
  jobs_.start(delete_with_tenant(room_, log_, cases_), order);
}

void conversation_deletion::resume() {
  if (auto version = room_.conversation->deletion; version != 0) {
    mode_ = mode::by_itself;
    jobs_.runner.cancel_all();
    jobs_.start(delete_by_itself(room_, log_, kept_), {room_.id, version, as_confirmer(room_.id)});
  } else if (is_pending(receipt())) {
    jobs_.start(purge_.make_job({}));
  }
}

/// The reminder of a deletion that is over must not keep the outbox from becoming empty. Other
/// orders that come during a deletion are repeated to the next life.
void conversation_deletion::take(const job_news& x) {
  using enum record::job_order::verb;
  auto what = x.what.what;
  if (what == delete_conversation) {
    if (!jobs_.runner.join(record::job_kind::delete_conversation, x.confirms.version)
        && (!has_begun() || jobs_.runner.size() != 0))
      log_.building().confirmed.push_back(x.confirms);
  } else if (what == end_conversation) {
    jobs_.runner.join(record::job_kind::delete_conversation, 0, x.confirms);
  } else if (!has_begun()) {
    if (what == conversation_purged)
      purge_.take(x.what);
    jobs_.start(purge_.make_job({}), what == erase_conversation ? x.confirms : outbox_confirmed{});
  }
}

void conversation_deletion::go_on() {
  if (mode_ == mode::by_itself && jobs_.runner.size() != 0)
    kept_.go_on();
  while (jobs_.runner.is_due() && jobs_.runner.step()) {}
}

// -- the receipt ----------------------------------------------------------------------------

record::erasure conversation_deletion::receipt() const {
  return room_.conversation && room_.conversation->receipt ? *room_.conversation->receipt
                                                           : record::erasure{};
}

void conversation_deletion::put_receipt(const record::erasure& x) {
  room_.conversation->receipt = std::make_shared<const record::erasure>(x);
  log_.put_conversation();
}

/// Release 0.5.0 has left no receipt.
bool conversation_deletion::is_deleted() const noexcept {
  auto& row = room_.conversation;
  return row && (row->deleted || (row->dissolved && room_.is_vacant()));
}

void conversation_deletion::request_purge() {
  if (is_pending(receipt()))
    return;
  purge_.request(room_.now.wall, log_.rows());
  log_.mark_for_purge();
  auto reminder = order_for(as_confirmer(room_.id), record::job_order::verb::erase_conversation);
  reminder.conversation = room_.id;
  reminder.version = log_.next_version();
  log_.put_outbox({std::move(reminder), {}, 0});
}

wire::deletion conversation_deletion::shown_receipt() const {
  using enum record::job_kind;
  auto shown = receipt();
  if (shown.deletion == 0) // Release 0.5.0 has stored only the deletion's record.
    shown.deletion = room_.last_time;
  return shown_deletion(shown, has_begun(),
                        jobs_.runner.waits_for(has_begun() ? delete_conversation : erase));
}

} // namespace parley::core
