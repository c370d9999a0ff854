#include "tools/parley/wave.hpp"

#include "schema/limits.hpp"
#include "tools/parley/time_text.hpp"

#include <algorithm>

namespace parley::chat {

namespace {

/// The wipe reaches so much further back, as the node counts from when the request arrives.
constexpr time_us wipe_margin = 30 * one_second;

} // namespace

wave::wave(conversation_id room, uint32_t seconds, time_us now)
    : room_(room), began_(now - seconds * one_second) {
  // nop
}

wire::change_room wave::closing() const {
  return {room_, wire::room_change::access, {}, wire::room_access::closed};
}

wire::list_members wave::listing() const {
  return {room_, {}, static_cast<uint32_t>(limits::page_rows), wire::member_list::newest};
}

bool wave::take(const wire::members_page& page, wire::list_members& next) {
  for (auto& x : page.members) {
    if (x.since == 0 || x.since < began_)
      return false;
    if (x.role == wire::room_role::member)
      names_.emplace_back(x.name);
    next.after = x.user;
  }
  return page.more && !page.members.empty();
}

std::optional<wire::expel> wave::next_ban(time_us now) {
  if (banned_ == names_.size())
    return std::nullopt;
  auto back = std::clamp<time_us>((now - began_ + wipe_margin) / one_second, 1, UINT32_MAX);
  wire::expel result{room_, {}, 0, "came with a wave", static_cast<uint32_t>(back)};
  while (banned_ < names_.size() && result.members.size() < limits::names_per_request)
    result.members.emplace_back(names_[banned_++]);
  return result;
}

std::string wave::outcome() const {
  if (names_.empty())
    return "closed the entrance; nobody came in that time";
  return "closed the entrance; banned " + std::to_string(names_.size())
         + ", and recalled what they wrote";
}

} // namespace parley::chat
