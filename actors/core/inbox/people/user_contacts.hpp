#pragma once

#include "actors/core/base/on_demand.hpp"
#include "actors/core/inbox/inbox_io.hpp"
#include "actors/core/inbox/people/contact_book.hpp"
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

  /// News of that room; `changed` follows if they are not old, with whether a block began
  /// or ended.
  void take(const contact_news& x, std::function<void(bool)> changed);

  void decide(const waiting_request& x, const wire::change_contact& body);
  void decide(const waiting_request& x, const wire::list_contacts& body);
  void decide(const waiting_request& x, const wire::list_blocks& body);

  /// Deletes all of the user's remarks; `then` follows when that is durable.
  void forget_remarks(std::function<void()> then);

  /// Reads them first, if need be: few connections ever look at them.
  void when_known(std::function<void()> then);

  /// Whether the list has no place for another one.
  bool is_full(wire::contact_list which, size_t most) const {
    return book_->count(which) >= most;
  }

  /// Whether `is` holds for one of them, once they are known.
  template <class Is>
  bool any(Is is) const {
    return std::any_of(book_->begin(), book_->end(), [&is](const auto& x) { return is(x.second); });
  }

  /// Sets the deadline by the request that ends first.
  void expect_next();

  /// Ends requests that nobody answered in time.
  void tick();
  std::chrono::microseconds deadline() const noexcept {
    return expire_at_;
  }

private:
  void load(const std::vector<row>& found);
  void write(effect change, std::vector<user_id> who, std::function<void()> then);

  inbox_state& state_;
  inbox_io& io_;
  presence& people_;
  on_demand<contact_book> book_;
  bool known_ = false;
  std::vector<std::function<void()>> waiting_; ///< Until they are known.
  std::chrono::microseconds expire_at_ = never;
};

} // namespace parley::core
