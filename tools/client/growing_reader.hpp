#pragma once

#include "tools/client/events.hpp"
#include "tools/client/send_queue.hpp"

#include <map>
#include <optional>
#include <tuple>
#include <vector>

namespace parley::client {

/// Puts the pieces of growing messages together (docs/build/clients.md). Pieces may be lost, and
/// come again after an election; a text never has a hole.
class growing_reader {
public:
  /// Messages that are known at a time, with those that have just ended.
  static constexpr size_t most = 1024;

  /// What follows from a piece.
  struct news {
    const growing_text* grown = nullptr; ///< Valid until the next call.
    size_t added = 0;                    ///< Bytes at its end.
    std::optional<growing_text> over{};
    std::optional<wire::read_growing> ask{}; ///< The answer is a piece like others.
  };

  news take(const wire::piece& x, steady_time now);

  /// What was shown of this message while it grew, if anything was.
  std::optional<growing_text> end(const wire::message& x);

  /// Those of which nothing has come for limits::growing_forgotten_after.
  std::vector<growing_text> forget(steady_time now);

  std::optional<steady_time> wakes_at() const;

private:
  struct entry {
    growing_text what;
    steady_time forget_at{};
    steady_time ask_at{}; ///< Not before.
    bool over = false;    ///< It is remembered for a while, for pieces that are late.
  };

  static std::optional<growing_text> close(entry& x);

  std::map<std::tuple<conversation_id, user_id, uint64_t>, entry> all_;
};

} // namespace parley::client
