#pragma once

#include "actors/core/net/tls.hpp"
#include "node/options/options.hpp"
#include "schema/error.hpp"

#include <memory>
#include <mutex>
#include <string>

namespace parley {

/// What this node shows other nodes. The files are read for each connection, so they may be
/// replaced at any time and in any order: until they fit together, the last that did is shown.
/// Any thread may use it.
class node_certificate {
public:
  explicit node_certificate(node_tls files) : files_(std::move(files)) {
    // nop
  }

  /// Reads the files. On an error one line for the operator, and what was shown before stays.
  status renew();

  /// After the first renew() that succeeded.
  std::shared_ptr<core::tls_context> current();

  /// Until when what is shown is valid; 0: nothing is.
  time_us ends() const;

private:
  node_tls files_;
  mutable std::mutex mutex_;
  std::shared_ptr<core::tls_context> shown_;
  std::string wrong_; ///< What was logged last.
};

} // namespace parley
