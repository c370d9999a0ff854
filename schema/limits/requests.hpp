#pragma once

#include <chrono>
#include <cstddef>

// The limits of frames, requests and their credit.

namespace parley::limits {

using namespace std::chrono_literals;

/// Bytes of one frame, segment table included: bounds what a connection can
/// make us allocate, and leaves room for a text with every extra.
inline constexpr size_t frame_bytes = 1 << 20;

/// Before login nobody needs more than a name, a password and some cursors.
inline constexpr size_t anonymous_frame_bytes = 64 << 10;

/// Segments of one frame; well-behaved encoders use one or two.
inline constexpr size_t frame_segments = 64;

/// Depth of pointers in a frame; the schema needs six.
inline constexpr int frame_nesting = 16;

/// Bytes of a user name, a room title, a custom kind, an agent string.
inline constexpr size_t name_bytes = 64;
inline constexpr size_t title_bytes = 256;
inline constexpr size_t kind_bytes = 64;
inline constexpr size_t agent_bytes = 128;

/// Names in one request; each costs a look-up in another shard.
inline constexpr size_t names_per_request = 256;

/// Rows in one page of conversations, members or history.
inline constexpr size_t page_rows = 256;

/// Bytes of records in one page. A request for a page takes this much credit, so
/// that a client that asks and does not read stays cheap.
inline constexpr size_t page_bytes = 64 << 10;

/// A page of a user's export ends after so many reads, also if they have found nothing.
inline constexpr size_t reads_per_export_page = 64;

/// Unanswered requests of one session, in number and bytes. A client keeps at
/// most this many sends unanswered, so a retry is never older than
/// `client_id_window`.
inline constexpr size_t credit_sends = 64;
inline constexpr size_t credit_bytes = 256 << 10;

/// Bytes of unanswered requests of all sessions of a node together.
inline constexpr size_t node_credit_bytes = 256 << 20;

/// Bytes queued in a session for a client that does not read. A full device
/// window, a full page and the answers to full credit fit; beyond that the
/// client is gone.
inline constexpr size_t session_queue_bytes = 4 << 20;

/// Bytes that a client leaves unread beyond which its requests wait: more than what it is pushed
/// and what its credit lets it ask for; before its login, some answers.
inline constexpr size_t unread_bytes = session_queue_bytes / 2;
inline constexpr size_t anonymous_unread_bytes = 64 << 10;

/// Bytes that one read takes from a connection at most. There is room for one
/// read, not one for each connection.
inline constexpr size_t session_read_bytes = 64 << 10;

/// A connection that was silent this long is pinged ...
inline constexpr auto ping_after = 30s;

/// ... and closed after this.
inline constexpr auto dead_after = 75s;

/// Time to say hello and log in.
inline constexpr auto login_within = 30s;

/// Requests for which a session makes room when a second one follows to the same room or inbox.
/// Growing one by one would move each of them again.
inline constexpr size_t usual_burst = 16;

/// A request that was not answered in this time is answered with `retry`.
inline constexpr auto answer_within = 15s;

} // namespace parley::limits
