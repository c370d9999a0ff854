#pragma once

namespace parley::core {

class http_call;

/// Turns a body that arrives in chunks into the steps of `grow`. The end of the body finishes the
/// message. If the connection breaks, the session interrupts it.
void grow_message(http_call& x);

} // namespace parley::core
