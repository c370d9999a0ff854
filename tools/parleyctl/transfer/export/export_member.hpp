#pragma once

#include "tools/parleyctl/transfer/export/export_line.hpp"
#include "tools/parleyctl/transfer/export/export_messages.hpp"

#include <optional>
#include <string_view>

namespace parley::ctl::transfer {

/// Returns the `member` line that shows `user` the same exported messages as `x` does, or fewer.
/// There is none for a past member who saw no message, and none where a direct chat needs none.
std::optional<export_line> member_line(std::string_view user, const wire::member_state& x,
                                       const wire::exported& of, const exported_messages& messages);

} // namespace parley::ctl::transfer
