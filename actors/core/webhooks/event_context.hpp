#pragma once

#include "schema/record.hpp"
#include "schema/webhook.hpp"

#include <map>
#include <string_view>
#include <vector>

namespace parley::core {

/// The accounts and rooms of some events, for a webhook that wants them `with` its events.
struct event_context {
  std::map<user_id, record::account> people;
  std::map<conversation_id, record::conversation> rooms;
};

/// Returns the names of the users whom an event is about. Mentions do not count.
std::vector<std::string_view> names_in(const wire::message& x);
std::vector<std::string_view> names_in(const stored_event& x);

} // namespace parley::core
