#pragma once

#include "actors/core/mail/mail_codec.hpp"

#include <map>
#include <vector>

namespace parley {

/// A life of a room, inbox or relay: its writer, and the epoch in which it began.
struct life {
  writer_id writer;
  uint64_t epoch = 0;
};

/// Mail for rooms of one shard, in order.
struct room_mails {
  std::vector<room_mail> items;
};

/// Mail for inboxes of one shard, in order.
struct inbox_mails {
  std::vector<inbox_mail> items;
};

/// Mail for another node, in order.
struct node_mails {
  std::vector<node_mail> items;
};

/// Mail from another node for one shard, in order. If this node does not lead it is not sent on to
/// a third, for they might send it round for ever.
struct arrived_mails {
  std::vector<node_mail> items;
};

/// What came from another node, by who gets it here.
struct sorted_mail {
  std::vector<parcel> parcels;   ///< For sessions.
  std::vector<outcome> outcomes; ///< For operators.
  std::map<shard_id, arrived_mails> shards;
};

sorted_mail sort_mail(std::vector<node_mail>&& mails);

} // namespace parley
