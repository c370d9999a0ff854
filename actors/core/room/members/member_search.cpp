#include "actors/core/room/members/member_search.hpp"

#include "schema/limits/watchers.hpp"
#include "schema/words/search_terms.hpp"

#include <algorithm>
#include <memory>

namespace parley::core {

namespace {

/// The read that is under way owns it.
struct member_search : std::enable_shared_from_this<member_search> {
  member_search(const room_state& room, profile_cache& profiles) : room(room), profiles(profiles) {}

  void go_on() {
    auto& all = room.members.members();
    for (auto at = all.upper_bound(after); at != all.end() && found.size() < most;
         after = at++->first) {
      if (!is_listed(at->second))
        continue;
      auto known = profiles.find(at->first);
      if (known == nullptr)
        return read_next();
      if (matches(known->words))
        found.push_back(at->first);
    }
    std::erase_if(found, [this](user_id x) { return room.participant(x) == nullptr; });
    then(std::move(found));
  }

  void read_next() {
    std::vector<user_id> users;
    auto& all = room.members.members();
    for (auto at = all.upper_bound(after);
         at != all.end() && users.size() < limits::members_searched_at_once; ++at)
      if (is_listed(at->second))
        users.push_back(at->first);
    profiles.read(std::move(users), [self = shared_from_this()] { self->go_on(); });
  }

  bool is_listed(const record::member& x) const {
    return x.left == 0 || room.is_direct();
  }

  bool matches(const std::string& words) const {
    auto is_there = [&words](auto& x) { return words.find(x) != std::string::npos; };
    return !beginnings.empty() && std::ranges::all_of(beginnings, is_there);
  }

  const room_state& room;
  profile_cache& profiles;
  std::vector<std::string> beginnings; ///< Each behind a space.
  user_id after;
  size_t most = 0;
  std::function<void(std::vector<user_id>)> then;
  std::vector<user_id> found;
};

} // namespace

void find_members(const room_state& room, profile_cache& profiles, std::string_view prefix,
                  user_id after, size_t most, std::function<void(std::vector<user_id>)> then) {
  auto search = std::make_shared<member_search>(room, profiles);
  for (auto& word : plain_words(prefix))
    search->beginnings.push_back(" " + word);
  search->after = after;
  search->most = most;
  search->then = std::move(then);
  search->go_on();
}

} // namespace parley::core
