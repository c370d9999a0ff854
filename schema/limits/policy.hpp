#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>

// The limits of tenants, room types, profiles of rights and word lists.

namespace parley::limits {

using namespace std::chrono_literals;

/// The longest name of a tenant.
inline constexpr size_t tenant_bytes = 128;

/// A node reads the rows of a tenant or of a room type again when its copy is this old. So a change
/// holds everywhere after this time.
inline constexpr auto policy_fresh_for = 2s;

/// A node keeps its copy of those rows, with their words, so long after their last use.
inline constexpr auto policy_kept_for = 60s;

/// A suspension disconnects the users so much later, when no node lets them in again.
inline constexpr auto tenant_suspension_waits = 3s;

/// A deletion begins so much later, when no node remembers a login of the tenant either.
inline constexpr auto tenant_deletion_waits = 7s;

/// The days after which a scheduled deletion may begin.
inline constexpr unsigned tenant_deletion_days = 3650;

/// A scheduled deletion begins no sooner after a takeover, which may have undone its cancellation.
inline constexpr auto tenant_deletion_after_takeover = 24h;

/// A suspension or a deletion orders so many users or conversations at a time.
inline constexpr size_t tenant_job_page = 64;

/// Changes of usage are written in rows of their own, and added up one period after theirs has
/// ended.
inline constexpr auto usage_period = 15min;

/// One step adds up so many rows of each kind, for so many tenants. It must fit into one append.
inline constexpr size_t usage_rows_per_fold = 64;
inline constexpr size_t tenants_per_fold = 4;

/// The usage rows of one read in one shard.
inline constexpr size_t usage_rows_per_read = 4096;

/// The highest quota of messages per minute.
inline constexpr uint32_t quota_messages_per_minute = 60'000'000;

/// A node counts the requests of so many tenants, over one to two such windows, and shows the
/// first.
inline constexpr size_t watched_tenants = 4096;
inline constexpr auto tenant_traffic_window = 5min;
inline constexpr size_t shown_tenants = 20;

/// A session adds its requests to those counts when it has so many, and at each tick.
inline constexpr uint32_t requests_per_report = 64;

/// The room types and the profiles of rights of a deployment. Every node has them in memory.
inline constexpr size_t room_types = 32;
inline constexpr size_t rights_profiles = 32;

/// The roles that one room type lists.
inline constexpr size_t roles_per_type = 12;

/// The longest name of a room type, a role or a profile of rights.
inline constexpr size_t rights_name_bytes = 32;

/// Devices learn so much later that types or profiles have changed, so that all nodes know them.
inline constexpr auto rights_told_after = 1500ms;

/// The members that one roster names. Its HTTP body has space for a UUID and a role for each.
inline constexpr size_t roster_members = 2'000;
inline constexpr size_t roster_body_bytes = 256 << 10;

/// The cases of one page, each with its first report.
inline constexpr size_t cases_per_page = 50;

/// The entries of one word list, and its size: it is written at once.
inline constexpr size_t listed_words = 20'000;
inline constexpr size_t word_list_bytes = 120 << 10;

/// The longest entry of a word list.
inline constexpr size_t listed_word_bytes = 128;

/// The error for a word list names its bad entries in so many bytes, and counts the rest.
inline constexpr size_t word_list_error_bytes = 16 << 10;

} // namespace parley::limits
