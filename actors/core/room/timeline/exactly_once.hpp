#pragma once

#include "actors/core/room/cached_rows.hpp"
#include "actors/core/room/lookups.hpp"
#include "actors/core/room/timeline/client_ids.hpp"
#include "actors/core/room/timeline/named_results.hpp"
#include "actors/core/room/timeline/room_log.hpp"

#include <map>
#include <optional>
#include <span>
#include <vector>

namespace parley::core {

/// Stores what a client sends exactly once, however often it comes: knows the results of requests,
/// and repeats them. Devices count what they send, and the last results of each are known; who is
/// quiet names it, and each result is known for a day at least (named_results.hpp).
class exactly_once {
public:
  exactly_once(room_state& room, room_log& log, lookups& reads);

  /// For what has just come: results that have a name are looked up together.
  void expect(const requests& x) {
    if (x.from->quiet)
      named_.look_up(x);
  }

  /// Whether it is known what came of this request; reads it if not. `counter` as in is_new.
  bool know(const origin& from, uint64_t counter);

  /// What is_new will return, once `know` has returned true. It answers nothing.
  bool will_be_new(const origin& from, uint64_t counter, uint64_t previous) {
    return check(from, counter, previous, 0).verdict == client_ids::verdict::fresh;
  }

  /// Whether a request is new; answers it if not. `previous` and `digest` as in client_ids.
  bool is_new(const waiting_request& x, uint64_t counter, uint64_t previous, uint64_t digest);

  /// The same, also where there is no conversation yet.
  bool has_no_result(const waiting_request& x, uint64_t counter, uint64_t previous,
                     uint64_t digest);

  /// Whether the result of the request with this name has that digest.
  bool has_digest(user_id user, uint64_t name, uint64_t digest);

  /// Stores it as the result of this request, and answers; with seq 0 unless it is `seen` by who
  /// sends it.
  void store(const waiting_request& x, uint64_t counter, uint64_t digest,
             decltype(wire::message::body) body, bool seen = true, bool rewritten = false,
             shown_in where = shown_in::timeline);

  /// Refuses it for good, also each copy of it that comes late, over a connection that broke.
  void refuse(const waiting_request& x, uint64_t counter, uint64_t digest, const complaint& why);

  /// Stores that the request with this name is done. Its result has neither a seq nor a digest.
  void remember_done(const origin& from, uint64_t name) {
    named_.add(from, {0, name, 0, 0, room_.now.wall});
  }

  /// What a live room was sent: known as long as the room is awake.
  void remember_live(const origin& from, uint64_t counter, uint64_t digest);

  /// A digest gives a short text back to whoever tries them all. Without one a repeat gets its
  /// first answer, whatever it says. `results` are the rows that may have those of `messages`.
  void forget_digests(const std::vector<seq_t>& messages, std::span<row> results);

  /// Where the device's message with this id is; 0 if it is not among the last results in memory.
  seq_t find(device_id device, uint64_t counter) const;

  struct sender {
    client_ids ids;
  };

  const std::map<sender_key, cached<sender>>& senders() const noexcept {
    return senders_;
  }

private:
  client_ids::finding check(const origin& from, uint64_t counter, uint64_t previous,
                            uint64_t digest);
  void learn(const std::vector<row>& results);
  void remember(const origin& from, record::client_id result);

  room_state& room_;
  room_log& log_;
  lookups& reads_;
  std::map<sender_key, cached<sender>> senders_;
  std::optional<sender_key> asked_;
  named_results named_;
};

} // namespace parley::core
