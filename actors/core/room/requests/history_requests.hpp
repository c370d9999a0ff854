#pragma once

#include "actors/core/room/lookups.hpp"
#include "actors/core/room/timeline/find_place.hpp"
#include "actors/core/room/timeline/presenter.hpp"
#include "actors/core/room/timeline/room_log.hpp"

#include <functional>

namespace parley::core {

/// What old messages say: each as it is now, and what it said before.
class history_requests {
public:
  history_requests(room_state& room, room_log& log, lookups& reads);

  void decide(const waiting_request& x, const wire::read_history& body);
  void decide(const waiting_request& x, const wire::read_versions& body);

private:
  /// The part of a history that somebody asks for.
  struct excerpt {
    seq_t from = 0;
    seq_t to = 0;
    uint32_t limit = 0;
    bool back = false; ///< Begins at `to`.
    bool shared = false;
    seq_t thread = 0;
    bool pinned = false;
    bool folded = false;
    wire::skipped_events skip = wire::skipped_events::none;
  };

  row_reader reader_for(const waiting_request& x);
  void find_since(const waiting_request& x, excerpt what, time_us since, time_us until);
  void find_until(const waiting_request& x, excerpt what, time_us until);
  void show_excerpt(const waiting_request& x, excerpt what);
  void show_folded(const waiting_request& x, excerpt what);
  void find_back(const waiting_request& x, seq_t from, seq_t to, size_t most, size_t bytes,
                 const std::function<void(seq_t)>& then);
  void load_page(const waiting_request& x, excerpt what, seq_t from, seq_t to);
  void show_page(const waiting_request& x, excerpt what, const rows& found);
  void select(const waiting_request& x, excerpt what);
  void show_selected(const waiting_request& x, excerpt what, std::vector<seq_t> seqs);
  void answer(const waiting_request& x, const std::vector<row>& shown, bool back, seq_t end);
  void show_versions(const waiting_request& x, seq_t seq, const rows& found);

  room_state& room_;
  room_log& log_;
  lookups& reads_;
  presenter presenter_;
};

} // namespace parley::core
