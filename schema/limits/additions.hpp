#pragma once

#include "schema/limits/requests.hpp"

#include <chrono>
#include <cstddef>

// The limits of annotations, polls, signals, an app's timers and queries.

namespace parley::limits {

using namespace std::chrono_literals;

/// The annotations of one message, and the bytes of their data together. They share a row with the
/// counts of its reactions.
inline constexpr size_t annotations_per_message = 8;
inline constexpr size_t annotation_bytes = 16 << 10;

/// The name of an annotation, the kind of a signal, and the sound of a push.
inline constexpr size_t label_bytes = 64;

/// The picture of a link preview, and that of a room, which fits a body of JSON in base64.
inline constexpr size_t link_picture_bytes = 256 << 10;
inline constexpr size_t room_picture_bytes = 40 << 10;

/// A message's text for lists and quotes, and each of the title and the text of its push.
inline constexpr size_t summary_bytes = 256;

/// The options of a poll, and the bytes of each.
inline constexpr size_t poll_options = 20;
inline constexpr size_t poll_option_bytes = 128;

/// The data of a signal, and the online members of a room that still carries signals.
inline constexpr size_t signal_bytes = 1 << 10;
inline constexpr size_t signalled_members = 1000;

/// Signals of one sender, and of all senders of a conversation. A burst may have twice as many.
inline constexpr unsigned signals_per_second = 10;
inline constexpr unsigned room_signals_per_second = 50;

/// Votes, annotations and changes of timers in one conversation, by a person and by a backend. A
/// burst may have those of ten seconds.
inline constexpr unsigned additions_per_second = 2;
inline constexpr unsigned backend_additions_per_second = 200;

/// The scheduled messages of a user in one conversation that wait or were refused, and those with
/// the ones that have ended.
inline constexpr size_t scheduled_per_conversation = 25;
inline constexpr size_t scheduled_remembered = 1000;

/// The bytes of a sender's scheduled messages in an import. A move may lengthen names and mentions,
/// so they may fill two pages.
inline constexpr size_t imported_scheduled_bytes = 2 * page_bytes;

/// The latest time of a scheduled message or a reminder, and how long the outcome of a scheduled
/// message is kept.
inline constexpr auto timer_ahead_max = 365 * 24h;
inline constexpr auto scheduled_outcome_kept = 7 * 24h;

/// A timer whose work could not be done, as in slow mode, is due again after this.
inline constexpr auto timer_again_after = 10s;

/// The members of a conversation that takes reminders. Each may get an event in one append.
inline constexpr size_t reminded_members = 100;

/// A request across conversations probes so many, and asks at most so many that may have hits.
inline constexpr size_t conversations_probed = 256;
inline constexpr size_t conversations_asked = 32;

/// Hits on a page of a search across conversations. Each conversation that is asked reads as many.
inline constexpr size_t found_across = 20;

/// Such requests of one person, and queries for rooms of one backend. A burst may have those of ten
/// seconds.
inline constexpr unsigned wide_requests_per_second = 2;
inline constexpr unsigned room_queries_per_second = 200;

/// Such requests that a connection may have open, for each holds the pages of its conversations.
inline constexpr size_t wide_requests_open = 4;

/// Rooms on a page of a query that names no limit.
inline constexpr size_t queried_rooms = 50;

/// Reads of an index with which a filter tries to fill one page.
inline constexpr unsigned reads_per_filtered_page = 8;

/// The order of rooms by activity lags by this, so a busy room rewrites its entries so often.
inline constexpr auto room_order_lag = 2s;

} // namespace parley::limits
