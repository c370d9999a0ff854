#include "actors/core/cluster/replica.hpp"

#include "schema/limits/backups.hpp"

#include <algorithm>
#include <utility>

// A cluster backup needs all shards as of one moment. Each leader stops proposing until all have
// stopped:
//
//   hold -> what was proposed has ended -> a read: the rows are written -> readable
//   release -> proposals go on -> a read: no other leader came meanwhile -> readable

namespace parley::core {

void replica::hold(uint64_t id, load_ticket ticket, raft::moment now, replica_actions& out) {
  now_ = now;
  out_ = &out;
  end_hold();
  if (!group_ || role_.kind != raft::role_kind::leader)
    return out.refused.push_back(ticket);
  hold_ = {id, now + std::max<raft::moment>(limits::backup_hold_for, least_timeout_), ticket};
  propose();
  carry_out();
}

void replica::release(uint64_t id, load_ticket ticket, raft::moment now, replica_actions& out) {
  now_ = now;
  out_ = &out;
  if (!hold_ || hold_->id != id)
    return out.refused.push_back(ticket);
  auto has_held = !hold_->unasked && group_ && group_->role() == role_;
  end_hold();
  (has_held ? loads_ : out.refused).push_back(ticket);
  flush(now, out);
}

void replica::settle(load_ticket ticket, raft::moment now, replica_actions& out) {
  if (role_.kind != raft::role_kind::leader)
    return out.refused.push_back(ticket);
  settling_.emplace_back(tokens_, ticket);
  flush(now, out);
}

/// The question takes the beat to a majority, so no later leader stamps an entry with a lower one.
void replica::confirm_settled() {
  std::erase_if(settling_, [this](const auto& x) {
    auto has_ended = proposed_.empty() || proposed_.begin()->first > x.first;
    if (has_ended)
      (group_ ? loads_ : out_->refused).push_back(x.second);
    return has_ended;
  });
  if (group_)
    confirm();
}

/// Returns true while proposals must wait.
bool replica::keeps_holding() {
  if (hold_ && now_ >= hold_->until)
    end_hold();
  if (hold_ && hold_->unasked && group_ && proposed_.empty()) {
    loads_.push_back(*std::exchange(hold_->unasked, std::nullopt));
    confirm();
  }
  return hold_.has_value();
}

void replica::end_hold() {
  if (hold_ && hold_->unasked)
    out_->refused.push_back(*hold_->unasked);
  hold_.reset();
}

} // namespace parley::core
