#pragma once

#include "actors/core/base/rate_limit.hpp"
#include "actors/core/inbox/inbox_io.hpp"
#include "actors/core/inbox/inbox_state.hpp"

namespace parley::core {

/// Finds other users and rooms for this user: profiles by name, and the entries of a directory. It
/// reads the rows of other shards, and wakes no inbox or room.
class finder {
public:
  finder(inbox_state& state, inbox_io& io) : state_(state), io_(io) {
    // nop
  }

  void decide(const waiting_request& x, const wire::ask_people& body);
  void decide(const waiting_request& x, const wire::find_people& body);
  void decide(const waiting_request& x, const wire::find_rooms& body);
  void decide(const waiting_request& x, const wire::browse_rooms& body);

  /// The session has put the id of the key's room into `text`.
  void decide(const waiting_request& x, const wire::resolve& body);

private:
  /// `then` gets the rows. If they cannot be read, the request is refused.
  void read(const waiting_request& x, std::vector<query> queries,
            std::function<void(const rows&)> then);

  /// Answers with the users or rooms whose words begin with those of the request.
  template <class Id, class Row>
  void search(const waiting_request& x, const wire::directory_search& body);

  complaint choose_directory(const origin& from, std::string& directory) const;
  bool lists_for(const origin& who, const record::conversation& room) const;

  /// Refuses the request if the user searches too often.
  bool admits_search(const waiting_request& x);

  inbox_state& state_;
  inbox_io& io_;
  rate_limit searches_;
};

/// Refuses a request about strangers from a user who is probing.
void refuse_probing(const waiting_request& x, inbox_io& io);

} // namespace parley::core
