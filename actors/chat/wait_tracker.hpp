#pragma once

#include "actors/core/mail/actions.hpp"
#include "actors/observed.hpp"
#include "schema/keys.hpp"

#include <algorithm>
#include <vector>

namespace parley {

/// Tracks the appends, loads and questions to inboxes for which a room or an inbox has no response
/// yet. It shows the oldest in the actor's `activity`, so operators need no answer from the actor.
class wait_tracker {
public:
  using time = std::chrono::microseconds;

  void add(const append& x, activity& shown) noexcept {
    if (!x.lazy && std::exchange(last_append_, x.number) == 0)
      shown.show_commit_wait(x.sent_at);
  }

  /// The wait for later appends counts from the last progress.
  void finish(const committed& x, time now, activity& shown) noexcept {
    auto is_last = x.upto >= last_append_ || x.code != ec::none;
    if (is_last)
      last_append_ = 0;
    shown.show_commit_wait(is_last ? time{} : now);
  }

  /// Takes the loads and the questions of a step.
  [[gnu::noinline]] void add_reads(const actions& out, time now, activity& shown) {
    for (auto& x : out.loads)
      reads_.push_back({x.token, false, {now, shards_of(x)}});
    for (auto& x : out.inboxes)
      if (is_new_question(x))
        reads_.push_back({x.to.low, true, {now, actor_wait::bit_of(shard_of(x.to))}});
    show_oldest(shown);
  }

  void finish(const rows& x, activity& shown) {
    std::erase_if(reads_, [&x](const read& y) { return !y.is_question && y.id == x.token; });
    show_oldest(shown);
  }

  bool has_reads() const noexcept {
    return !reads_.empty();
  }

  /// Call it before a room takes the event. A room without open requests has dropped its questions.
  [[gnu::noinline]] void finish(const room_event& x, size_t open_requests, activity& shown) {
    auto user = std::get_if<user_checked>(&x);
    auto file = std::get_if<file_checked>(&x);
    auto from = user != nullptr ? user->user : file != nullptr ? file->user : user_id{};
    std::erase_if(reads_, [&](const read& y) {
      return y.is_question && (y.id == from.low || open_requests == 0);
    });
    show_oldest(shown);
  }

private:
  struct read {
    uint64_t id = 0; ///< The token of a load, or the low half of the user who is asked.
    bool is_question = false;
    actor_wait wait;
  };

  /// A load that begins in the reader's own shard stays there (core/cluster/load_source.hpp).
  static uint64_t shards_of(const load& x) noexcept {
    uint64_t result = 0;
    for (auto& part : x.queries)
      if (result |= actor_wait::bit_of(keys::group_of(part.range.from));
          result == actor_wait::bit_of(x.group))
        break;
    return result;
  }

  /// A room repeats a question until it has the response.
  bool is_new_question(const inbox_mail& x) const {
    auto is_same = [&x](const read& y) { return y.is_question && y.id == x.to.low; };
    return (std::holds_alternative<check_user>(x.what)
            || std::holds_alternative<check_file>(x.what))
           && std::ranges::none_of(reads_, is_same);
  }

  void show_oldest(activity& shown) const noexcept {
    shown.show_read_wait(reads_.empty() ? actor_wait{} : reads_.front().wait);
  }

  uint64_t last_append_ = 0; ///< 0: all appends are confirmed.
  std::vector<read> reads_;  ///< Oldest first.
};

} // namespace parley
