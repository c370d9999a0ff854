#pragma once

#include "schema/record.hpp"

#include <optional>
#include <string_view>

namespace parley::record {

/// Decodes only the fields of an account that make its profile and decide who may see it: `name`,
/// `role`, `tenant`, `closed`, `profile`, `subject` and `data`. The result must never be stored.
std::optional<account> decode_public_account(std::string_view bytes);

} // namespace parley::record
