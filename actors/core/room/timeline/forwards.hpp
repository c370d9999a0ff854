#pragma once

#include "actors/core/mail/origin.hpp"

#include <memory>

namespace parley::core {

/// A content as it is stored. The node cannot check who wrote what is forwarded, so it names nobody
/// but the sender.
inline wire::content with_checked_author(const origin& from, wire::content x) {
  if (!x.extra || x.extra->forwarded.empty() || normalize_name(x.extra->forwarded) == from.name)
    return x;
  auto extra = *x.extra;
  extra.forwarded = {};
  x.extra = std::make_shared<const wire::content_extra>(std::move(extra));
  return x;
}

} // namespace parley::core
