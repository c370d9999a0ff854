#pragma once

#include "actors/core/access/caller.hpp"
#include "actors/core/room/members/people.hpp"
#include "actors/core/room/timeline/room_log.hpp"

#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

namespace parley::core {

/// For a request that names a user, from somebody who has tried too many names or is confined.
void refuse_probe(const waiting_request& x, room_log& log);

/// What inboxes say of the users and files that the request at the front of a room names. Each
/// question is repeated until it is answered, or its request is refused.
class inbox_checks {
public:
  explicit inbox_checks(room_state& room) : room_(room) {
    // nop
  }

  /// Whether the user's inbox has said how they are; asks if not. `host` is who names them.
  bool know_user(user_id user, user_id host);
  bool know_users(const std::vector<std::string_view>& names, user_id host);

  /// The same for users of no tenant. From then on they and the room's tenant see each other's
  /// profiles.
  bool know_outsiders(const std::vector<std::string_view>& names, user_id host);

  /// The same, and each also says whether they have blocked one of the others.
  bool know_blocks_among(const std::vector<std::string_view>& names, user_id host);

  /// The same for who asks, whose inbox counts the people whom the request reaches, or its report.
  /// Comes before all other questions.
  bool know_host(user_id host, const std::vector<std::string_view>& reaches,
                 const record::report_made& report = {});

  /// Whether a request that names other users is within the limits of who asks. Refuses it if not.
  bool admits(const waiting_request& x, room_log& log) const;

  /// Whether the request may add this user, or begin a relation. Refuses it if not.
  bool may_reach(const waiting_request& x, const person& whom, room_log& log) const;

  /// Whether each user whose inbox was asked can be named in another conversation. Refuses the
  /// request if not.
  bool may_name_users(const waiting_request& x, room_log& log) const;

  /// Whether the user's inbox has said of each file that `x` names if they have it.
  /// With `bound`, only the files of the tenant's own accounts exist.
  bool know_file(user_id user, const wire::content& x, bool bound = false);

  /// False if nobody asked.
  bool take(const user_checked& x);
  bool take(const file_checked& x);

  /// As the inbox said; no such user if it said nothing.
  const user_checked& of(user_id user) const;

  /// Returns the account of a user whose inbox has answered, for make_caller().
  account_status status_of(user_id user, std::string_view name = {}) const;

  /// Returns true if the user's inbox was asked, and has no account for this room's tenant.
  bool is_nobody(user_id user) const {
    return users_.contains(user) && !of(user).exists && !of(user).closed;
  }

  /// Whether the user may send a content with these files.
  ec may_name(user_id user, const wire::content& x) const;

  /// If an open question is for a shard that does not answer, drops them all and returns that
  /// shard. The request must be refused then, because all later ones of the room wait behind it.
  std::optional<shard_id> give_up();

  /// The request is decided: the next one asks anew.
  void forget();

  /// Nobody waits for ever for a file of a user whose shard cannot be reached: then it is `retry`.
  void ask_again();
  std::chrono::microseconds deadline() const noexcept;

private:
  using named_file = std::pair<user_id, file_ref>;

  bool know(user_id user, check_user question);
  void await_answers(unsigned repeats);

  room_state& room_;
  std::map<user_id, user_checked> users_;
  std::map<user_id, check_user> asked_users_;
  std::map<named_file, ec> files_; ///< Why they cannot be named.
  std::map<named_file, check_file> asked_files_;
  std::chrono::microseconds asked_files_at_ = never; ///< Nothing was heard since.
  std::chrono::microseconds repeat_at_ = never;
  unsigned repeats_ = 0;
  std::chrono::microseconds give_up_at_ = never; ///< Unless another user's inbox answers.

  /// Requests that name users of these shards are refused at once. They still ask, so the first one
  /// after a shard's return removes it.
  shard_mask silent_shards_ = 0;
  std::chrono::microseconds silent_until_{};
};

} // namespace parley::core
