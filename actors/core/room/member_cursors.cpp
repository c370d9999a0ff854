#include "actors/core/room/member_cursors.hpp"

#include "actors/core/base/stagger.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

const record::member* member_cursors::merge(const receipt& x) {
  auto member = room_.members.cursors_of(x.user);
  if (member == nullptr)
    return nullptr;
  auto known = [head = room_.head](const record::reach& y) {
    return record::reach{std::min(y.delivered, head), std::min(y.read, head)};
  };
  auto moved = member->truly.merge(known(x.truly));
  auto seen = !room_.relation.blocked() && member->shown.merge(known(x.shown));
  if (!moved && !seen)
    return nullptr;
  unwritten_.insert(x.user);
  if (write_at_ == never)
    write_at_ = next_staggered(room_.id, room_.now.steady, limits::cursor_write_after);
  return seen ? member : nullptr;
}

void member_cursors::write(room_log& log) {
  write_at_ = never;
  auto users = std::exchange(unwritten_, {});
  std::erase_if(users, [this](user_id x) { return room_.members.find(x) == nullptr; });
  for (auto next = users.begin(); next != users.end();)
    log.append_apart([&] { // A full disk does not fail a room that is only read.
      while (next != users.end() && !log.building().full())
        room_.members.write(*next++, log.rows());
    });
}

} // namespace parley::core
