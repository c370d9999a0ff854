#include "tools/client/engine.hpp"

#include "schema/identity.hpp"
#include "schema/limits/growing.hpp"

#include <algorithm>
#include <utility>

// Messages that grow: those of this client, and those that it reads.

namespace parley::client {

// -- what the program holds -------------------------------------------------------------------

growing_message::growing_message(std::weak_ptr<engine> of, conversation_id in, uint64_t counter)
    : engine_(std::move(of)), conversation_(in), counter_(counter) {
  // nop
}

growing_message& growing_message::operator=(growing_message&& other) noexcept {
  growing_message before{std::move(other)};
  std::swap(engine_, before.engine_);
  std::swap(conversation_, before.conversation_);
  std::swap(counter_, before.counter_);
  return *this;
}

growing_message::~growing_message() {
  interrupt();
}

void growing_message::allow_stop() {
  if (auto of = engine_.lock())
    of->change_growing(counter_, [](growing_writer& x) { x.allow_stop(); });
}

ec growing_message::append(std::string_view bytes) {
  auto result = ec::too_late;
  if (auto of = engine_.lock())
    of->change_growing(counter_, [&](growing_writer& x) { result = x.append(bytes); });
  return result;
}

void growing_message::finish(std::vector<std::string> mentions,
                             const std::vector<wire::mention_span>& spans) {
  if (auto of = engine_.lock())
    of->change_growing(counter_, [&](growing_writer& x) { x.finish(std::move(mentions), spans); });
}

void growing_message::interrupt() {
  if (auto of = engine_.lock())
    of->change_growing(counter_, [](growing_writer& x) { x.interrupt(); });
}

// -- writing ----------------------------------------------------------------------------------

growing_message engine::grow(conversation_id to, std::string_view peer, seq_t reply_to,
                             seq_t thread) {
  if (auto name = normalize_name(peer))
    to = direct_conversation(user_, user_of(*name));
  auto counter = random_number() | 1;
  writers_.try_emplace(counter, to, std::string{peer}, counter, reply_to, thread);
  return {std::shared_ptr<engine>{alive_, this}, to, counter};
}

/// Requests leave at the timer: the program's handlers do not run within its own calls.
void engine::change_growing(uint64_t counter, const std::function<void(growing_writer&)>& change) {
  auto at = writers_.find(counter);
  if (at == writers_.end())
    return;
  change(at->second);
  if (at->second.is_void())
    writers_.erase(at);
  else
    grow_at(at->second.wakes_at());
}

void engine::grow_answered(uint64_t counter, const wire::server_body& body) {
  if (!writers_.contains(counter)) // It was refused after a restore.
    return;
  auto& writer = writers_.at(counter);
  auto error = std::get_if<wire::error>(&body);
  if (!writer.answered(body, std::chrono::steady_clock::now())) {
    grow_at(writer.wakes_at());
    if (error != nullptr && error->retryable)
      app_.on_error(*error);
    return;
  }
  auto in = writer.conversation();
  writers_.erase(counter);
  if (auto sent = std::get_if<wire::sent>(&body))
    app_.on_sent({in, counter, sent->seq, sent->time, sent->expires, sent->rewritten});
  else
    app_.on_send_refused(in, counter, error != nullptr ? *error : wire::make_error(ec::internal));
}

size_t engine::ending_writers() const noexcept {
  return static_cast<size_t>(
    std::ranges::count_if(writers_, [](const auto& x) { return !x.second.is_open(); }));
}

// -- reading ----------------------------------------------------------------------------------

void engine::piece_came(const wire::piece& x) {
  if (keys_.is_sealed(x.conversation))
    return; // No member writes pieces there.
  auto news = growing_.take(x, received_at_);
  grow_at(received_at_ + limits::growing_forgotten_after);
  if (news.ask) {
    auto answered = [this](const wire::server_body& body) {
      if (auto whole = std::get_if<wire::piece>(&body))
        piece_came(*whole);
    };
    ask(*news.ask, answered, true);
  } else if (news.over) {
    app_.on_growing_over(*news.over);
  } else if (news.grown != nullptr) {
    std::string_view text = news.grown->text;
    app_.on_growing(*news.grown, text.substr(text.size() - news.added));
  }
}

void engine::end_growing(const wire::message& x) {
  if (auto over = growing_.end(x))
    app_.on_growing_over(*over);
}

// -- time -------------------------------------------------------------------------------------

/// A timer of its own: a text is forgotten also while there is no connection.
void engine::grow_at(std::optional<steady_time> at) {
  if (!at || *at >= grows_at_ || phase_ == phase::stopped)
    return;
  grows_at_ = *at;
  growing_timer_.expires_at(std::max(*at, std::chrono::steady_clock::now()));
  growing_timer_.async_wait(
    [this, alive = std::weak_ptr<bool>{alive_}](const asio::error_code& error) {
      if (!error && !alive.expired() && phase_ != phase::stopped)
        look_after_growing();
    });
}

void engine::look_after_growing() {
  auto now = std::chrono::steady_clock::now();
  grows_at_ = steady_time::max();
  std::vector<uint64_t> counters; // A handler may change the writers.
  counters.reserve(writers_.size());
  for (auto& [counter, x] : writers_)
    counters.push_back(counter);
  for (auto counter : counters) {
    auto at = writers_.find(counter);
    if (at == writers_.end() || !online())
      continue;
    if (auto next = at->second.take(now))
      ask_unless_sealed(
        at->second.conversation(), *next,
        [this, counter](const wire::server_body& body) { grow_answered(counter, body); });
    else
      grow_at(at->second.wakes_at());
  }
  for (auto& x : growing_.forget(now))
    app_.on_growing_over(x);
  grow_at(growing_.wakes_at());
}

void engine::resume_growing() {
  for (auto& [counter, x] : writers_) {
    x.reconnected();
    grow_at(x.wakes_at());
  }
  grow_at(growing_.wakes_at());
}

void engine::pause_growing() {
  growing_timer_.cancel();
  grows_at_ = steady_time::max();
}

} // namespace parley::client
