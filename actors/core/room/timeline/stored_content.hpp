#pragma once

#include "actors/core/mail/origin.hpp"
#include "actors/core/room/timeline/subjects.hpp"
#include "schema/client/content.hpp"

namespace parley::core {

/// Returns the content of a new message as it is stored. The node cannot check who wrote what is
/// forwarded, so it names nobody but the sender. A reply answers its root, so that clients without
/// threads show a quote.
inline wire::content as_stored(const origin& from, const wire::content& x, time_us expires = 0) {
  if (!x.extra && expires == 0)
    return x;
  return wire::simplified(x).with([&](wire::content_extra& extra) {
    if (normalize_name(extra.forwarded) != from.name)
      extra.forwarded = {};
    extra.reply_to = extra.reply_to != 0 ? extra.reply_to : extra.thread;
    extra.expires = expires;
  });
}

/// The same for an edit. It does not repeat the attachments: members may see an edit but not its
/// message. A client without attachments sends their fallback line back with the text.
inline wire::content as_edit(const origin& from, wire::content x, const subject& of) {
  if (auto line = wire::fallback_line(of.attachments, true);
      of.attachments != 0 && x.body.ends_with(line))
    x.body.remove_suffix(line.size());
  if (x.extra)
    x = x.with([](wire::content_extra& extra) {
      extra.attachments.clear();
      extra.thread = 0;
      extra.mention_all = false;
      extra.alert = wire::alert::normal;
    });
  return as_stored(from, x, of.expires);
}

} // namespace parley::core
