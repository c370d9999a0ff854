#pragma once

#include "actors/core/room/lookups.hpp"
#include "actors/core/room/timeline/room_log.hpp"

#include <functional>
#include <memory>
#include <span>
#include <vector>

namespace parley::core {

/// Orders a wipe of this conversation. It begins when the append is durable.
void order_wipe(room_state& room, room_log& log, record::wipe what);

/// Recalls many messages: what banned members wrote, what an operator erases, all of an account
/// that is deleted. Each is a recall like any other, so all clients understand it.
///
///   outbox row --> relay --wipe_order--> read a page --> recall some, in turns with requests --+
///                    ^                        ^------------------------------------------------+
///                    +---- confirmed, at the end
///
/// The relay repeats the order until it is confirmed. So a new life of the room begins again, and
/// passes over the tombstones that it finds.
class wipes {
public:
  /// Recalls some records; false while that waits for rows.
  using recall = std::function<bool(const origin& by, std::span<const seq_t> targets)>;

  wipes(room_state& room, room_log& log, lookups& reads, recall some);

  void take(const wipe_order& x);

  bool idle() const noexcept {
    return walks_.empty();
  }

  /// One step of the first order. False while it waits for the disk; until it has returned true, no
  /// request may be decided.
  bool step();

private:
  enum class stage : uint8_t { beginning, recalling, renaming, ending };

  struct walk {
    wipe_order order;
    stage is = stage::beginning;
    seq_t next = 0;             ///< Where the next page begins; 0: there is none.
    std::vector<seq_t> found{}; ///< What is still to do of the last page, last first.
    std::vector<row> renamed{}; ///< Read, to be written without the name.
  };

  void begin(walk& x);
  void read_page(walk& x);
  void look_at(walk& x, const wire::message& record) const;
  bool recall_next(walk& x);
  bool rename_next(walk& x);
  void erase_followers(walk& x);
  bool finish(walk& x);

  room_state& room_;
  room_log& log_;
  lookups& reads_;
  recall recall_;
  std::vector<std::unique_ptr<walk>> walks_;
  bool has_read_ = false; ///< This step has got its rows.
};

} // namespace parley::core
