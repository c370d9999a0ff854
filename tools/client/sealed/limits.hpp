#pragma once

#include "schema/ids.hpp"

#include <cstddef>

// The numbers that only clients need. Times are in microseconds.

namespace parley::sealing {

inline constexpr time_us one_minute = 60'000'000;

/// A new device keeps the history key so long, for commits that were made without it meanwhile.
inline constexpr time_us history_key_for = one_minute;

/// A writer asks for the members' devices again after this, so a revoked device reads no longer.
inline constexpr time_us look_for = 5 * one_minute;

/// Packages and own leaves are replaced at this age, which bounds what stolen keys open later.
inline constexpr time_us renew_after = 7 * one_day;

/// A package is valid from a day before it is made, for clocks that differ, and for a year.
inline constexpr time_us package_valid_before = one_day;
inline constexpr time_us package_valid_for = 365 * one_day;

/// The private keys of a replaced package are kept for Welcomes that were on their way.
inline constexpr time_us replaced_package_for = 30 * one_day;

/// A writer gives up after so many commits that others overtook.
inline constexpr unsigned most_rounds = 12;

/// Bodies whose places are remembered to detect duplicates, and senders' identities that were
/// looked up.
inline constexpr size_t remembered_bodies = 16'384;
inline constexpr size_t remembered_identities = 1024;

} // namespace parley::sealing
