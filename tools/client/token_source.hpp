#pragma once

#include "schema/address.hpp"

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

namespace parley::client {

/// A node as a client meets it.
struct node_identity {
  address at;
  std::string deployment;        ///< As it says itself; empty if it is an older one.
  std::vector<address> others{}; ///< That it named as nodes of its deployment.
};

/// Knows which token of a device may go to which node, for a client that meets nodes of
/// several deployments, or one at several addresses. Asked before each login.
class token_source {
public:
  struct offer {
    std::string token;
    bool trusted = false; ///< Else the node has to prove first that it knows the token.
  };

  virtual ~token_source() = default;

  /// Best first; none: a password is needed.
  virtual std::vector<offer> tokens_for(const node_identity& node) = 0;

  /// The node has named others of its deployment.
  virtual void named(const node_identity& node) = 0;

  /// The node took the token, or made it.
  virtual void accepted(const node_identity& node, std::string_view token) = 0;

  /// The token is worth nothing there.
  virtual void refused(const node_identity& node, std::string_view token) = 0;

  /// Where the device keeps its keys for sealed conversations there. Empty: in memory only.
  virtual std::filesystem::path key_file(const node_identity&) const {
    return {};
  }
};

} // namespace parley::client
