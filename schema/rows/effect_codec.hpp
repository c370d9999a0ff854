#pragma once

#include "schema/rows/effect.hpp"

#include <optional>
#include <span>

namespace parley {

/// The bytes of one log entry that does what `effects` do, in their order.
frame encode_effects(std::span<const effect> effects);

/// The same entry in fewer bytes (LZ4), if that helps. Only for nodes that say
/// that they know it: see Door in peer.capnp.
frame pack(const frame& entry);

/// Returns the entry for `effects`, packed if it is large, and stamped with `beat` unless that is
/// 0.
frame make_entry(std::span<const effect> effects, uint64_t beat);

/// Returns the stamp of an entry; 0 if it has none.
uint64_t beat_of(const frame& entry);

/// What an entry, packed or not, does; nothing if it is damaged. The values are
/// views into it, which lives as long as any of them.
std::optional<effect> decode_effects(const frame& bytes);

} // namespace parley
