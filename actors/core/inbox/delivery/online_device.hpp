#pragma once

#include "actors/core/base/fifo.hpp"
#include "actors/core/inbox/delivery/device_window.hpp"
#include "actors/core/mail/actions.hpp"
#include "actors/core/mail/sent_profiles.hpp"

#include <algorithm>
#include <string>
#include <unordered_map>
#include <vector>

namespace parley::core {

/// How far one device is in one conversation.
struct device_progress {
  seq_t sent = 0;
  seq_t acked = 0;
  seq_t written = 0;
  bool queued = false; ///< Stands in online_device::behind.
  bool placed = false; ///< The device has said in this session where it is.
  seq_t announced = 0; ///< Start of the stay that the device was told of last ...
  std::chrono::microseconds announced_at{}; ///< ... and when.
  seq_t heard = 0;                          ///< Most that the device itself said it holds.
  seq_t began = 0;                          ///< Where it was when it was new.
  seq_t pushed = 0;                         ///< Most that was pushed, also before a resend.
  seq_t skip_to = 0;                        ///< A long backlog before this seq is not pushed.
};

/// A device that is online.
struct online_device {
  device_id id;
  origin_ptr who;
  std::chrono::microseconds resend_at = never;
  unsigned tries = 0;
  bool seeded = true;
  bool is_seeding = false;
  bool cursors_loaded = false;
  bool backlog_read = false; ///< It lacks no message of a resting conversation.
  bool taken_back = false;   ///< Another life of this inbox logged it in.
  bool away = false;         ///< Nobody is at it, it says.
  bool cut_off = false;      ///< Its node cannot be reached.
  bool outrun = false;       ///< The conversation of the last page grew while that was read.
  conversation_id reading;
  device_window window;
  fifo<conversation_id> behind;
  std::unordered_map<conversation_id, device_progress> conversations;
  std::vector<user_id> unsaid;  ///< Whose presence changed while the device was slow.
  std::vector<user_id> watched; ///< Users of whom it wants to be told.
  sent_profiles profiles;
  time_us away_since = 0; ///< When it was used before this login.
  uint64_t login_request = 0;
  std::string token;                    ///< For the answer to a login by password.
  uint64_t seeded_at = 0;               ///< As in record::device.
  std::vector<wire::cursor> resume;     ///< Sorted. It is kept until its conversations are active.
  std::vector<conversation_id> removed; ///< These have left the list since the login.

  /// From so many on, any conversation counts as removed.
  static constexpr size_t max_removed = 256;

  /// Returns true if the device may have got messages of this unlisted conversation.
  bool may_have_got(conversation_id unlisted) const {
    return taken_back || removed.size() >= max_removed
           || std::ranges::count(removed, unlisted) != 0;
  }

  /// Whether it is known how far it is.
  bool is_ready() const noexcept {
    return cursors_loaded && seeded;
  }
};

} // namespace parley::core
