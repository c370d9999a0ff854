#pragma once

#include "actors/core/mail/origin.hpp"
#include "schema/client/content.hpp"
#include "schema/client/mentions.hpp"
#include "schema/identity.hpp"

namespace parley::core {

/// Returns the content of a new message as it is stored. The node cannot check who wrote what is
/// forwarded, so it names nobody but the sender. A reply answers its root, so that clients without
/// threads show a quote.
inline wire::content as_stored(const origin& from, const wire::content& x, time_us expires = 0) {
  if (!x.extra && expires == 0)
    return x;
  return wire::simplified(wire::with_mentioned(x)).with([&](wire::content_extra& extra) {
    if (normalize_name(extra.forwarded) != from.name)
      extra.forwarded = {};
    extra.reply_to = extra.reply_to != 0 ? extra.reply_to : extra.thread;
    extra.expires = expires;
  });
}

/// Takes out what only the first version of a message has, because no edit changes it.
inline void keep_what_an_edit_has(wire::content_extra& x) {
  x.attachments.clear();
  x.thread = 0;
  x.mention_all = x.also_in_room = false;
  x.push = {};
  x.alert = wire::alert::normal;
}

} // namespace parley::core
