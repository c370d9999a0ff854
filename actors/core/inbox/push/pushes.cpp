#include "actors/core/inbox/push/pushes.hpp"

#include "actors/core/inbox/push/alert_reviews.hpp"
#include "actors/core/inbox/push/alert_sender.hpp"
#include "actors/core/inbox/push/push_content.hpp"
#include "actors/core/inbox/push/push_step.hpp"
#include "schema/limits/push.hpp"

#include <algorithm>

namespace parley::core {

struct pushes::parts {
  explicit parts(pushes& of)
      : book(of.state_, of.io_,
             [this](device_id to, push_kind kind) { return tokens.allowed_from(to, kind); }),
        tokens(of.state_, of.io_, of.devices_, book),
        reviews(of.state_, of.io_, of.store_, of.people_, of.cursors_, book, tokens),
        sender(of.state_, of.io_, of.store_, book, tokens) {
    // nop
  }

  alert_book book;
  push_tokens tokens;
  alert_reviews reviews;
  alert_sender sender;
};

pushes::pushes(inbox_state& state, inbox_io& io, presence& people, known_devices& devices,
               cursor_writer& cursors, list_store& store)
    : state_(state), io_(io), people_(people), devices_(devices), cursors_(cursors), store_(store) {
  // nop
}

pushes::~pushes() = default;

pushes::parts& pushes::made() {
  if (!parts_)
    parts_ = std::make_unique<parts>(*this);
  return *parts_;
}

void pushes::load(std::function<void()> then) {
  if (!state_.account || !state_.account->has_push)
    return then();
  std::vector<query> queries{query::of_row(keys::push_user(state_.id))};
  alert_book::add_queries(state_, queries);
  io_.load(std::move(queries), [this, then = std::move(then)](const rows& found) {
    made().tokens.load(found.results[0]);
    made().book.load(std::span{found.results}.subspan(1), then);
  });
}

bool pushes::reads_with_list() const {
  return parts_ && parts_->book.is_partial();
}

void pushes::take_rows(const std::vector<row>& found) {
  if (reads_with_list())
    parts_->book.take(found);
}

// -- requests and events ----------------------------------------------------------------------

void pushes::decide(const waiting_request& x, const wire::set_push& body) {
  made().tokens.decide(x, body);
}

void pushes::decide(const waiting_request& x, const wire::ask_push&) {
  made().tokens.show(x);
}

void pushes::decide(const waiting_request& x, const wire::quiet_hours& body) {
  made().tokens.decide(x, body);
}

void pushes::execute(uint64_t ticket, const test_push& x) {
  state_.use();
  if (x.conversation)
    made().reviews.explain(ticket, x.conversation);
  else
    made().sender.test(ticket);
}

/// A note that is not confirmed comes again.
void pushes::on(const missed_messages& x) {
  if (state_.failed() || state_.writes_fail)
    return;
  if (!x.what.fan_out)
    state_.use();
  if (parts_ && parts_->tokens.any())
    return parts_->reviews.take(x);
  io_.commit({}, [this, x] {
    state_.out->tell_relay(shard_of(x.conversation),
                           outbox_confirmed{x.conversation, x.version, state_.id});
  });
}

void pushes::on(const push_result& x) {
  if (parts_ && !state_.failed())
    parts_->sender.take(x);
}

void pushes::drop(const token_news& x) {
  state_.use();
  made().tokens.remove(x.what);
  io_.commit({}, [this, x] {
    state_.out->tell_relay(shard_of(x.conversation),
                           outbox_confirmed{x.conversation, x.version, state_.id});
  });
}

void pushes::expect_review(conversation_id id) {
  parts_->reviews.expect(id);
}

void pushes::before_return(conversation_id id) {
  if (!parts_ || !parts_->tokens.any())
    return;
  parts_->book.at(id);
  expect_review(id);
}

void pushes::before_change_of_all() {
  if (parts_)
    parts_->reviews.expect_all();
}

wire::delivery_step pushes::explain(const conversation_excerpt& seen, const wire::message& x) {
  auto& box = state_.list.at(x.conversation).box;
  auto known = made().book.find(x.conversation);
  static const record::alerted none;
  return push_step(
    {.message = x,
     .alert = known != nullptr ? *known : none,
     .rule = alert_rules{state_, people_, box, seen, seen.is_crowded(state_.settings)}.why_not(x),
     .why_no_device = made().tokens.why_no_device(),
     .had_token = state_.account->has_push,
     .is_read = x.seq <= std::max(box.read_seq, seen.read),
     .now = state_.now.trusted()});
}

void pushes::forget_rates() {
  if (parts_)
    parts_->sender.forget_rates();
}

void pushes::release_tokens() {
  if (parts_)
    parts_->tokens.follow_devices();
}

// -- what is due ------------------------------------------------------------------------------

/// While the disk refuses writes, a notification that was sent would be sent again and again.
void pushes::start_what_is_due() {
  auto& [book, tokens, reviews, sender] = *parts_;
  if (!state_.writes_fail) {
    tokens.follow_devices();
    if (book.go_on(!reviews.idle())) {
      reviews.go_on();
      sender.go_on();
    }
  }
  auto now = state_.now.trusted();
  auto next = book.next_time();
  auto is_behind = next != 0 && next <= now;
  is_idle_ = !is_behind && reviews.idle() && sender.idle();
  look_at_ = sender.deadline();
  if (auto later = book.next_time(now); later != 0)
    look_at_ = std::min(look_at_, state_.now.look_at_timer(later));
  if (state_.writes_fail && !is_idle_)
    look_at_ = state_.now.steady + limits::push_retry_after;
}

bool pushes::needs(conversation_id id) const {
  if (!parts_)
    return false;
  auto alert = parts_->book.find(id);
  return (alert != nullptr && alert->review_at != 0) || parts_->reviews.has(id);
}

bool pushes::has_token() const {
  return parts_ && parts_->tokens.any();
}

/// A conversation rests only after its last review.
uint32_t pushes::badge() const {
  if (!has_token())
    return 0;
  uint64_t sum = parts_->book.badge();
  for (auto& [id, x] : state_.list)
    if (auto alert = parts_->book.find(id)) {
      auto unread = x.box.is_muted(state_.now.trusted()) || x.hidden() ? 0 : x.unread();
      sum -= std::min(sum, alert->share - std::min<uint64_t>(alert->share, unread));
    }
  return static_cast<uint32_t>(std::min<uint64_t>(sum, INT32_MAX));
}

time_us pushes::timer() const noexcept {
  return parts_ ? parts_->book.timer() : 0;
}

} // namespace parley::core
