#pragma once

#include "actors/core/inbox/inbox_io.hpp"
#include "actors/core/inbox/people/presence_book.hpp"
#include "actors/core/inbox/people/presence_pace.hpp"
#include "schema/identity.hpp"

#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace parley::core {

/// How the user is, as far as others may see it, and how others are.
///
///   devices -> pace -> greet (contacts), tell (users who want to be told) -> their inboxes
///   greet, ask, tell <- their inboxes -> answer, and pushes to devices
///
/// Each note says all that one of the two knows: how its user is for the other one, and whether
/// that user wants to be told. So whatever is lost, the next one heals.
class presence {
public:
  presence(inbox_state& state, inbox_io& io);

  /// A device came, went, or said something else of itself.
  void changed();

  /// While the inbox wakes. The ids are sorted and new, and none is blocked.
  void add_contacts(const std::vector<user_id>& users) {
    people_.add_contacts(users);
  }

  /// What is between the user and another one changed.
  void on(const record::contact& x);

  void on(const presence_note& x);
  void decide(const waiting_request& x, const wire::set_presence& body);
  void decide(const waiting_request& x, const wire::ask_presence& body);

  /// Devices of a node that cannot be reached count as gone for others, not for delivery: they may
  /// be well, and be back with the link. Whether that leaves the user without any.
  bool lose_sight(const reachable& x);

  /// Others may have another inbox now, which does not know yet how they are.
  void resync(const unsure& x);

  /// To a device that has just come.
  void show_all(online_device& to);

  /// To one that was slow, and may be no more.
  void show_unsaid(online_device& to);

  /// The device goes.
  void forget(online_device& x);

  void tick();
  std::chrono::microseconds deadline() const noexcept;

  /// Whether others are still to be told of a change.
  bool idle() const noexcept {
    return pace_.deadline() == never;
  }

  /// Null for a user with whom there is nothing.
  const acquaintance* find(user_id x) {
    return people_.find(x);
  }

  /// The same by name, which is hashed only if there is anybody to find.
  const acquaintance* find_named(std::string_view name) {
    return people_.empty() ? nullptr : find(user_of(name));
  }

  bool is_contact(user_id x) {
    return is_among(x, wire::audience::contacts);
  }

  bool has_blocked(user_id x) {
    auto known = find(x);
    return known != nullptr && known->blocked;
  }

  /// All whom the user has blocked; null if nobody.
  const std::shared_ptr<const std::vector<user_id>>& blocked();

  /// Whether this user is among those for whom a setting of the user holds.
  bool is_among(user_id x, wire::audience who);

  /// When the user was last seen, as somebody who is blocked now will know it for good.
  time_us last_seen_by(user_id x);

private:
  /// Somebody asks how others are, and waits for what these say.
  struct inquiry {
    struct person {
      user_id user;
      std::string name;
      wire::presence_state state = wire::presence_state::offline;
      time_us last_seen = 0;
      bool known = false;
      bool too_many_watchers = false;
    };

    waiting_request asked;
    std::vector<person> people;
    std::chrono::microseconds until; ///< Then nobody waits for it any more.
  };

  // How the user is.
  void tell();
  void write_note(const acquaintance& to, note_kind kind, bool shard_is_full = false);
  bool present() const noexcept;
  time_us last_seen() const noexcept;
  void change_visibility(const waiting_request& x, wire::visibility to);

  // How others are.
  void becomes(acquaintance& x, wire::presence_state to, time_us last_seen);
  void watch(online_device& by, user_id whom);
  void unwatch(online_device& by, user_id whom);
  void ask_doubtful();
  void show(const acquaintance& x);
  void show(online_device& to, const acquaintance& x);

  // Inquiries.
  void inquire(inquiry& x);
  void inquire_again();
  void learn(const presence_note& x);
  void answer_inquiries();

  inbox_state& state_;
  inbox_io& io_;
  presence_pace pace_;
  presence_book people_;
  std::shared_ptr<const std::vector<user_id>> blocked_;
  bool blocks_changed_ = false; ///< Since `blocked_` was made.
  std::vector<inquiry> inquiries_;
  std::chrono::microseconds ask_at_ = never;     ///< Users who did not say that it is still so.
  std::chrono::microseconds inquire_at_ = never; ///< Again.
};

} // namespace parley::core
