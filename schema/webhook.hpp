#pragma once

#include "schema/event_type.hpp"
#include "schema/fact.hpp"
#include "schema/frame.hpp"
#include "schema/ids.hpp"
#include "schema/operations.hpp"
#include "schema/push_app.hpp"
#include "schema/rights.hpp"
#include "schema/wire.hpp"

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

// webhook.capnp as plain values, and what filters let through.

namespace parley {

/// The URL of a webhook whose requests `parleyctl webhook listen` fetches.
inline constexpr std::string_view listener_url = "parleyctl:listen";

/// Stands among the kinds of a filter for all that is no custom content.
inline constexpr std::string_view plain_kind = "text";

/// An extra of events, next to wire::with_people: the room's key, tags and data.
inline constexpr std::string_view with_room = "room";

struct webhook {
  webhook_id id{};
  std::string url{};
  bool by_key = false; ///< An API key set the URL, not an operator.

  // Filters; an empty one lets everything through.
  std::vector<std::string> events{};
  std::vector<conversation_id> rooms{};
  std::vector<std::string> users{};
  std::vector<std::string> kinds{};

  bool content = true;   ///< Or only ids leave the cluster.
  std::string own_key{}; ///< SERVICE/KEY: what that API key wrote is left out.
  bool off = false;      ///< Its events wait.

  bool before_send = false; ///< It is asked before something is stored, and gets no events.
  bool fails_open = false;  ///< Without its answer everything is allowed.
  uint32_t timeout_ms = 0;

  std::string secret{};
  std::string old_secret{}; ///< Signs too ...
  time_us old_until = 0;    ///< ... until then.

  uint64_t replays = 0;     ///< How many there were; the last one goes back to ...
  time_us replay_since = 0; ///< ... then.

  bool pull = false;               ///< It is a feed: it has no URL, and workers pull its events.
  std::vector<std::string> tags{}; ///< A filter: rooms with one of these.
  std::vector<std::string> with{}; ///< The extras of its events.
  std::string tenant{};            ///< A filter: only what belongs to this tenant.
  std::string name{};              ///< Its name in a setup file.

  // What follows from the above, once settle() was called.
  event_set wanted = 0;
  std::vector<user_id> user_ids{};
  device_id own_device{};

  void settle();

  bool wants(event_type x) const noexcept {
    return (wanted & set_of(x)) != 0;
  }

  bool covers(conversation_id x) const noexcept;
  bool covers(user_id x) const noexcept;
  bool covers(const wire::content& x) const noexcept;
  bool covers_tags(const std::vector<std::string>& of_room) const noexcept;
  bool covers_tenant(std::string_view x) const noexcept {
    return tenant.empty() || tenant == x;
  }

  bool has_extra(std::string_view word) const noexcept;

  friend bool operator==(const webhook&, const webhook&) = default;
};

/// The messages and entries of a room's log that were written while a webhook's filters left the
/// conversation out.
struct webhook_gap {
  static constexpr uint64_t open = UINT64_MAX;

  seq_t seq = 0;
  uint64_t entry = 0;
  seq_t end_seq = open; ///< The first one behind the gap.
  uint64_t end_entry = open;

  friend bool operator==(const webhook_gap&, const webhook_gap&) = default;
};

/// Where a webhook goes on in a conversation.
struct webhook_place {
  webhook_id webhook{};
  seq_t seq = 0;
  uint64_t entry = 0;              ///< Of the room's log.
  time_us since = 0;               ///< The next event is not older.
  uint64_t replay = 0;             ///< That has set it back; 0: none.
  uint64_t lease = 0;              ///< In a feed, a worker has the next events ...
  time_us leased_until = 0;        ///< ... until then.
  std::vector<webhook_gap> gaps{}; ///< Those that lie ahead, oldest first.

  friend bool operator==(const webhook_place&, const webhook_place&) = default;
};

/// A worker gives this back for a batch of a feed.
struct feed_cursor {
  event_source source;
  uint64_t lease = 0;
  seq_t seq = 0; ///< The place behind the batch. Events about a person have none.
  uint64_t entry = 0;
  time_us since = 0;

  bool is_of_person() const noexcept {
    return seq == 0;
  }

  std::string bytes() const;

  /// Returns nothing if the bytes are no cursor.
  static std::optional<feed_cursor> from(std::string_view bytes);
};

/// An event about a person, until a webhook has it; or a dead letter.
struct stored_event {
  event_type type = event_type::message_created;
  time_us time = 0;
  facts what{};        ///< None if the event is in a conversation.
  uint16_t status = 0; ///< With which the receiver has refused it ...
  time_us refused = 0; ///< ... then.
  uint64_t timer = 0;  ///< Identifies the timer that caused it; 0: none did.
};

// What tells an event from others of its source: a seq, or with one of these bits something else.
// DO NOT CHANGE: it is on disk.
inline constexpr uint64_t event_of_log = uint64_t{1} << 63;    ///< An entry of the room's log.
inline constexpr uint64_t event_of_person = uint64_t{1} << 62; ///< A time.
inline constexpr uint64_t event_of_loss = uint64_t{1} << 61;   ///< The first seq that was lost.

/// As receivers see it: SOURCE/SEQ, SOURCE/log/ENTRY, SOURCE/user/TIME or SOURCE/lost/SEQ.
/// A restore gives numbers out a second time, so an event after `restored` has /TIME behind that.
/// The event of a timer is SOURCE/timer/TIMER, also if the timer fires again after a restore.
std::string event_id(event_source of, uint64_t number, time_us time, time_us restored,
                     uint64_t timer = 0);

frame encode(const std::vector<webhook_place>& xs);
frame encode(const stored_event& x);

/// Null if the bytes are malformed.
std::optional<std::vector<webhook_place>> decode_places(std::string_view bytes);
std::optional<stored_event> decode_stored_event(std::string_view bytes);

} // namespace parley
