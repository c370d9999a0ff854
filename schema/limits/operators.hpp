#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>

// The limits of operators' ports, logs and audits.

namespace parley::limits {

using namespace std::chrono_literals;

/// Named keys of operators: they stand in a row that every shard copies.
inline constexpr size_t operators = 64;

/// A node that was asked for another one and has not answered after this is reported as silent. One
/// node may need two rounds of report_within; of all nodes the quick ones should not wait long.
inline constexpr auto node_within = 4s;
inline constexpr auto all_nodes_within = 2500ms;

/// Times that an operator's question is passed on: to the node that it names, and to a leader.
inline constexpr uint8_t admin_hops = 2;

/// Users, rooms or API keys on one page for an operator, and the rows that a search reads for it.
inline constexpr uint32_t listed_entries = 200;
inline constexpr size_t listed_rows = 20'000;

/// The last lines of each log that a node shows to operators, and the bytes of each.
inline constexpr size_t shown_lines = 200;
inline constexpr size_t shown_line_bytes = 2000;

/// The dashboard's code stands in a URL, so it works once and briefly. A session lasts a shift.
inline constexpr auto dashboard_code_for = 30s;
inline constexpr auto dashboard_session_for = 12h;

/// Codes, and sessions, of one node; another one ends the oldest.
inline constexpr size_t dashboard_sessions = 256;

/// Bytes of one request at the admin endpoint: a key and some words.
inline constexpr size_t admin_frame_bytes = 4 << 10;

/// Connections at the admin endpoint: some people and their scripts. Whoever tries
/// keys tries this many a second.
inline constexpr size_t admin_connections = 32;

/// Actors in one list for an operator, some 300 bytes each; and how long their messages
/// may be counted for it.
inline constexpr uint32_t workers_shown = 2000;
inline constexpr auto workers_counted_for = 10s;

/// Names in one answer to an operator, who is told how many there are besides.
inline constexpr size_t named_to_operators = 50;

/// Steps of followed messages that are kept (core/telemetry/tracer.hpp), some 5 MB; and how many
/// conversations and users may be followed at a time.
inline constexpr size_t trace_steps = 1 << 16;
inline constexpr size_t trace_rules = 16;

/// A shard or store that was asked how it is and did not say so in this time is
/// reported as silent; well before whoever asks the node gives up.
inline constexpr auto report_within = 2s;

/// An actor or a request counts as stuck after waiting so long. A commit takes milliseconds.
inline constexpr auto stuck_after = 1s;

/// A wrong admin key is answered after this.
inline constexpr auto admin_refusal_after = 1s;

/// The audit log: lines that wait to be written, bytes of a file, and files before the
/// oldest is let go.
inline constexpr size_t audit_lines = 8192;
inline constexpr size_t audit_file_bytes = 10 << 20;
inline constexpr size_t audit_files = 10;

/// The log of reads has one line for each API key and conversation or user in this time.
inline constexpr auto read_logged_every = 10min;

/// Lines that a node remembers for that long, some 200 bytes each. Beyond that it forgets them
/// all, and writes them again.
inline constexpr size_t read_lines_known = 100'000;

/// The records in a page of the audit trail. Each shard is read for as many.
inline constexpr uint32_t audit_page_records = 100;

/// The records that one page reads in search of those about one user.
inline constexpr uint32_t audit_records_searched = 4096;

/// A command that changes no rows waits so long for its audit record, and then answers without it.
inline constexpr auto audit_record_within = 1s;

/// How often a shard looks for expired audit records, and for API keys that expire.
inline constexpr auto expiry_sweep_every = 15min;

/// Days for which the audit trail and the audit log are kept by default, and how often older lines
/// are removed from the log.
inline constexpr unsigned audit_days = 365;
inline constexpr auto audit_expire_every = 1h;

/// Of one order of an operator: messages to erase, and bytes of its reason and of what people are
/// told. Together they fit admin_frame_bytes.
inline constexpr size_t erased_at_once = 256;
inline constexpr size_t order_reason_bytes = 256;
inline constexpr size_t decision_text_bytes = 1024;

/// Cases in one answer to a moderator, unless fewer are asked for.
inline constexpr uint32_t cases_listed = 200;

/// How often an erasure that is waited for is looked at: a tick of Raft.
inline constexpr auto erasure_poll = 100ms;

/// Purges that wait on a node, and finished ones whose results it keeps: one for each operator.
inline constexpr size_t purges = 16;

/// With so many owners to purge in a shard, all of it is rewritten.
inline constexpr size_t purge_notes_per_shard = 256;

/// The files of erased users that one purge deletes, in all and of one user.
inline constexpr size_t files_per_purge = 1024;
inline constexpr size_t erased_files_per_step = 128;

/// A file that nobody keeps is spared so long after an upload, whose row may be on its way.
inline constexpr auto unkept_file_spared_for = 10s;

/// The erasures of users that wait for a purge on one node. Further ones are asked for again.
inline constexpr size_t waiting_erasures = 4096;

/// A node asks so often how far those are, and less often after a failure or while a node is down.
inline constexpr auto erasure_asked_every = 500ms;
inline constexpr auto erasure_retried_after = 20s;

/// The log: lines of one event in a second, beyond which they are only counted. Who asks
/// for `debug` wants to follow whole requests.
inline constexpr uint32_t log_lines_of_event = 100;
inline constexpr uint32_t debug_lines_of_event = 5000;

/// Its lines that wait to be written, at some 400 bytes each; and of --log-file, if there
/// is one, bytes and files before the oldest is let go.
inline constexpr size_t log_lines = 8192;
inline constexpr size_t log_file_bytes = 50 << 20;
inline constexpr size_t log_files = 10;

} // namespace parley::limits
