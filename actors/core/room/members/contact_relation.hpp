#pragma once

#include "schema/error.hpp"
#include "schema/record.hpp"

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace parley::core {

/// What is between two users, decided in one place: the room of their direct
/// chat, whose order is that of their changes. So whatever both do at once, both
/// end in one state.
///
///              request                 accept, or the other one requests too
///   nothing ------------> one has asked ------------------------------------> contacts
///      ^ <---------------------+                                                 |
///      |   withdraw, or limits::contact_request_for                              |
///      +------------------------------ remove -----------------------------------+
///
/// Who is rejected or blocked is not told: their request stays for them, and is unheard by the
/// other one. So is each new one during the block, and for limits::contact_pause after a rejection.
/// Contacts stay contacts behind a block.
class contact_relation {
public:
  contact_relation() = default;
  explicit contact_relation(record::pair now) : now_(std::move(now)) {
    // nop
  }

  enum class side : uint8_t { lower, higher };

  static side side_of(user_id user, user_id other) noexcept {
    return user < other ? side::lower : side::higher;
  }

  /// What one side said when it asked; told when they become contacts.
  struct hello {
    side from = side::lower;
    std::string greeting;
  };

  struct outcome {
    ec code = ec::none;
    bool changed = false;        ///< It has another version.
    bool befriended = false;     ///< They are contacts from now on ...
    std::vector<hello> hellos{}; ///< ... and this was said before, in this order.
  };

  /// The row that makes their direct chat is 1 among the changes of both.
  static constexpr uint64_t first_version = 2;

  /// One side does that; not a remark, which is nobody else's business.
  outcome change(side who, wire::contact_change what, std::string_view greeting, time_us now);

  /// It is no news: each list ends their requests by its own clock.
  void forget_old_greetings(time_us now);

  /// A first message stands for a request, which only the other side is shown. Whether it is news.
  bool knock(side who, std::string_view greeting, time_us now);

  /// Takes that back. Whether it is news.
  bool forget_knock(side who);

  /// Notes whom this side has asked: a relation without a chat has no members that would say so.
  /// The note outlasts the request, as the name does in the other one's list.
  void address(side who, user_id to) {
    of(who).addressee = to;
  }

  /// Whom `from` has ever asked; nobody if there was no request.
  user_id addressee_of(user_id from) const;

  /// Withdraws the request of `from`, if it has a greeting and was made at `since` or later. Gives
  /// whom it was for; nobody if there was none.
  user_id forget_greeting(user_id from, time_us since);

  /// A version for another change of the direct chat.
  uint64_t next_version() {
    changed();
    return now_.version;
  }

  bool blocked_by(side who) const noexcept {
    return of(who).blocked;
  }

  bool blocked() const noexcept {
    return now_.lower.blocked || now_.higher.blocked;
  }

  bool contacts() const noexcept {
    return now_.contacts;
  }

  /// How it stands for one side; names nobody.
  record::contact as_seen_by(side who) const;

  const record::pair& state() const noexcept {
    return now_;
  }

private:
  record::pair::side& of(side who) noexcept {
    return who == side::lower ? now_.lower : now_.higher;
  }

  const record::pair::side& of(side who) const noexcept {
    return who == side::lower ? now_.lower : now_.higher;
  }

  static side other(side who) noexcept {
    return who == side::lower ? side::higher : side::lower;
  }

  bool goes_unheard(side who, time_us now) const;
  outcome changed();
  outcome befriend(side last, time_us now);
  outcome request(side who, std::string_view greeting, time_us now);

  record::pair now_;
};

} // namespace parley::core
