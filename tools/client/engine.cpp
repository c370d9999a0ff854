#include "tools/client/engine.hpp"

#include "schema/client/mentions.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "tools/client/paged.hpp"
#include "tools/client/sends.hpp"

#include <asio/post.hpp>

#include <algorithm>
#include <utility>

// Sending, and looking after time.

namespace parley::client {

namespace {

/// What a send adds to its body, at most: segment table, pointers, ids.
constexpr size_t send_overhead = 192;

/// No retry is sooner than this, whatever the server advises.
constexpr auto shortest_retry = std::chrono::milliseconds{20};

/// Gathered acknowledgements wait this long, or for so many messages.
constexpr auto ack_pause = std::chrono::milliseconds{100};
constexpr size_t ack_messages = 32;

} // namespace

engine::engine(asio::io_context& context, options how, events& app)
    : context_(context), options_(std::move(how)), app_(app), timer_(context),
      token_(options_.token), ping_after_(limits::ping_after),
      keys_(normalize_name(options_.name).value_or(""), *this),
      random_(static_cast<std::minstd_rand::result_type>(random_number())) {
  if (auto name = normalize_name(options_.name)) {
    options_.name = *std::move(name);
    user_ = user_of(options_.name);
  }
  next_node_ = random_();
}

engine::~engine() {
  if (link_)
    link_->close();
}

// -- sending --------------------------------------------------------------------

sending engine::send(conversation_id to, wire::content what) {
  return enqueue(conversation_of(to), std::move(what));
}

sending engine::send_to(std::string_view user, wire::content what) {
  auto chat = chat_with(user);
  if (!chat)
    return {ec::bad_name, {}, 0};
  auto& c = conversation_of(*chat);
  if (c.in.held() == 0)
    c.peer = c.with;
  return enqueue(c, std::move(what));
}

std::optional<conversation_id> engine::chat_with(std::string_view user) {
  auto peer = normalize_name(user);
  if (!peer)
    return std::nullopt;
  auto& c = conversation_of(direct_conversation(user_, user_of(*peer)));
  c.with = *std::move(peer);
  return c.id;
}

bool engine::fits(const wire::content& x) const noexcept {
  return x.body.size() <= text_bytes_ && x.kind.size() <= limits::kind_bytes;
}

sending engine::revise(conversation_id in, wire::revision what) {
  if (!fits(what.content))
    return {ec::too_large, in, 0};
  auto& c = conversation_of(in);
  what.content = wire::with_mentioned(what.content);
  return enqueue(c, special_send(in, std::move(what)));
}

sending engine::enqueue(conversation& c, wire::content what) {
  if (!fits(what))
    return {ec::too_large, c.id, 0};
  if (what.extra) {
    what = wire::with_mentioned(what);
    return enqueue(c, special_send(c.id, std::move(what)));
  }
  auto bytes = what.body.size() + what.kind.size();
  if (!has_place(bytes))
    return {ec::no_credit, c.id, 0};
  auto counter = c.out.push(std::string{what.kind}, std::string{what.body}, wall_time());
  return queued(c, bytes, counter);
}

sending engine::enqueue(conversation& c, frame special) {
  auto bytes = special.size_bytes();
  if (bytes + c.peer.size() + send_overhead > frame_bytes_)
    return {ec::too_large, c.id, 0}; // A node ends the connection for it, each time it comes.
  if (!has_place(bytes))
    return {ec::no_credit, c.id, 0};
  return queued(c, bytes, c.out.push(std::move(special), wall_time()));
}

bool engine::has_place(size_t bytes) const noexcept {
  return unacknowledged_ < options_.max_messages
         && unacknowledged_bytes_ + bytes <= options_.max_bytes;
}

sending engine::queued(conversation& c, size_t bytes, uint64_t counter) {
  ++unacknowledged_;
  unacknowledged_bytes_ += bytes;
  make_ready(c);
  return {ec::none, c.id, counter};
}

void engine::send_answered(conversation& c, uint64_t counter, const wire::server_body& body) {
  auto now = std::chrono::steady_clock::now();
  if (auto sent = std::get_if<wire::sent>(&body)) {
    c.peer.clear();
    if (sent->seq != 0)
      c.in.sent(sent->seq, now);
    if (auto gone = c.out.acknowledged(counter); uncount(c, gone))
      app_.on_sent({c.id, counter, sent->seq, sent->time, sent->expires, sent->rewritten,
                    duration_cast<std::chrono::microseconds>(now - gone->attempted_at)});
    deliver_waiting(c);
  } else {
    auto unknown = wire::make_error(ec::internal, "the answer is of another kind");
    auto error = std::get_if<wire::error>(&body);
    auto& why = error == nullptr ? unknown : *error;
    if (why.code == ec::sealed_only)
      keys_.saw_sealed({c.id});
    if (why.code == ec::stale_keys) {
      c.out.unseal_from(counter);
      c.prepared = false;
    }
    if (is_waited_out(why)) {
      auto pause = std::max<std::chrono::milliseconds>(
        std::chrono::milliseconds{why.retry_after_ms}, shortest_retry);
      c.out.postponed(counter, now + pause);
      wake_at(now + pause);
      app_.on_error(why);
    } else {
      refuse_send(c, counter, why);
    }
  }
  make_ready(c);
}

void engine::refuse_send(conversation& c, uint64_t counter, const wire::error& why) {
  if (uncount(c, c.out.refused(counter)))
    app_.on_send_refused(c.id, counter, why);
}

/// Whether a message has left the queue.
bool engine::uncount(conversation& c, const std::optional<send_queue::message>& gone) {
  if (!gone)
    return false;
  --unacknowledged_;
  unacknowledged_bytes_ -= gone->bytes();
  c.prepared = c.prepared && c.out.size() != 0;
  forget_vain_probe(c);
  return true;
}

void engine::ask(const wire::client_body& what, answer_handler done, bool internal) {
  if (requests_.size() >= options_.max_requests)
    return done(wire::make_error(ec::no_credit));
  auto number = ++last_request_;
  auto bytes = wire::encode(wire::client_frame{number, what});
  pending how;
  how.bytes = is_paged(what.index()) ? limits::page_bytes : bytes.size_bytes();
  how.done = std::move(done);
  how.internal = internal;
  requests_.push_back({number, std::move(bytes), std::move(how)});
  turn_soon();
}

void engine::make_ready(conversation& c) {
  if (c.ready || c.out.size() == c.out.in_flight() || !online())
    return;
  c.ready = true;
  ready_.push_back(&c);
  turn_soon();
}

void engine::turn_soon() {
  if (turn_scheduled_ || !online())
    return;
  turn_scheduled_ = true;
  asio::post(context_, [this, alive = std::weak_ptr<bool>{alive_}] {
    if (!alive.expired())
      turn();
  });
}

void engine::turn() {
  turn_scheduled_ = false;
  if (!online())
    return;
  send_acks();
  send_requests();
  send_messages(std::chrono::steady_clock::now());
  link_->flush();
}

void engine::send_requests() {
  while (!requests_.empty() && has_credit(requests_.front().how.bytes)) {
    auto next = std::move(requests_.front());
    requests_.pop_front();
    write(next.number, next.bytes, std::move(next.how));
  }
}

void engine::send_messages(steady_time now) {
  while (!ready_.empty()) {
    auto& c = *ready_.front();
    auto next = c.out.peek(now);
    if (next == nullptr || !may_leave(c, *next)) {
      c.ready = false;
      ready_.pop_front();
      continue;
    }
    auto bytes = std::max(next->bytes(), next->sealed.size_bytes()) + c.peer.size() + send_overhead;
    if (!has_credit(bytes))
      return;
    auto out = c.out.take(now);
    sent_at_ = now;
    auto number = ++last_request_;
    auto is_app = options_.as_app && has_feature(wire::feature_exact_list);
    write(number, request_of(number, c.id, c.peer, *out, is_app ? c.in.held() + 1 : 0),
          {&c, out->counter, bytes, {}, false});
    ready_.pop_front(); // Conversations take turns.
    ready_.push_back(&c);
  }
}

void engine::send_acks() {
  for (auto c : std::exchange(ack_due_, {})) {
    c->ack_due = false;
    auto seq = c->unopened.empty() ? c->in.take_ack() : std::nullopt;
    if (!seq)
      continue;
    std::erase_if(gathered_acks_, [c](const wire::cursor& x) { return x.conversation == c->id; });
    gathered_acks_.push_back({c->id, *seq});
  }
  if (gathered_acks_.empty())
    return;
  if (options_.gather_acks) {
    auto now = std::chrono::steady_clock::now();
    auto goes_alone = requests_.empty() && ready_.empty();
    if (goes_alone && now < acks_wait_until_ && gathered_messages_ < ack_messages)
      return wake_at(acks_wait_until_);
    acks_wait_until_ = now + ack_pause;
  }
  write_acks();
}

void engine::write_acks() {
  gathered_messages_ = 0;
  link_->write(wire::encode(wire::client_frame{0, wire::ack{std::exchange(gathered_acks_, {})}}));
}

bool engine::has_credit(size_t bytes) const noexcept {
  if (pending_.empty())
    return true;
  return pending_.size() < credit_sends_ && pending_bytes_ + bytes <= credit_bytes_;
}

void engine::write(uint64_t number, const frame& bytes, pending how) {
  pending_bytes_ += how.bytes;
  pending_.emplace(number, std::move(how));
  link_->write(bytes);
}

bool engine::has_feature(std::string_view name) const {
  return std::find(features_.begin(), features_.end(), name) != features_.end();
}

// -- time -----------------------------------------------------------------------

time_us engine::wall_time() {
  auto now = std::chrono::system_clock::now().time_since_epoch();
  return std::chrono::duration_cast<std::chrono::microseconds>(now).count();
}

/// Before the first login there is only this machine's clock.
time_us engine::node_time() {
  auto steady = std::chrono::steady_clock::now().time_since_epoch();
  return node_clock_.count() == 0
           ? wall_time()
           : std::chrono::duration_cast<std::chrono::microseconds>(steady + node_clock_).count();
}

void engine::wake_at(steady_time at) {
  if (at >= wakes_at_)
    return;
  wakes_at_ = at;
  timer_.expires_at(at);
  timer_.async_wait([this, alive = std::weak_ptr<bool>{alive_}](const asio::error_code& error) {
    if (!error && !alive.expired())
      woken();
  });
}

void engine::woken() {
  auto now = std::chrono::steady_clock::now();
  wakes_at_ = steady_time::max();
  switch (phase_) {
    case phase::stopped:
      return;
    case phase::pausing:
      return now < phase_since_ ? wake_at(phase_since_) : connect();
    case phase::connecting:
    case phase::greeting:
      if (now >= phase_since_ + patience())
        return lose("the server does not answer");
      return wake_at(phase_since_ + patience());
    case phase::online:
      break;
  }
  if (now >= received_at_ + limits::dead_after)
    return lose("the server is silent");
  if (now >= received_at_ + ping_after_ && pinged_at_ <= received_at_) {
    pinged_at_ = now;
    ask(wire::ping{}, [](const wire::server_body&) {}, true);
  }
  wake_at(pinged_at_ > received_at_ ? received_at_ + limits::dead_after
                                    : received_at_ + ping_after_);
  for (auto& [id, c] : conversations_)
    look_after(*c, now);
  if (!gathered_acks_.empty())
    turn_soon();
  keep_keys_up();
}

void engine::look_after(conversation& c, steady_time now) {
  if (c.out.doubts_since() && !c.searching) {
    if (c.in_doubt_until > now)
      wake_at(c.in_doubt_until);
    else
      find_sent(c, 1);
  }
  if (auto at = c.out.wakes_at()) {
    if (*at > now)
      wake_at(*at);
    else
      make_ready(c);
  }
  if (c.in.wakes_at() && !c.reading)
    read_missing(c, now);
}

// -- conversations ----------------------------------------------------------------

engine::conversation& engine::conversation_of(conversation_id id) {
  auto& found = conversations_[id];
  if (!found) {
    found = std::make_unique<conversation>();
    found->id = id;
  }
  return *found;
}

seq_t engine::held(conversation_id id) const {
  auto found = conversations_.find(id);
  return found == conversations_.end() ? 0 : found->second->in.held();
}

} // namespace parley::client
