#pragma once

#include "actors/core/room/lookups.hpp"

#include <functional>
#include <map>
#include <string>
#include <vector>

namespace parley::core {

/// The profiles of a room's senders and members, as they were up to limits::room_profiles_for ago.
/// Accounts lie in other shards, so the room goes on while it reads them.
class profile_cache {
public:
  struct entry {
    std::string name{}; ///< Empty if the account is closed, or could not be read.
    record::profile profile{};
    bool service = false;
    bool is_unreadable = false; ///< Its shard did not answer.
    std::string words{};        ///< As searchable_words() returns them.
    std::chrono::microseconds read_at{};
  };

  profile_cache(room_state& room, lookups& reads) : room_(room), reads_(reads) {}

  /// Returns null if the user has to be read.
  const entry* find(user_id user) const;

  /// Reads the users that are not known, and then calls `then`.
  void read(std::vector<user_id> users, std::function<void()> then);

  /// Reads all these users from their leaders, and then calls `then`.
  void refresh(std::vector<user_id> users, std::function<void()> then);

  /// Adds the user's profile if it is known. It points into the cache.
  void add_profile(user_id user, std::vector<wire::user_profile>& to) const;

private:
  void load(std::vector<user_id> users, std::function<void()> then, bool latest);
  void forget_old();

  room_state& room_;
  lookups& reads_;
  std::map<user_id, entry> known_;
  std::chrono::microseconds swept_at_{};
};

/// Returns the plain words of a text, each behind a space, so that " " + prefix finds them.
std::string searchable_words(std::string_view text);

} // namespace parley::core
