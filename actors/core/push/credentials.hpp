#pragma once

#include "schema/push_app.hpp"

#include <string>

namespace parley::core {

/// Fills in what a new app lacks: the provider's URLs, or the key pair of Web Push. What is set
/// stays.
void complete_app(push_app& x);

/// Returns what is wrong with a completed app, for its operator, or an empty text. The text has no
/// part of the key.
std::string check_app(const push_app& x);

} // namespace parley::core
