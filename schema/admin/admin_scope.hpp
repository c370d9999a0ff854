#pragma once

#include "schema/admin.hpp"

#include <chrono>
#include <string_view>

// Which nodes a request may be put to, and how long they take.

namespace parley::admin {

/// Returns why the request cannot be put to several nodes at once, or an empty text.
std::string_view why_not_at_several(const request_body& x);

/// Returns the time that a node lets pass on purpose before it answers.
std::chrono::milliseconds delay_of(const request_body& x);

} // namespace parley::admin
