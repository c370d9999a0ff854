#pragma once

#include "tools/parleyctl/transfer/import/line_kinds.hpp"

// The fields of lines that need the feature `additions`.

namespace parley::ctl::transfer {

/// Reads them for a message whose other fields are read.
void read_additions(wire::fields& in, message_line& out);

/// Returns the bytes of `picture`; none if it is not given.
std::string_view read_picture(wire::fields& in, size_t most_bytes);

bool has_additions(const message_line& x);

} // namespace parley::ctl::transfer
