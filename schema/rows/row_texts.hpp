#pragma once

#include <string_view>

namespace parley {

/// Returns true if every text and byte string in the record `before` is also in the record `after`,
/// which may be empty. Returns false if `before` is no Cap'n Proto message.
bool keeps_all_texts(std::string_view before, std::string_view after);

} // namespace parley
