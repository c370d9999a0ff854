#pragma once

#include <string_view>

namespace parley {

/// A session adds this to the `with` of an `ask_people` that completes a page. The inbox then
/// leaves out the profiles of shards that are down, instead of answering `retry`. Clients cannot
/// send it.
inline constexpr std::string_view people_of_page = "page";

} // namespace parley
