#pragma once

#include "actors/core/room/lookups.hpp"
#include "actors/core/room/timeline/find_place.hpp"
#include "actors/core/room/timeline/push_notes.hpp"
#include "actors/core/room/timeline/room_log.hpp"

namespace parley::core {

/// How long messages are kept. Expired ones disappear from view first, and are deleted behind that:
///
///   1 ........ reclaimed ........... first .............. head
///     gone from    files are           what members
///     disk, soon   released next       see
///
/// `first` stands in the conversation's row, and reads begin there. Page after page of what is
/// older is searched for files, so that nothing names them any more. `reclaimed` is a row of its
/// own, by which the store's compactions know what to drop (persistence/reclaiming.hpp).
class retention_line {
public:
  retention_line(room_state& room, room_log& log, lookups& reads, push_notes& notes);

  /// What an earlier life of the room has reclaimed.
  void load(seq_t reclaimed) noexcept {
    reclaimed_ = reclaimed;
  }

  /// Looks whether something has expired.
  void look();

  /// The same, and has_looked() is false until the result is there.
  void look_before_requests() {
    looked_ = false;
    look();
  }

  /// Whether that is known since the room woke: no request is decided before.
  bool has_looked() const noexcept {
    return looked_;
  }

  /// After appends became durable: goes on with what waited for the disk.
  void go_on();

  /// When to look next.
  std::chrono::microseconds deadline() const noexcept {
    return look_at_;
  }

  /// Whether something is out of view that the disk still has to keep.
  bool owes_reclaiming() const noexcept;

private:
  wire::retention keeps() const;
  row_reader reader();
  void look_for_aged(seq_t from);
  void expire_before(seq_t seq, time_us time = 0);
  void expect_next();
  void reclaim();
  void reclaim_page(const rows& found);

  room_state& room_;
  room_log& log_;
  lookups& reads_;
  push_notes& notes_;
  seq_t reclaimed_ = 0;
  bool looked_ = false;
  bool looking_ = false;
  bool reclaiming_ = false;
  std::chrono::microseconds look_at_ = never;
};

} // namespace parley::core
