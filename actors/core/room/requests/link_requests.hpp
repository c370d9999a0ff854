#pragma once

#include "actors/core/room/requests/member_requests.hpp"

#include <optional>

namespace parley::core {

/// Links into a room. Who has the code of one comes in, whatever the entrance says. A link ends by
/// time, by uses, when it is revoked, and when its maker is locked or may not invite any more.
class link_requests {
public:
  link_requests(room_state& room, room_log& log, lookups& reads, inbox_checks& checks,
                member_requests& members, moderation_log& trail);

  bool ready(const waiting_request& x, const wire::enter& body);
  bool ready(const waiting_request& x, const wire::change_links& body);

  void decide(const waiting_request& x, const wire::enter& body);
  void decide(const waiting_request& x, const wire::change_links& body);

private:
  bool know_links();
  record::link* find(std::string_view code);
  bool holds(const record::link& x) const;
  std::string_view maker_of(const record::link& x) const;
  complaint make(const origin& from, const wire::change_links& what);
  void revoke(const origin& from, uint64_t id);
  bool may_see(const origin& who, const record::link& x) const;
  void write();

  room_state& room_;
  room_log& log_;
  lookups& reads_;
  inbox_checks& checks_;
  member_requests& members_;
  moderation_log& trail_;
  std::optional<record::links> links_; ///< Once they are read.
};

} // namespace parley::core
