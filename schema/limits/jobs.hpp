#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>

// Background jobs: deletions, erasures and backfills.

namespace parley::limits {

using namespace std::chrono_literals;

/// A job that waits looks again after the first time, and then less often, up to the second.
inline constexpr auto job_first_pause = 25ms;
inline constexpr auto job_longest_pause = 2s;

/// A job that has waited so long may leave memory until its order is repeated.
inline constexpr auto job_parked_after = 60s;

/// A step that only reads saves its cursor after so many pages.
inline constexpr unsigned job_unsaved_pages = 64;

/// A job that waits for its orders reads so many outbox rows at a time.
inline constexpr size_t job_outbox_rows = 8;

/// A job is no longer listed if neither a step nor a repeat of its order came for so long.
inline constexpr auto job_listed_for = 10min;

/// The jobs that an operator is shown, oldest first.
inline constexpr size_t jobs_listed = 200;

/// An erasure waits so long for webhooks to take the user's last events, which would retain the
/// name.
inline constexpr auto erasure_waits_for_events = 10s;

/// A receipt remembers so many of the cases and events that retain data.
inline constexpr size_t erasure_holders = 16;

/// The hash of an unused file is kept for at least so many days, so that an erasure finds its
/// bytes.
inline constexpr unsigned deleted_file_days = 30;

} // namespace parley::limits
