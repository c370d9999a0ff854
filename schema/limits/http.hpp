#pragma once

#include <chrono>
#include <cstddef>

// The limits of HTTP, WebSocket and JSON.

namespace parley::limits {

using namespace std::chrono_literals;

/// What clients say over HTTP: bytes of a body, and how long a request may take to arrive.
inline constexpr size_t web_body_bytes = 64 << 10;
inline constexpr auto web_request_within = 10s;

/// Bytes of a message in JSON after the login: as large as the largest commit is in base64.
inline constexpr size_t web_text_bytes = 768 << 10;

/// A list or a page is compressed from this length on. A shorter one fits into a packet as it is.
inline constexpr size_t compressed_from_bytes = 1024;

/// A compressed answer is padded by a random number of bytes below this, so that its length tells
/// little of its texts.
inline constexpr size_t compression_padding_bytes = 256;

/// Bytes that one connection's messages inflate to before other connections get their turn: about
/// as many as one read brings without compression.
inline constexpr size_t inflated_bytes_at_once = 64 << 10;

/// Levels of lists and objects in a request in JSON. Requests have four at most, and copying a
/// value recurses.
inline constexpr size_t json_nesting = 16;

/// Bytes of a wrong value that a refusal or a log line repeats: enough to recognize it.
inline constexpr size_t quoted_value_bytes = 80;

/// Bytes of requests in JSON that wait for the answer to a login. Frames may have
/// anonymous_frame_bytes there, and the same requests are up to three times as long in JSON.
inline constexpr size_t json_behind_login_bytes = 192 << 10;

/// Reads of up to page_rows rows for one page of all accounts or rooms over HTTP: one for each
/// shard, and three times as many for direct chats and closed accounts, which are skipped.
inline constexpr size_t reads_per_listing = 256;

/// How long the body of an upload may pause, and a connection may be idle: a proxy must be the one
/// that closes, or it would send a request into a connection that is just being closed.
inline constexpr auto web_body_pause = 30s;
inline constexpr auto web_idle = 75s;
inline constexpr auto web_proxy_idle = 11min;

/// Bytes of a download that wait for the client, beyond which no more are read from disk.
inline constexpr size_t web_unread_bytes = 256 << 10;

/// A WebSocket on which either side was silent for so long is asked whether it is alive: proxies
/// end what is silent for a minute.
inline constexpr auto web_ping_after = 25s;

/// The HTTP endpoint: connections, each with a thread while it is served, bytes of a request, and
/// how long it waits for the other side.
inline constexpr size_t http_connections = 64;
inline constexpr size_t http_request_bytes = 16 << 10;
inline constexpr auto http_patience = 5s;

/// While all http_connections are taken and another one waits, a connection whose request
/// has not arrived within this time gives up its place: probes send theirs at once.
inline constexpr auto http_crowded_patience = 1s;

/// An HTTP answer that takes this long is logged.
inline constexpr auto slow_http_answer = 1s;

} // namespace parley::limits
