#pragma once

#include "actors/core/mail/mail.hpp"
#include "actors/core/timeline/wide_cursor.hpp"

#include <vector>

namespace parley::core {

// The parts of wide_requests.hpp that differ from request to request.

/// Returns the request for one open conversation of a cursor.
wire::client_body request_to_room(const wire::client_body& asked, const wire::cursor& at);

/// Returns the answer to `asked`. `parts` has the answer of each open conversation of the cursor.
frame merge_pages(const request& asked, wide_cursor cursor, const std::vector<frame>& parts);

} // namespace parley::core
