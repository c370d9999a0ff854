#pragma once

#include "actors/core/room/requests/send_requests.hpp"

#include <string>
#include <vector>

namespace parley::core {

/// Messages that grow (docs/decisions/0042-growing-messages.md). The text so far is in memory only.
/// Its end is a send with a name instead of a counter (named_results.hpp), so all rules of sends
/// hold for it, and other sends of the device may come in between.
///
///   piece --> text so far --> members who may read, now and then
///                 |
///                 +-- end --------------------------------------> stored
///                 +-- interrupt, stop, a silent or gone writer -> stored, marked `interrupted`
///                 +-- the writer may not write, or is wiped ----> dropped
///
/// Pieces and answers wait for the log, like all that a room says: a room that another leader has
/// replaced shows nothing. Pieces may be lost on their way. A reader notices that at the next one,
/// which comes within limits::growing_beat, and asks for the text so far.
class grow_requests {
public:
  using time = std::chrono::microseconds;

  grow_requests(room_state& room, room_log& log, exactly_once& results, const audience& online,
                room_pace& pace, send_requests& sends, threads& replies);

  bool ready(const waiting_request& x, const wire::grow& body);
  bool ready(const waiting_request& x, const wire::stop_growing& body);

  void decide(const waiting_request& x, const wire::grow& body);
  void decide(const waiting_request& x, const wire::read_growing& body);
  void decide(const waiting_request& x, const wire::stop_growing& body);

  /// Tells readers what is due. An interruption may need rows or answers of inboxes, so it becomes
  /// a request in `backlog`, without a session.
  void tick(fifo<waiting_request>& backlog);

  /// What these users wrote is recalled: so is what they are writing.
  void drop(const record::wipe& x);

  time deadline() const noexcept {
    return empty() ? never : first_deadline();
  }

  bool empty() const noexcept {
    return all_.empty();
  }

  size_t size() const noexcept {
    return all_.size();
  }

private:
  struct growing {
    origin_ptr from; ///< Of the last piece.
    uint64_t counter = 0;
    seq_t reply_to = 0;
    time began_at{};
    bool stoppable = false;
    seq_t thread = 0;
    std::string text{};
    time ends_at{};  ///< Unless a piece comes; never while its interruption is in the backlog.
    size_t told = 0; ///< Bytes that readers were sent.
    time told_at{};
  };

  growing* find(user_id writer, uint64_t counter);
  void take_piece(const waiting_request& x, const wire::grow& body);
  bool may_go_on(const waiting_request& x, const wire::grow& body);
  growing* begin(const waiting_request& x, const wire::grow& body);
  void end(const waiting_request& x, const wire::grow& body);
  void interrupt(const waiting_request& x, const wire::grow& body);
  void store_interrupted(const waiting_request& x, const growing& what, bool stopped);
  complaint may_stop(const origin& from, const growing* what) const;
  void remove(user_id writer, uint64_t counter);

  bool is_screened(const origin& from) const;
  bool may_write(const growing& x) const;
  bool may_read(user_id reader, const growing& x) const;
  wire::piece piece_of(const growing& x, size_t from, size_t to) const;
  void tell_news(growing& x);
  void tell(const growing& x, const wire::piece& what);
  time tell_at(const growing& x) const noexcept;
  time first_deadline() const noexcept;

  room_state& room_;
  room_log& log_;
  exactly_once& results_;
  const audience& online_;
  room_pace& pace_;
  send_requests& sends_;
  threads& threads_;
  std::vector<growing> all_; ///< At most limits::growing_per_room.
};

} // namespace parley::core
