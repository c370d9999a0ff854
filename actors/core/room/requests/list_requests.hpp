#pragma once

#include "actors/core/room/lookups.hpp"
#include "actors/core/room/members/audience.hpp"
#include "actors/core/room/members/profile_cache.hpp"
#include "actors/core/room/timeline/room_log.hpp"

namespace parley::core {

/// Lists of people: members, those who ask to join, are banned or invited, and those who have read
/// a message.
class list_requests {
public:
  list_requests(room_state& room, room_log& log, lookups& reads, const audience& online,
                std::function<profile_cache&()> profiles);

  void decide(const waiting_request& x, const wire::get_room& body);
  void decide(const waiting_request& x, const wire::list_members& body);
  void decide(const waiting_request& x, const wire::list_readers& body);

private:
  static size_t limit_of(const wire::list_members& x);
  void show_members(const waiting_request& x, std::vector<user_id> users);
  std::vector<user_id> by_id_after(user_id after, size_t most) const;
  std::vector<user_id> newest_after(user_id after, size_t most) const;
  wire::members_page page_with_settings(const origin& from) const;
  void list_outsiders(const waiting_request& x, const wire::list_members& body);
  void show_readers(const waiting_request& x, const wire::list_readers& body, const rows& found);

  room_state& room_;
  room_log& log_;
  lookups& reads_;
  const audience& online_;
  std::function<profile_cache&()> profiles_; ///< Allocates it on first use.
};

} // namespace parley::core
