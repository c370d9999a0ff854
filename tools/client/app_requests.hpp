#pragma once

#include "schema/wire.hpp"

#include <string_view>

// The requests of an app that uses the JavaScript SDK, for the swarm and the instruction guard.
// tests/clients/test/workloads.test.ts fails if they differ from those of the real one.

namespace parley::client::as_app {

inline constexpr uint32_t rows_per_page = 40;
inline constexpr uint32_t messages_per_page = 50;
inline constexpr uint32_t members_with_receipts = 32;

inline void add_login_options(wire::login& x, bool compact = true) {
  x.row_updates = true;
  x.compact = x.profiles = compact;
}

/// With an empty cursor the answer is the first page of the list.
inline wire::list_conversations changes(std::string_view cursor, bool compact = true) {
  return {.after = {},
          .limit = 256,
          .which = wire::conversation_list::shown,
          .with = {"people"},
          .with_cursor = true,
          .changed_since = cursor,
          .previews = true,
          .compact = compact};
}

inline wire::read_history last_page(conversation_id of) {
  return {.conversation = of,
          .limit = messages_per_page,
          .back = true,
          .shared = true,
          .with = {"people"},
          .folded = true};
}

inline wire::list_members first_members(conversation_id of) {
  return {.room = of, .after = {}, .limit = members_with_receipts};
}

inline wire::read mark(const wire::cursor& to, bool compact = true) {
  return {to, compact};
}

} // namespace parley::client::as_app
