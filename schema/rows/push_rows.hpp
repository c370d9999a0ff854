#pragma once

#include "schema/frame.hpp"
#include "schema/ids.hpp"

#include <string>
#include <vector>

// The rows of push notifications in record.capnp, as plain values.

namespace parley::record {

enum class token_kind : uint16_t { token, fid, subscription };

/// Where a provider reaches a device, and how the device wants its notifications.
struct push_token {
  std::string app{};
  token_kind kind = token_kind::token;
  std::string address{};    ///< The token, the installation id, or the URL of a subscription.
  std::string public_key{}; ///< Of a subscription: the 65 bytes of p256dh.
  std::string secret{};     ///< Of a subscription: the 16 bytes of auth.
  bool voip = false;
  bool hide_text = false;
  bool data_only = false;
  std::string message_words{}; ///< These three are empty for English.
  std::string deleted_words{};
  std::string call_words{};
  time_us since = 0;            ///< When it was last set.
  bool thread_mentions = false; ///< They count in the badge.

  friend bool operator==(const push_token&, const push_token&) = default;
};

struct push_device {
  device_id id{};
  time_us created = 0; ///< As in the account. The entry counts while that has such a device.
  std::vector<push_token> tokens{}; ///< One for messages, and one for VoIP.
  uint32_t hour = 0;
  uint8_t registrations = 0;   ///< How often it has set a token in that hour since 1970.
  time_us fcm_refilled_at = 0; ///< When it has FCM's whole burst of notification messages again.
};

/// As wire::quiet_hours. Without a zone there are none.
struct quiet_hours {
  std::string from{};
  std::string to{};
  std::string zone{};
};

struct push_user {
  std::vector<push_device> devices{};
  record::quiet_hours quiet_hours{};
};

/// A device has a push token. As a row it names the token's owner.
struct token_claim {
  enum class verb : uint16_t {
    claim,
    release,
    drop, ///< To the user: another device has the token now.
  };

  token_id token{};
  user_id user{};
  device_id device{};
  time_us since = 0;
  verb what = verb::claim;
};

/// Members may have missed messages of a conversation.
struct push_note {
  seq_t seq = 0;
  time_us due = 0;      ///< The outbox relay delivers it from then on.
  bool ring = false;    ///< The message `seq` is a call.
  bool crowded = false; ///< The room is so large that only mentions notify.
  std::vector<user_id> users{};
  bool fan_out = false; ///< The note is also for all members whose ids follow `after`.
  user_id after{};

  bool empty() const noexcept {
    return users.empty() && !fan_out;
  }
};

enum class alert_kind : uint16_t { withdrawal, message, mention, ring, deleted };

/// The kind of push that a device needs. Each includes those before it.
enum class need : uint16_t { badge, silent, sound };

/// A device that does not have the state of a conversation yet.
struct lack {
  device_id device{};
  record::need need = need::badge;
  uint8_t failures = 0;
  time_us not_before = 0;
};

/// The notification and badge share of a conversation with unread messages. It has no text and no
/// name.
struct alerted {
  alert_kind kind = alert_kind::withdrawal;
  seq_t shown = 0;    ///< 0: none.
  seq_t highest = 0;  ///< The highest seq that was shown.
  seq_t noted = 0;    ///< Messages up to here were considered.
  uint32_t share = 0; ///< Its part of the badge.
  bool crowded = false;
  time_us changed = 0; ///< When devices were last to be told something new.
  time_us mention_sounded = 0;
  time_us review_at = 0; ///< When it has to be reviewed; 0: it is up to date.
  std::vector<lack> lacking{};
  bool uncounted = false; ///< The user got a first token at `changed`; older messages only count.
  seq_t accepted = 0;     ///< The last message whose notification a provider has accepted.
  std::string failure{};  ///< Why the last attempt for `shown` has failed.
  uint32_t thread_share = 0; ///< Its mentions in thread-only replies.
};

frame encode(const push_user& x);
frame encode(const token_claim& x);
frame encode(const alerted& x);

} // namespace parley::record
