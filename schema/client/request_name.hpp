#pragma once

#include "schema/frame.hpp"

#include <string>

namespace parley::wire {

/// What a client asks for, as client.capnp calls it: send, readHistory. Looks the name up
/// in the schema: for the log, not for each message.
std::string request_name(const frame& bytes);

} // namespace parley::wire
