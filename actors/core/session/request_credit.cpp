#include "actors/core/session/request_credit.hpp"

#include "actors/core/session/requests.hpp"
#include "schema/limits/files.hpp"
#include "schema/limits/requests.hpp"

#include <algorithm>

namespace parley::core {

bool request_credit::take(const request& x, shard_id shard, time now,
                          std::optional<admission_control::ticket> ticket) {
  auto& row = row_of(x.body);
  auto bytes = row.paged ? limits::page_bytes : x.bytes.size_bytes();
  auto over = [](const std::atomic<int64_t>& used, size_t most) {
    return used.load() > static_cast<int64_t>(most);
  };
  auto full = used_up() || (!empty() && bytes_ + bytes > limits::credit_bytes)
              || over(node_.credit_used, limits::node_credit_bytes)
              || (row.moves_piece && over(node_.pieces_used, limits::node_piece_bytes));
  if (full)
    return false;
  auto slot = std::holds_alternative<wire::pull>(x.body) ? unanswered_requests::untimed
                                                         : unanswered_requests::slot_at(now);
  unanswered_.push_back(
    {x.number, static_cast<uint32_t>(bytes), shard, row.moves_piece, slot, now, ticket});
  bytes_ += bytes;
  node_.credit_used += static_cast<int64_t>(bytes);
  if (row.moves_piece)
    node_.pieces_used += static_cast<int64_t>(bytes);
  node_.requests_unanswered.add(slot);
  if (ticket)
    node_.admission.add(*ticket);
  return true;
}

std::optional<request_credit::time> request_credit::give_back(uint64_t number) {
  auto at = std::find_if(unanswered_.begin(), unanswered_.end(),
                         [number](const unanswered& x) { return x.number == number; });
  if (at == unanswered_.end())
    return std::nullopt;
  auto asked_at = at->asked_at;
  bytes_ -= at->bytes;
  node_.credit_used -= at->bytes;
  if (at->piece)
    node_.pieces_used -= at->bytes;
  node_.requests_unanswered.remove(at->counted_in);
  if (at->ticket)
    node_.admission.remove(*at->ticket);
  unanswered_.erase(at);
  return asked_at;
}

void request_credit::give_all_back() {
  while (!unanswered_.empty())
    (void)give_back(unanswered_.back().number);
}

bool request_credit::used_up() const noexcept {
  return unanswered_.size() >= limits::credit_sends;
}

std::optional<std::pair<shard_id, request_credit::time>>
request_credit::oldest_timed() const noexcept {
  for (auto& x : unanswered_)
    if (x.counted_in != unanswered_requests::untimed)
      return std::pair{x.shard, x.asked_at};
  return std::nullopt;
}

template <class Is>
std::vector<uint64_t> request_credit::find(Is is) const {
  std::vector<uint64_t> result;
  for (auto& x : unanswered_)
    if (is(x))
      result.push_back(x.number);
  return result;
}

std::vector<uint64_t> request_credit::of(const unsure& x) const {
  return find([&x](const unanswered& y) { return x.concerns(y.shard); });
}

std::vector<uint64_t> request_credit::of(shard_id x) const {
  return find([x](const unanswered& y) { return y.shard == x; });
}

std::vector<uint64_t> request_credit::before(time x) const {
  return find([x](const unanswered& y) { return y.asked_at <= x; });
}

} // namespace parley::core
