#pragma once

#include "actors/core/inbox/inbox_io.hpp"
#include "actors/core/inbox/people/contact_rows.hpp"
#include "actors/core/inbox/people/presence.hpp"

#include <algorithm>
#include <functional>
#include <vector>

namespace parley::core {

/// The contacts of the user. What is between two users is decided in the room of their direct chat;
/// here is what one of them sees of it.
class user_contacts {
public:
  user_contacts(inbox_state& state, inbox_io& io, presence& people);

  query first_query() const {
    return rows_.first_query();
  }

  /// Takes the rows of first_query(). `then` follows when presence has all contacts.
  void start(const std::vector<row>& first, std::function<void()> then) {
    rows_.start(first, std::move(then));
  }

  /// News of that room; `changed` follows if they are not old, with whether a block began
  /// or ended.
  void take(const contact_news& x, std::function<void(bool)> changed);

  void decide(const waiting_request& x, const wire::change_contact& body);
  void decide(const waiting_request& x, const wire::list_contacts& body);
  void decide(const waiting_request& x, const wire::list_blocks& body);

  /// Deletes all of the user's remarks; `then` follows when that is durable.
  void forget_remarks(std::function<void()> then);

  /// Reads them first, if need be: few connections ever look at them.
  void when_known(std::function<void()> then) {
    rows_.read({}, SIZE_MAX, std::move(then));
  }

  /// The same, but only for is_full().
  void when_counted(std::function<void()> then) {
    rows_.read({}, 0, std::move(then));
  }

  /// Whether the list has no place for another one.
  bool is_full(wire::contact_list which, size_t most) const {
    return rows_.count(which) >= most;
  }

  /// Whether `is` holds for one of them, once they are known.
  template <class Is>
  bool any(Is is) const {
    return std::ranges::any_of(rows_.book(), [&is](const auto& x) { return is(x.second); });
  }

  /// Sets the deadline by the request that ends first.
  void expect_next();

  /// Ends requests that nobody answered in time.
  void tick();
  std::chrono::microseconds deadline() const noexcept {
    return expire_at_;
  }

private:
  void expire_and_forget();
  void write(effect change, std::vector<user_id> who, std::function<void()> then);

  inbox_state& state_;
  inbox_io& io_;
  presence& people_;
  contact_rows rows_;
  std::chrono::microseconds expire_at_ = never;
};

} // namespace parley::core
