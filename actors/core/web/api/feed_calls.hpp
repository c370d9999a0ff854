#pragma once

namespace parley::core {

class http_call;

/// Settles the cursors of the body, and then asks the nodes in turn until one has events or the
/// wait is over.
void pull_feed(http_call& x);

/// Only settles them.
void settle_feed(http_call& x);

} // namespace parley::core
