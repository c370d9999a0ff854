#pragma once

#include "actors/core/base/fifo.hpp"
#include "actors/core/base/on_demand.hpp"
#include "actors/core/inbox/inbox_io.hpp"
#include "actors/core/inbox/people/contact_book.hpp"
#include "actors/core/inbox/people/contact_index.hpp"
#include "actors/core/inbox/people/presence.hpp"

#include <functional>
#include <optional>
#include <vector>

namespace parley::core {

/// Reads a user's contacts into a contact_book, and keeps their index.
///
/// Presence gets all of them when the inbox wakes. The book of a short list is read when it is
/// first needed. That of an indexed list begins with the exceptions, and gets plain contacts on
/// demand.
class contact_rows {
public:
  /// `opened` follows when the book has all rows but those of plain contacts.
  contact_rows(inbox_state& state, inbox_io& io, presence& people, std::function<void()> opened);

  query first_query() const;

  /// Takes the rows of first_query(). `then` follows when presence has all contacts.
  void start(const std::vector<row>& first, std::function<void()> then);

  /// `then` follows when the book is open, and has the first `count` plain contacts from this id
  /// on. Calls end in their order.
  void read(user_id from, size_t count, std::function<void()> then);

  /// Puts the rows of these users as the book has them.
  void put(const std::vector<user_id>& users, effect& to);

  /// Includes the rows that were not read.
  size_t count(wire::contact_list which) const;

  contact_book& book() {
    return *book_;
  }

  const contact_book& book() const {
    return *book_;
  }

private:
  struct reader {
    user_id from;
    size_t count = 0;
    std::function<void()> then;
  };

  struct long_list {
    contact_index index;
    std::vector<user_id> unloaded; ///< The plain contacts that the book lacks. Sorted.
  };

  void load_index(std::function<void()> then);
  void load_exceptions(std::function<void()> then);
  void rebuild_index(std::function<void()> then);
  void write_index();
  void open_indexed(const std::function<void()>& then);
  std::optional<query> query_for(const reader& x) const;
  void take(const std::vector<row>& found);
  void serve_readers();

  inbox_state& state_;
  inbox_io& io_;
  presence& people_;
  std::function<void()> opened_;
  on_demand<contact_book> book_;
  on_demand<long_list> long_;
  fifo<reader> readers_;
  bool is_open_ = false;
  bool is_serving_ = false;
};

} // namespace parley::core
