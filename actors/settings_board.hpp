#pragma once

#include "schema/cluster_settings.hpp"
#include "schema/limits/webhooks.hpp"

#include <array>
#include <atomic>
#include <mutex>

namespace parley {

/// The newest webhooks that anybody on this node has seen, and how far behind its dispatcher is.
/// Safe to share.
class settings_board {
public:
  /// Cheap: rooms look at it at every step.
  uint64_t version() const noexcept {
    return version_.load(std::memory_order_acquire);
  }

  bool has_before_send() const noexcept {
    return has_before_send_.load(std::memory_order_relaxed);
  }

  settings_ptr get() const {
    std::lock_guard guard{mutex_};
    return known_;
  }

  /// Returns false until settings were offered. Before that, null does not mean that there are
  /// none.
  bool is_known() const noexcept {
    return is_known_;
  }

  /// Takes settings that were read from a current copy; null if that has none.
  void offer(const settings_ptr& x) {
    std::lock_guard guard{mutex_};
    if (take_newer(known_, x)) {
      has_before_send_ = x->before_send() != nullptr;
      version_ = x->version;
    }
    is_known_ = true;
  }

  /// Whether the shard's own copy was offered since this node leads it in that epoch. Every later
  /// change of it is made here.
  bool has_copy_of(shard_id shard, uint64_t epoch) const noexcept {
    return read_in_[shard.value] == epoch;
  }

  void note_copy_of(shard_id shard, uint64_t epoch) noexcept {
    read_in_[shard.value] = epoch;
  }

  /// False if too many wait for the dispatcher: on a busy node it hardly runs.
  bool admit_announcement() noexcept {
    if (announcements_ >= limits::webhook_announcements)
      return false;
    ++announcements_;
    return true;
  }

  void note_announcement_taken() noexcept {
    --announcements_;
  }

private:
  mutable std::mutex mutex_;
  settings_ptr known_;
  std::atomic<uint64_t> version_{0};
  std::atomic<bool> has_before_send_{false};
  std::atomic<bool> is_known_{false};
  std::array<std::atomic<uint64_t>, shard_count> read_in_{};
  std::atomic<size_t> announcements_{0};
};

} // namespace parley
