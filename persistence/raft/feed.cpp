#include "persistence/raft/feed.hpp"
#include "schema/limits/raft.hpp"

#include <algorithm>

namespace parley::raft {

feed::feed(const group_options& options, const entry_log& log, outlet& out, node_id to, term_t term,
           moment now)
    : options_(options), log_(log), out_(out), to_(to), term_(term), first_(log.last()),
      heard_at_(now) {
  probe_at(log.last() - 1);
}

void feed::hear(const append_entries_result& x, moment now) {
  heard_at_ = now;
  if (x.rejected != 0)
    rejected(x.rejected, std::min(x.last_log_index, x.rejected - 1));
  else if (x.last_log_index != 0) // A follower that copies answers with 0.
    acknowledged(x.last_log_index);
}

void feed::acknowledged(index_t index) {
  if (index < base_ || index > log_.last())
    return;
  sent_ = phase_ == phase::streaming ? std::max(sent_, index) : index;
  base_ = index;
  phase_ = phase::streaming;
  for (; !window_.empty() && window_.front().last <= index; window_.pop_front())
    window_bytes_ -= window_.front().bytes;
}

void feed::rejected(index_t index, index_t hint) {
  auto is_current = index >= base_ && index <= sent_; // Or of a letter before the last probe.
  if (log_.continues(hint)) {
    if (is_current)
      probe_at(hint);
  } else if (is_current || phase_ != phase::streaming) { // Cuts may move a probe before its answer.
    offer_copy(index);
  }
}

void feed::probe_at(index_t index) {
  phase_ = phase::to_probe;
  base_ = sent_ = index;
  window_.clear();
  window_bytes_ = 0;
}

void feed::offer_copy(index_t rejected) {
  auto& mark = log_.mark();
  if (phase_ == phase::offered && base_ != mark.last_index) {
    // The last offer may have crossed this rejection. It stands until a later probe is rejected.
    if (sent_ == base_)
      sent_ = mark.last_index;
    if (rejected != sent_)
      return;
  }
  if (!log_.is_mark_durable())
    return; // The copy will be checked against the mark on disk.
  probe_at(mark.last_index);
  phase_ = phase::offered;
  out_.post(to_, term_, install_snapshot{mark});
}

void feed::send(index_t commit, moment now) {
  constexpr size_t one_entry = 1;
  if (!out_.reaches(to_))
    return;
  if (!log_.continues(sent_))
    probe_at(log_.mark().last_index);
  if (phase_ == phase::to_probe) {
    post(one_entry, commit, now);
    phase_ = phase::probing;
  }
  while (phase_ == phase::streaming && sent_ < log_.last() && window_space() != 0) {
    auto& letter =
      window_.emplace_back(post(std::min(options_.append_bytes, window_space()), commit, now));
    sent_ = letter.last;
    window_bytes_ += letter.bytes;
  }
  if (now - sent_at_ >= options_.heartbeat)
    post(sent_ == 0 ? one_entry : 0, commit, now); // An empty log cannot be acknowledged.
}

/// In each round trip a follower gets as much as the log grew, and one letter more. So one that
/// is behind gains on any load, and its old entries hold up little else.
size_t feed::window_space() const {
  auto grown = window_.empty() ? 0 : log_.bytes_appended() - window_.front().appended;
  auto size = std::min<size_t>(options_.append_bytes + grown, options_.window_bytes);
  return size - std::min(size, window_bytes_);
}

/// One letter with the entries after `sent_`, until they have `bytes` or more.
feed::unacknowledged feed::post(size_t bytes, index_t commit, moment now) {
  auto term = sent_ > first_ ? term_ : log_.term_at(sent_); // That may read the disk.
  append_entries body{sent_, term, commit, {}};
  std::vector<frame> rows; // The entries point into them.
  unacknowledged result{sent_, 0, log_.bytes_appended()};
  while (result.bytes < bytes && result.last < log_.last()
         && rows.size() < limits::raft_entries_per_message) {
    auto entry = log_.at(++result.last);
    result.bytes += entry.row.size_bytes();
    body.entries.push_back(entry);
    rows.push_back(std::move(entry.row));
  }
  out_.post(to_, term_, std::move(body));
  sent_at_ = now;
  return result;
}

std::optional<index_t> feed::needs(moment now) const {
  if (now - heard_at_ >= options_.keep_log_for)
    return std::nullopt;
  return base_;
}

} // namespace parley::raft
