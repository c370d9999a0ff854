#pragma once

#include "schema/error.hpp"
#include "schema/sealed/bytes.hpp"

#include <optional>

namespace parley::sealing {

/// Where a device keeps its keys, as one string of bytes. Several programs may be the same device,
/// so each change is `lock`, `load`, `save`, `unlock`, and never waits for the network in between.
///
/// This one keeps nothing: the keys last as long as the program.
class key_store {
public:
  virtual ~key_store() = default;

  /// Sets `newer` if what is stored is not what the last `load` or `save` had.
  virtual status load(std::optional<bytes>& /*newer*/) {
    return {};
  }

  /// Stores all of it durably, or nothing.
  virtual status save(view /*state*/) {
    return {};
  }

  virtual status lock() {
    return {};
  }

  virtual void unlock() noexcept {}
};

} // namespace parley::sealing
