#pragma once

#include "schema/fact.hpp"

#include <optional>

namespace parley::admin {

/// The answer to an `ask_erasure`. It is sent as facts, which operators' scripts read.
struct erasure_progress {
  enum class stage : uint8_t {
    hiding,   ///< Clients can still get some of the data.
    hidden,   ///< A node that is up still has it on disk.
    evidence, ///< The disks are purged, but a case keeps the banned file.
    erased,
  };

  stage state = stage::hiding;
  int64_t orders = 0; ///< While hiding: the orders that are not carried out yet.
  facts nodes{};      ///< With a purge: the result of each node that is up ...
  facts away{};       ///< ... and the other nodes.

  facts to_facts() const;
  static std::optional<erasure_progress> from(const facts& answer);
};

} // namespace parley::admin
