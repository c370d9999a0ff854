#pragma once

#include "actors/contracts.hpp"

#include <tsl/robin_map.h>

#include <utility>
#include <vector>

namespace parley {

/// What the outgoing router knows of a session besides its handle: the narrow way to its
/// client, without a message, and for operators how it is.
class parcel_sink {
public:
  virtual ~parcel_sink() = default;

  /// Writes what is in the parcel, if nothing else is to be done and nothing is on
  /// its way to the session that must come first. If not, it must be sent.
  virtual bool take(parcel& x) = 0;

  /// It is this one's turn to log in; false if it does not want to any more.
  virtual bool log_in_now() = 0;

  virtual actor_info show() const = 0;
  virtual facts describe() const = 0;
};

/// The sessions of an I/O thread, by id: they enter and leave, the outgoing router finds
/// them. Nobody else may touch it, and no other thread.
class session_book {
public:
  struct entry {
    session_actor who;
    parcel_sink* sink;
  };

  void open(session_id id, session_actor who, parcel_sink* sink) {
    sessions_.insert_or_assign(id, entry{std::move(who), sink});
  }

  void close(session_id id) {
    sessions_.erase(id);
  }

  /// Nothing if there is no such session.
  const entry* find(session_id id) const {
    auto at = sessions_.find(id);
    return at == sessions_.end() ? nullptr : &at->second;
  }

  size_t size() const noexcept {
    return sessions_.size();
  }

  template <class Visit>
  void for_each(Visit visit) const {
    for (auto& [id, x] : sessions_)
      visit(x);
  }

  std::vector<session_id> all() const {
    std::vector<session_id> result;
    result.reserve(sessions_.size());
    for (auto& [id, x] : sessions_)
      result.push_back(id);
    return result;
  }

private:
  /// Flat, and of a prime size: the ids of one thread have the same low bits.
  tsl::robin_pg_map<session_id, entry> sessions_;
};

} // namespace parley
