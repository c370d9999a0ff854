#pragma once

#include <chrono>
#include <cstddef>

// The limits of continuous backup.

namespace parley::limits {

using namespace std::chrono_literals;

/// Continuous backup ships this often while rows change. Each shipment costs a request of each
/// node, and one more.
inline constexpr auto shipment_every = 3s;

/// An idle cluster writes an empty shipment this often, which proves that nothing has changed.
inline constexpr auto idle_shipment_every = 300s;

/// A node that stops waits this long for its last changes to be shipped.
inline constexpr auto last_shipment_within = 3s;

/// `parleyctl status` warns of a longer lag than this.
inline constexpr auto shipping_lags_after = 30s;

/// The pause between two questions whether the nodes have uploaded their shares.
inline constexpr auto shipment_looks_every = 50ms;

/// Bytes of memory for the changes that a node has not shipped. Beyond that it drops them, and
/// shipping resumes from a new backup.
inline constexpr size_t backlog_bytes = 256 << 20;

/// With more bytes than this in the backlog, the next second has a shipment.
inline constexpr size_t backlog_hurries_from = backlog_bytes / 16;

/// Moments that wait for a shipment: those of a day. Older ones cannot be restored.
inline constexpr size_t unshipped_moments = 86'400;

/// Shipped objects that a restore downloads at a time, for most are small.
inline constexpr size_t shipments_read_ahead = 16;

/// The target is asked this often whether it still has the backup that the changes continue. It may
/// have been emptied.
inline constexpr auto shipping_checks_backup_every = 1min;

} // namespace parley::limits
