#pragma once

#include "actors/core/room/members/profile_cache.hpp"
#include "actors/core/room/timeline/room_log.hpp"

#include <deque>
#include <map>
#include <string>
#include <vector>

namespace parley::core {

/// A room's side of watching (docs/decisions/0122-watchers.md). It stores nothing, and knows only
/// the I/O threads that have watchers:
///
///   session --watch--> room        decides whether the user may, and answers with its version
///   I/O thread --watch_lease--> room        keeps the room awake, and reports a count
///   room --watch_news--> node --> sessions        records, members, profiles, the viewer count
///
/// The room ends no watch itself. It changes its version or names users in its news, and their
/// sessions ask again.
class room_watchers {
public:
  room_watchers(room_state& room, room_log& log, lookups& reads, profile_cache& profiles)
      : room_(room), log_(log), reads_(reads), profiles_(profiles) {}

  void decide(const waiting_request& x, const wire::watch& body);
  void renew(const watch_lease& x);

  /// Sends the new profiles of the room's `watched_senders`.
  void take(const changed_profiles& x);

  /// Call these two for what has become durable.
  void publish(const std::vector<stored_message>& records);
  void publish(const std::map<user_id, bool>& changed_members);

  /// Call it after each step. It notices changes of the rules, and sends a batch that is due.
  void go_on();

  bool is_watched() const noexcept {
    return !threads_.empty();
  }

  uint32_t viewers() const noexcept;

  std::chrono::microseconds deadline() const noexcept {
    return queue_.empty() || is_reading_ ? never : next_batch_at_;
  }

private:
  struct lease {
    uint32_t viewers = 0;
    std::chrono::microseconds until{};
    std::chrono::microseconds streams_until{};
  };

  /// What decides who may watch, and with which permissions.
  struct rules {
    bool watchable = false;
    bool quiet = false;
    bool dissolved = false;
    bool tenant_is_closed = false;
    uint64_t types_version = 0;
    std::string type{};

    friend bool operator==(const rules&, const rules&) = default;
  };

  struct queued_record {
    stored_message what;
    seq_t edits = 0; ///< The message that it edits; 0: it is no edit.
  };

  void extend(session_id thread, bool streams);
  bool follow_rules();
  void drop_queue();
  void read_senders();
  void send_batches(seq_t upto);
  void follow_earlier_senders(seq_t first);
  void follow_senders(seq_t from, seq_t upto);
  void send_outdated_profiles();
  void send_profiles(const std::vector<user_id>& users);
  void send(watch_news news);

  room_state& room_;
  room_log& log_;
  lookups& reads_;
  profile_cache& profiles_;
  std::map<session_id, lease> threads_; ///< By thread_address().
  rules rules_;
  uint64_t version_ = 0;
  std::deque<queued_record> queue_;
  size_t queued_bytes_ = 0;
  bool is_reading_ = false; ///< The profiles for the next batch.
  seq_t sent_upto_ = 0;     ///< The last record that was sent, or that watchers have missed.
  seq_t followed_from_ = UINT64_MAX; ///< The senders from here on are in `watched_senders`.
  std::chrono::microseconds next_batch_at_{};
  std::chrono::microseconds next_count_at_{};
};

} // namespace parley::core
