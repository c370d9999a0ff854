#pragma once

#include "actors/core/session/key_ring.hpp"
#include "node/options/options_issuer.hpp"

#include <memory>

namespace parley {

class http_client;

/// Loads the keys of the issuer of JSON Web Tokens whenever the key ring asks for them: from a
/// file at once, and from a URL in another thread.
class issuer {
public:
  explicit issuer(const issuer_options& options);

  /// Loads the keys for the first time. A file must be readable. A URL may answer later, so that a
  /// node starts while the issuer is down.
  status open();

  /// Called once a second.
  void look_after();

  const std::shared_ptr<key_ring>& keys() const noexcept {
    return keys_;
  }

private:
  status read_file(jwt_keys& out) const;
  void fetch();

  issuer_options options_;
  std::shared_ptr<key_ring> keys_;
  std::shared_ptr<http_client> http_;
};

} // namespace parley
