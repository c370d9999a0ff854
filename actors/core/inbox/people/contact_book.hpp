#pragma once

#include "actors/core/mail/actions.hpp"
#include "schema/record.hpp"

#include <array>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

namespace parley::core {

/// One user's contacts, who asked and was asked, whom the user blocks: what the
/// rooms of the direct chats decided, newest version each, and the user's remarks.
class contact_book {
public:
  void load(record::contact x);

  /// Takes what is news; null if it is not. News without a name leave the one that is known.
  const record::contact* learn(const record::contact& x);

  /// Null if nothing is between the two. The remark on a request that ran out can be deleted.
  const record::contact* remark(user_id user, std::string_view text);

  /// Ends requests that nobody answered in time; gives who it was.
  std::vector<user_id> expire(time_us now);

  /// If too many have asked the user, ends the request of another one than `asker`: the oldest of a
  /// young account, or else the oldest. Gives who it was.
  std::vector<user_id> make_place_for(user_id asker, time_us now);

  /// Forgets what says nothing any more, into `out`.
  void forget(user_id own, time_us now, effect& out);

  /// When the next request ends, by the wall; nothing if there is none.
  std::optional<time_us> next_end() const;

  const record::contact* find(user_id user) const;

  size_t count(wire::contact_list which) const {
    return counts_[static_cast<size_t>(which)];
  }

  wire::contacts_page page(const wire::list_contacts& x) const;

  auto begin() const {
    return rows_.begin();
  }

  auto end() const {
    return rows_.end();
  }

private:
  using by_age = std::set<std::pair<time_us, user_id>>;

  void end_request(user_id of, time_us at);

  /// Into the counts and orders below, and out of them before it changes.
  void enter(const record::contact& x);
  void withdraw(const record::contact& x);

  std::map<user_id, record::contact> rows_;
  std::array<size_t, 4> counts_{}; ///< Of each list.
  by_age open_;                    ///< Requests.
  by_age silent_;                  ///< Rows that say nothing any more.
};

/// As its devices are shown it; points into `x`.
wire::contact show_contact(const record::contact& x);

} // namespace parley::core
