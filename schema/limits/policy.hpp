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

/// It looks so often whether they have done their part.
inline constexpr auto tenant_job_looks_every = 50ms;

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

} // namespace parley::limits
