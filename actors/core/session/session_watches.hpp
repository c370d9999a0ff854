#pragma once

#include "actors/core/mail/mail.hpp"
#include "actors/core/session/session_host.hpp"

#include <vector>

namespace parley::core {

/// The rooms that one connection watches (docs/decisions/0122-watchers.md). It passes their news
/// on, marks gaps, and asks a room again whenever the user's access may have changed. While it
/// asks, and while the client is slow, it holds the newest batches.
class session_watches {
public:
  /// `who` and `to_rooms` are those of the session, which sends the mail after each call.
  session_watches(session_host& host, const origin_ptr& who, std::vector<room_mail>& to_rooms)
      : host_(host), who_(who), to_rooms_(to_rooms) {}

  /// Returns false if a watch of this room would be one too many.
  bool has_place_for(conversation_id room) const;

  /// The client's `watch` is on its way to the room.
  void begin(conversation_id room, uint64_t request);

  void end(conversation_id room);
  void end_all();

  /// The session has refused a request of the client, because its answer was lost.
  void forget(uint64_t request);

  /// Returns true for the number of a `watch` that the client has not sent.
  static bool is_own(uint64_t request) noexcept;

  /// Call it for each answer, after the client has got it.
  void take(const outgoing& answer);

  void take(const watch_news_ptr& news);

  /// Asks the rooms of these shards again.
  void renew(const unsure& x);

  void tick();

  /// Returns the origin for a request to a room. A watcher's says since when it may read.
  const origin_ptr& origin_for(conversation_id room);

private:
  struct watch {
    conversation_id room;
    uint64_t request = 0; ///< The `watch` that is open; 0: none.
    watch_mode mode = watch_mode::asking;
    bool sees_members = false;
    bool is_doubted = false; ///< The room must be asked again before any news is passed on.
    bool has_missed = false; ///< The client lacks a change of the members or the viewer count.
    uint64_t version = 0;
    seq_t since = 0; ///< The first seq after the watch has begun.
    seq_t first = 0; ///< As in wire::watching.
    seq_t last = 0;  ///< The client has all records or gaps up to here.
    origin_ptr who{};
    std::vector<watch_news_ptr> held{};
  };

  watch* find(conversation_id room);
  bool is_slow() const;
  void ask_again(watch& x);
  void accept(watch& x, wire::watching answer, bool is_renewal);
  void write_held(watch& x);
  void write_news(watch& x, const watch_news& news);
  void write_records(watch& x, const watch_news& news);
  void write(wire::server_body body);

  session_host& host_;
  const origin_ptr& who_;
  std::vector<room_mail>& to_rooms_;
  std::vector<watch> all_;
  uint32_t renewals_ = 0;
};

} // namespace parley::core
