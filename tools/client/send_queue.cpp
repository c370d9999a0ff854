#include "tools/client/send_queue.hpp"

#include "schema/limits/requests.hpp"

#include <algorithm>
#include <utility>

namespace parley::client {

uint64_t send_queue::push(std::string kind, std::string body, time_us now) {
  return push({0, std::move(kind), std::move(body), false}, now);
}

uint64_t send_queue::push(frame special, time_us now) {
  return push({0, {}, {}, false, std::move(special)}, now);
}

uint64_t send_queue::push(message what, time_us now) {
  what.counter = last_ = std::max(last_ + 1, static_cast<uint64_t>(now));
  messages_.push_back(std::move(what));
  return last_;
}

const send_queue::message* send_queue::peek(steady_time now) const {
  if (in_flight_ >= limits::credit_sends || in_flight_ == messages_.size() || now < not_before_
      || doubts_since())
    return nullptr;
  return &*std::find_if(messages_.begin(), messages_.end(),
                        [](const message& x) { return !x.in_flight; });
}

std::optional<send_queue::outgoing> send_queue::take(steady_time now) {
  auto waiting = peek(now);
  if (waiting == nullptr)
    return std::nullopt;
  auto index = find(waiting->counter);
  auto& next = messages_[index];
  next.in_flight = true;
  next.left_at = next.left_at.value_or(now);
  next.attempted_at = now;
  ++in_flight_;
  return outgoing{next.counter, index == 0 ? 0 : messages_[index - 1].counter, &next};
}

void send_queue::seal(uint64_t counter, frame request, uint64_t epoch) {
  auto& x = messages_.at(find(counter));
  x.sealed = std::move(request);
  x.epoch = epoch;
}

void send_queue::unseal_from(uint64_t counter) {
  auto first = find(counter);
  for (auto i = first; i < messages_.size(); ++i)
    if (messages_[i].epoch == messages_[first].epoch)
      messages_[i].sealed = {};
}

void send_queue::unseal() {
  for (auto& x : messages_)
    x.sealed = {};
}

std::optional<send_queue::message> send_queue::acknowledged(uint64_t counter) {
  return remove(counter);
}

std::optional<send_queue::message> send_queue::refused(uint64_t counter) {
  return remove(counter);
}

void send_queue::postponed(uint64_t counter, steady_time at) {
  auto index = find(counter);
  if (index == messages_.size() || !messages_[index].in_flight)
    return;
  messages_[index].in_flight = false;
  --in_flight_;
  not_before_ = std::max(not_before_, at);
}

void send_queue::disconnected() {
  for (auto& x : messages_)
    x.in_flight = false;
  in_flight_ = 0;
  not_before_ = {};
}

void send_queue::doubt(device_id former) {
  for (auto& x : messages_)
    if (x.left_at && !x.left_as)
      x.left_as = former;
}

std::optional<steady_time> send_queue::doubts_since() const {
  return !messages_.empty() && messages_.front().left_as ? messages_.front().left_at : std::nullopt;
}

bool send_queue::is_in_doubt(device_id sender, uint64_t counter) const {
  auto index = find(counter);
  return index != messages_.size() && sender && messages_[index].left_as == sender;
}

void send_queue::end_doubt() {
  for (auto& x : messages_)
    if (std::exchange(x.left_as, {}))
      x.left_at.reset();
}

std::optional<steady_time> send_queue::wakes_at() const {
  if (in_flight_ == messages_.size() || not_before_ == steady_time{})
    return std::nullopt;
  return not_before_;
}

std::optional<send_queue::message> send_queue::remove(uint64_t counter) {
  auto index = find(counter);
  if (index == messages_.size())
    return std::nullopt;
  auto result = std::move(messages_[index]);
  if (result.in_flight)
    --in_flight_;
  messages_.erase(messages_.begin() + static_cast<ptrdiff_t>(index));
  return result;
}

size_t send_queue::find(uint64_t counter) const {
  auto at = std::lower_bound(messages_.begin(), messages_.end(), counter,
                             [](const message& x, uint64_t y) { return x.counter < y; });
  if (at == messages_.end() || at->counter != counter)
    return messages_.size();
  return static_cast<size_t>(at - messages_.begin());
}

} // namespace parley::client
