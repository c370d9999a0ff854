#pragma once

#include "actors/core/mail/origin.hpp"
#include "schema/cluster_settings.hpp"
#include "schema/command.hpp"
#include "schema/rows/effect.hpp"

#include <string>
#include <variant>
#include <vector>

// What rooms and inboxes say to the dispatcher of their node, and back. None of it leaves the node.
//
//   room --events_wait--> dispatcher --request--> receiver
//     ^                       |
//     +---place_order: told---+      and then the next events_wait, if there is more

namespace parley {

/// Durable events of a conversation that a webhook has not had.
struct conversation_events {
  /// One of the two of a direct chat.
  struct party {
    std::string name;
    bool sees = true; ///< All of these messages, or else none.
  };

  seq_t from = 0; ///< What lies between the place and this was deleted.
  seq_t to = 0;
  uint64_t last_entry = 0; ///< Of the room's log.
  bool more_messages = false;
  bool more_entries = false;
  std::vector<party> parties{}; ///< None in a room.
  std::string tenant{};
};

/// Events wait for a webhook. A room says so once, and again when it is told or asked.
struct events_wait {
  event_source source;
  webhook_place place;
  std::optional<conversation_events> in{}; ///< Nothing: they are about a person, each in a row.
  uint64_t letter = 0;                     ///< Only the event of this dead letter.
  bool asked = false;                      ///< Answers a question; then perhaps none wait.
};

/// For the room's place of a webhook.
struct place_order {
  enum class verb : uint8_t {
    ask,    ///< What waits?
    told,   ///< The webhook has all before `place`.
    replay, ///< Back to the first message since `place.since`.
    again,  ///< The event of the dead letter `letter`.
    lease,  ///< A worker is to have what begins at `place`, with its lease.
  };

  verb what = verb::ask;
  webhook_place place;
  uint64_t letter = 0;
};

/// The state of a conversation's lease in a feed. A new lease is durable.
struct lease_news {
  event_source source;
  webhook_id feed;
  uint64_t lease = 0;
  time_us until = 0; ///< 0: it was refused, or is over.
};

inline constexpr std::string_view lease_is_over = "the lease of this batch is over";

/// A worker pulls from a feed, or settles a batch of events about a person.
struct worker_request {
  struct settlement {
    feed_cursor cursor;
    std::chrono::seconds keep{}; ///< 0 confirms the batch.
  };

  origin_ptr from;
  uint64_t number = 0;
  webhook_id feed;
  std::variant<wire::pull, settlement> what;
  settings_ptr settings{}; ///< They say whether the feed exists.
};

/// The replay is durable in a conversation.
struct place_set_back {
  conversation_id conversation;
  webhook_id webhook;
};

/// Rows of the dispatcher, for the shard's keeper to write.
struct dispatcher_rows {
  uint64_t token = 0;
  effect what;
};

struct rows_written {
  uint64_t token = 0;
};

/// A shard has this version of the webhooks durably.
struct webhooks_copied {
  shard_id shard;
  uint64_t version = 0;
};

/// This node leads a shard from now on, or not any more.
struct shard_led {
  shard_id shard;
  bool yes = false;
};

/// Webhooks among them are newer ones than the node may know.
using dispatcher_event = std::variant<events_wait, place_set_back, rows_written, webhooks_copied,
                                      shard_led, settings_ptr, command, lease_news, worker_request>;

/// Nobody has asked for it, and it may be lost: the dispatcher's census finds such events.
inline bool is_announcement(const dispatcher_event& x) noexcept {
  auto events = std::get_if<events_wait>(&x);
  return events != nullptr && !events->asked && events->letter == 0;
}

} // namespace parley
