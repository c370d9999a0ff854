#pragma once

namespace parley::core {

class http_call;

/// Creates the room of a key unless it exists, and then sets the members and the given settings
/// that differ. With `If-None-Match: *` it only creates.
void put_room(http_call& x);

} // namespace parley::core
