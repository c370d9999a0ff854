#pragma once

#include "actors/core/keeper/shard/held_copies.hpp"

namespace parley::core {

/// Services read and confirm the notices of a shard, which the users' inboxes write
/// (core/inbox/notification_feed.hpp).
class notice_requests {
public:
  notice_requests(writer_io& io, held_copies& copies) : io_(io), copies_(copies) {}

  /// Whether the operator wants notices.
  void keep(bool yes) noexcept {
    keeps_ = yes;
  }

  void decide(const waiting_request& x, const wire::read_notices& body);
  void decide(const waiting_request& x, const wire::confirm_notices& body);

private:
  void show(const waiting_request& x, const std::vector<record::notification>& notices,
            const rows& named);

  writer_io& io_;
  held_copies& copies_;
  bool keeps_ = false;
};

} // namespace parley::core
