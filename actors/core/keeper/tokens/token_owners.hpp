#pragma once

#include "actors/core/writer/writer_io.hpp"

#include <vector>

namespace parley::core {

/// Which device has each push token, in the keeper of the token's shard. A phone keeps its
/// token when another user signs in or the app is installed again, so the later claim wins, and the
/// other device is ordered to drop the token.
class token_owners {
public:
  token_owners(writer_state& state, writer_io& io) : state_(state), io_(io) {
    // nop
  }

  /// Takes a claim or a release.
  void take(const token_news& x);

private:
  void read_owner(const token_news& x);
  void decide(const token_news& x, const std::vector<row>& found);

  writer_state& state_;
  writer_io& io_;
  std::vector<token_news> waiting_; ///< The first one of each token is being decided.
};

} // namespace parley::core
