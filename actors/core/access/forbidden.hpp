#pragma once

#include "actors/core/base/complaint.hpp"

#include <string>
#include <string_view>

namespace parley::core {

/// Returns the refusal `forbidden`, which tells the client why, and what to do instead. Do not use
/// it where the answer would reveal that a user or a conversation exists.
inline complaint forbidden(std::string_view cause, std::string_view remedy) {
  return {ec::forbidden, std::string{cause}.append("; ").append(remedy)};
}

} // namespace parley::core
