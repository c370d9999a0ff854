#pragma once

#include "schema/wire.hpp"

// A node without wire::feature_additions refuses the requests that it does not know. It ignores the
// new fields of other requests, so the client refuses those in its place.

namespace parley::client {

inline bool has_added_fields(const wire::content& x) noexcept {
  return x.extra && x.extra->has_additions();
}

inline bool has_added_fields(const wire::client_body& what) noexcept {
  if (auto x = std::get_if<wire::send>(&what))
    return has_added_fields(x->content);
  if (auto x = std::get_if<wire::revise>(&what))
    return has_added_fields(x->what.content);
  if (auto x = std::get_if<wire::broadcast>(&what))
    return has_added_fields(x->content);
  if (auto x = std::get_if<wire::list_conversations>(&what))
    return !x->tags.empty() || !x->title.empty();
  if (auto x = std::get_if<wire::search>(&what))
    return !x->sender.empty() || x->files != wire::file_filter::none;
  if (auto x = std::get_if<wire::list_reactions>(&what))
    return x->votes;
  if (auto x = std::get_if<wire::list_threads>(&what))
    return x->unread;
  if (auto x = std::get_if<wire::get_file>(&what))
    return x->picture;
  auto x = std::get_if<wire::change_room>(&what);
  return x != nullptr && x->what == wire::room_change::picture;
}

inline wire::error lack_of_additions() {
  return wire::make_error(ec::unsupported, "this node lacks the feature 'additions'");
}

} // namespace parley::client
