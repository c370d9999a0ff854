#include "actors/core/room/timeline/late_writes.hpp"

#include "schema/codec.hpp"

#include <memory>
#include <utility>

namespace parley::core {

namespace {

constexpr ordinal_t unreadable = UINT64_MAX;

} // namespace

/// A write that reads nothing need not be late if its author has read all messages anyway.
seq_t late_writes::last_seen(user_id author, seq_t unseen_from) const {
  auto member = unseen_from == 1 ? room_.members.current(author) : nullptr;
  return member != nullptr ? member->truly.read : unseen_from - 1;
}

/// A user's event moves their receipt, but reads nothing.
bool late_writes::has_seen_all(user_id author, seq_t unseen_from) const {
  return unseen_from > room_.head || room_.ordinal == 0
         || (author == last_author_ && last_seq_ == room_.head)
         || (last_seen(author, unseen_from) == seen_ && seen_ordinal_ == room_.ordinal
             && (unseen_from != 1 || event_by_ != author));
}

bool late_writes::know_ordinal(seq_t seq) {
  if (seq == seen_ || seq < room_.first())
    return true;
  if (seq > room_.committed_head || reads_.hold_up())
    return false;
  reads_.load({{keys::messages(room_.id, seq, seq)}}, [this, seq](const rows& found) {
    seen_ = seq;
    seen_ordinal_ = unreadable;
    for (auto& row : found.results[0])
      if (auto stored = wire::decode_server(row.value)) {
        auto& x = std::get<wire::message>(stored->body);
        seen_ordinal_ = x.ordinal;
        event_by_ = x.counter == 0 ? x.sender : user_id{};
      }
  });
  return false;
}

shown_in late_writes::put(user_id author, seq_t unseen_from, bool is_message) {
  if (has_seen_all(author, unseen_from)) {
    last_author_ = author;
    last_seq_ = room_.head + 1;
    return shown_in::timeline;
  }
  if (is_message)
    log_.rows().put(keys::uncounted(room_.id, author, room_.head + 1),
                    record::encode(record::counter{1}));
  if (unseen_from - 1 == seen_ && seen_ != 0 && seen_ordinal_ != unreadable)
    put_seen(author);
  log_.note_row_change(author);
  return shown_in::late;
}

void late_writes::put_seen(user_id author) {
  auto member = room_.members.cursors_of(author);
  if (member == nullptr || (member->own && member->own->seen >= seen_))
    return;
  auto own = member->own ? *member->own : record::own_changes{};
  own.seen = seen_;
  own.seen_ordinal = seen_ordinal_;
  member->own = std::make_shared<const record::own_changes>(std::move(own));
  room_.members.write(author, log_.rows());
}

} // namespace parley::core
