#pragma once

#include "actors/core/room/members/writing.hpp"
#include "actors/core/timeline/retention.hpp"
#include "schema/limits/safety.hpp"

#include <chrono>

namespace parley {

/// What the operator wants of rooms, and what all nodes of the cluster know.
struct room_rules {
  bool search = false;          ///< What is written can be found by its words.
  bool forget_digests = false;  ///< Of what is recalled.
  bool notices = false;         ///< Who is away when something is written is noted.
  bool upgrading = false;       ///< Some node does not know record::format_with_safety.
  bool backends = false;        ///< All nodes know record::format_with_apps.
  bool search_prefixes = false; ///< The beginnings of words can be found too.
  bool sealing = false;         ///< Conversations may be sealed.
  bool writes_fail = false;     ///< The disk has refused the last write, so tasks wait.
  parley::writing writing = parley::writing::anyone;
  core::retention_rules keep{}; ///< How long messages are, unless the room lets them go sooner.
  std::chrono::seconds keep_reports = limits::decided_case_for; ///< After their decision.
  uint16_t format = record::format_released; ///< The disk format that all nodes have agreed on.
  bool previews = false;                     ///< The node fetches link previews.

  /// How new messages are indexed.
  record::search_level search_level() const noexcept {
    using enum record::search_level;
    return !search ? none : search_prefixes ? prefixes : words;
  }

  /// How earlier messages are to be indexed. An older node would not lower a conversation's level.
  record::search_level backfill_level() const noexcept {
    return format >= record::format_with_app_settings ? search_level() : record::search_level::none;
  }
};

} // namespace parley
