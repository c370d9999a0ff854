#pragma once

#include "schema/ids.hpp"
#include "schema/rows/push_rows.hpp"

#include <chrono>
#include <string>

// The way of a push notification (docs/decisions/0057-push-notifications.md). Notes and claims are
// outbox rows. Jobs and results do not leave the node.
//
//   room --missed_messages--> inbox --push_job--> notifier --request--> provider
//                               ^                    |
//                               +----push_result-----+

namespace parley {

/// The user may have missed messages; their part of an outbox row.
struct missed_messages {
  conversation_id conversation;
  uint64_t version = 0;
  record::push_note what; ///< Without its users.
};

/// An outbox row about the owner of a push token.
struct token_news {
  conversation_id conversation; ///< The id of the inbox that wrote the row.
  uint64_t version = 0;
  record::token_claim what;
};

/// The kind of a notification. Payloads have its name as `kind`.
enum class push_kind : uint8_t {
  withdrawal, ///< The conversation's notification is to go. It has no title or text.
  message,
  mention,
  ring,
  deleted, ///< It replaces that of a recalled message.
  badge,   ///< Only the badge has changed. It has no title or text.
  test,    ///< Of an operator. It has no conversation.
};

/// One notification for one device. The notifier answers each job exactly once.
struct push_job {
  user_id user{};
  uint64_t number = 0; ///< Its result has the same.
  std::string user_name{};
  record::push_token to{};
  push_kind kind = push_kind::message;
  conversation_id conversation{};
  seq_t seq = 0;
  uint32_t badge = 0;
  std::string title{}; ///< The sender or the room.
  std::string text{};  ///< As it is to be shown, in up to limits::push_text_bytes.
  bool sounds = false;
  bool others_remain = false; ///< Other conversations of the user have notifications.
  time_us since = 0;          ///< When the message was written, or else the state changed.
  time_us expires = 0;
  std::string sound{}; ///< The name of a sound in the app; empty: the default one.
};

enum class push_outcome : uint8_t {
  sent,
  gone,    ///< The provider no longer knows the token.
  refused, ///< A repeat would be refused too. The token stays.
  later,   ///< The device is to wait.
};

struct push_result {
  uint64_t number = 0;
  push_outcome outcome = push_outcome::later;
  std::chrono::seconds retry_after{}; ///< As the provider asks; 0: it does not.
  std::string reason{};               ///< Of a failure, for operators. It has no token.
};

} // namespace parley
