#pragma once

#include "actors/core/room/lookups.hpp"
#include "actors/core/room/members/audience.hpp"
#include "actors/core/room/room_state.hpp"
#include "actors/core/room/timeline/room_log.hpp"

#include <utility>
#include <vector>

namespace parley::core {

/// Keeps what a room knows of its tenant, its type and the app's word lists fresh, and tells
/// members who are online when their permissions change. A room with none of them reads nothing.
class room_policies {
public:
  using permissions_of_users = std::vector<std::pair<user_id, permission_set>>;

  room_policies(room_state& room, room_log& log, lookups& reads, const audience& online)
      : room_(room), log_(log), reads_(reads), online_(online) {
    // nop
  }

  void share(policy_board& x) noexcept {
    board_ = &x;
  }

  /// Returns true if the policies are known for this request. Reads them if not.
  bool ready(const waiting_request& x) {
    auto is_plain = room_.tenant.empty() && room_.conversation && room_.conversation->type.empty()
                    && !x.from->is_service() && !room_.has_words()
                    && !has_app_words(room_.settings);
    return is_plain || (know_settings(x) && know());
  }

  bool know();

  /// Returns why the tenant takes no request of this user now.
  complaint why_closed(const origin& who) const;

  /// The request is decided: the next one may read the settings again.
  void next() noexcept {
    has_read_settings_ = false;
  }

  /// Returns the permissions of those who are online, if the request may change some.
  permissions_of_users before(const waiting_request& x) const {
    auto may_change =
      wire::is_any<wire::change_room, wire::change_members, wire::set_roster>(x.what.body);
    return may_change ? of_those_online() : permissions_of_users{};
  }

  /// Pushes the permissions of those for whom they have changed since.
  void tell_changes(const permissions_of_users& before);

private:
  permissions_of_users of_those_online() const;
  bool know_settings(const waiting_request& x);

  using owner_function = user_id (*)(std::string_view name);

  bool know(policy_view& view, std::string_view name, owner_function owner_of) {
    return view.is_fresh(name, board_, room_.now.steady) || renew(view, name, owner_of);
  }

  bool renew(policy_view& view, std::string_view name, owner_function owner_of);

  room_state& room_;
  room_log& log_;
  lookups& reads_;
  const audience& online_;
  policy_board* board_ = nullptr;
  bool has_read_settings_ = false;
};

} // namespace parley::core
