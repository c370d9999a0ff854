#include "persistence/raft/outlet.hpp"

#include "schema/assertion.hpp"

#include <algorithm>
#include <utility>

namespace parley::raft {

uint64_t outlet::write(decltype(raft::write::what) what) {
  pending_.writes.push_back({++writes_, std::move(what)});
  return writes_;
}

uint64_t outlet::append(index_t index, frame entry) {
  auto& writes = pending_.writes;
  if (writes.empty() || !std::holds_alternative<append_log>(writes.back().what))
    write(append_log{index, {}});
  std::get<append_log>(writes.back().what).entries.push_back(std::move(entry));
  return writes_;
}

void outlet::hold_letters() {
  if (options_.guards.hold_until_durable)
    hold_until_ = writes_;
}

void outlet::written(uint64_t number) {
  PARLEY_ASSERT(number <= writes_);
  durable_ = std::max(durable_, number);
}

void outlet::connected(node_id node, bool yes) {
  if (yes)
    unreachable_.erase(node);
  else
    unreachable_.insert(node);
}

void outlet::post(node_id to, term_t term, message_body body) {
  if (reaches(to))
    held_.push_back({hold_until_, {to, encode(message{options_.self, to, term, std::move(body)})}});
}

void outlet::close() {
  state_ = state::closed;
}

void outlet::fail(std::string why) {
  if (std::exchange(state_, state::failed) != state::failed)
    pending_.fatal = std::move(why);
}

output outlet::take() {
  for (; is_open() && !held_.empty() && is_durable(held_.front().after); held_.pop_front())
    pending_.letters.push_back(std::move(held_.front().letter));
  pending_.reload = state_ == state::closed && is_durable(writes_);
  return std::exchange(pending_, {});
}

} // namespace parley::raft
