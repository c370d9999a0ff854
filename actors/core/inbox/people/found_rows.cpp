#include "actors/core/inbox/people/found_rows.hpp"

#include "actors/core/timeline/shown_rows.hpp"
#include "schema/limits/requests.hpp"

namespace parley::core {

wire::profiles page_of(const found_rows<user_id, record::account>& found, const origin& to,
                       bool with_data) {
  wire::profiles result;
  size_t bytes = 0;
  for (auto& [id, account] : found) {
    if (account.closed != 0)
      continue;
    auto one = profile_of(id, account, to.is_service());
    if (with_data)
      one.data = account.data;
    bytes += one.name.size() + one.shown.display_name.size() + one.shown.avatar.size()
             + one.id.size() + one.data.size();
    if (bytes > limits::page_bytes)
      break;
    result.people.push_back(one);
  }
  return result;
}

wire::rooms_page page_of(const found_rows<conversation_id, record::conversation>& found,
                         const origin& to) {
  wire::rooms_page result;
  for (auto& [id, room] : found)
    result.rooms.push_back(room_of(id, room, to.is_service()));
  return result;
}

} // namespace parley::core
