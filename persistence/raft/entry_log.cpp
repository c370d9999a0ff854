#include "persistence/raft/entry_log.hpp"

#include "persistence/raft/configuration.hpp"
#include "persistence/store.hpp"
#include "schema/assertion.hpp"
#include "schema/limits/raft.hpp"

#include <algorithm>

namespace parley::raft {

entry_log::entry_log(const group_options& options, const store& disk, group_id id, outlet& out)
    : options_(options), disk_(disk), id_(id), out_(out) {
  // nop
}

void entry_log::load(const persisted& found) {
  begin_after(found.snapshot.value_or(snapshot_mark{}));
  for (auto& x : found.entries)
    push(x, 0);
  stored_ = last_;
  keep(found.first, last_);
  find_dispensable();
}

void entry_log::begin_after(snapshot_mark x) {
  mark_ = std::move(x);
  first_ = mark_.last_index + 1;
  stored_ = last_ = mark_.last_index;
  term_before_first_ = mark_.last_term;
  configurations_ = {{mark_.configuration_index, mark_.configuration}};
  tail_.clear();
  bytes_ = tail_bytes_ = 0;
}

// -- reading ------------------------------------------------------------------------------

bool entry_log::continues(index_t index) const noexcept {
  return index >= first_ || (index + 1 == first_ && (index == 0 || term_before_first_ != 0));
}

stored_entry entry_log::at(index_t index) const {
  if (index >= first_in_tail())
    return tail_[index - first_in_tail()].entry;
  stored_entry result{{0, entry_kind::barrier, {}}, {}};
  if (auto read = load_entry(disk_, id_, index, result); !read.ok())
    out_.fail(read.text);
  return result;
}

term_t entry_log::term_at(index_t index) const {
  if (index < first_ || index > last_)
    return index + 1 == first_ ? term_before_first_ : 0;
  return index == mark_.last_index ? mark_.last_term : at(index).term;
}

const std::pair<const index_t, configuration>& entry_log::configuration_at(index_t index) const {
  return *std::prev(configurations_.upper_bound(std::max(index, mark_.last_index)));
}

uint64_t entry_log::average_bytes() const {
  return bytes_ / std::max<index_t>(last_ + 1 - first_, 1);
}

// -- the end ------------------------------------------------------------------------------

void entry_log::append(const log_entry& x) {
  auto row = encode(x);
  bytes_appended_ += row.size_bytes();
  push({*decode_entry(row.bytes()), row}, out_.append(last_ + 1, row));
}

void entry_log::push(stored_entry x, uint64_t write) {
  ++last_;
  if (x.kind == entry_kind::configuration)
    configurations_[last_] = *decode_configuration(x.data);
  bytes_ += x.row.size_bytes();
  tail_bytes_ += x.row.size_bytes();
  tail_.push_back({std::move(x), write});
}

void entry_log::truncate(index_t from) {
  if (from > last_)
    return;
  out_.write(truncate_log{from, last_});
  for (auto i = last_; i >= from && !tail_.empty(); --i) {
    tail_bytes_ -= tail_.back().entry.row.size_bytes();
    tail_.pop_back();
  }
  configurations_.erase(configurations_.lower_bound(from), configurations_.end());
  stored_ = std::min(stored_, from - 1);
  keep(first_, from - 1);
}

bool entry_log::advance_stored() {
  auto before = stored_;
  while (stored_ < last_ && out_.is_durable(tail_[stored_ + 1 - first_in_tail()].write))
    ++stored_;
  shorten_tail();
  return stored_ != before;
}

void entry_log::shorten_tail() {
  while (first_in_tail() <= stored_
         && (tail_bytes_ > options_.tail_bytes || first_in_tail() < first_)) {
    tail_bytes_ -= tail_.front().entry.row.size_bytes();
    tail_.pop_front();
  }
}

// -- the beginning ------------------------------------------------------------------------

bool entry_log::is_mark_due(index_t applied) const {
  if (mark_.last_index + 1 < purged_before_ && purged_before_ <= applied + 1)
    return true;
  auto count = applied - mark_.last_index;
  return count >= options_.snapshot_threshold || count * average_bytes() > options_.log_bytes / 2;
}

snapshot_mark entry_log::mark_at(index_t index) const {
  auto& [since, servers] = configuration_at(index);
  return {index, term_at(index), servers, since};
}

void entry_log::set_mark(snapshot_mark x, index_t needed) {
  PARLEY_ASSERT(x.last_index <= last_);
  mark_ = std::move(x);
  configurations_.erase(configurations_.begin(), configurations_.find(mark_.configuration_index));
  find_dispensable();
  mark_write_ = write_mark(last_to_cut(needed));
}

void entry_log::find_dispensable() {
  auto fit = options_.log_bytes / 2 / (average_bytes() + 1);
  auto trailing = std::clamp<index_t>(fit, 1, options_.snapshot_trailing);
  dispensable_ = mark_.last_index - std::min(mark_.last_index, trailing);
  if (auto kept = std::min(purged_before_, mark_.last_index + 1); kept != 0)
    dispensable_ = std::max(dispensable_, kept - 1);
}

void entry_log::purge_before(index_t index) {
  if (index <= purged_before_)
    return;
  purged_before_ = index;
  find_dispensable();
}

void entry_log::cut(index_t needed) {
  if (auto last = last_to_cut(needed); last >= first_)
    write_mark(last);
}

index_t entry_log::last_to_cut(index_t needed) const {
  if (needed == mark_.last_index)
    ++needed; // A follower needs only the term of its last entry, and the mark has that.
  auto next = std::clamp(dispensable_ + 1, first_, first_ + limits::raft_entries_per_cut);
  if (needed < next && bytes_ <= disk_.spare_bytes() / limits::raft_log_disk_share)
    next = std::max(needed, first_);
  return next - 1;
}

uint64_t entry_log::write_mark(index_t cut) {
  auto number = out_.write(save_snapshot{mark_, first_, cut});
  keep(cut + 1, last_);
  return number;
}

void entry_log::keep(index_t first, index_t last) {
  bytes_ = average_bytes() * (last + 1 - first);
  if (first != first_)
    term_before_first_ = first == mark_.last_index + 1 ? mark_.last_term : 0;
  first_ = first;
  last_ = last;
  shorten_tail();
}

void entry_log::restart_at(snapshot_mark x) {
  mark_write_ = out_.write(save_snapshot{x, first_, last_});
  begin_after(std::move(x));
}

} // namespace parley::raft
