#pragma once

#include "actors/core/web/network.hpp"

#include <string_view>
#include <vector>

namespace parley::core {

/// Where requests of webhooks may go, against server-side request forgery. Backends mostly have
/// private addresses, so operators may name them. An API key may only name public ones with HTTPS,
/// and what the operator allows. Nobody may name link-local addresses and metadata services.
struct address_rules {
  std::vector<network> allowed{}; ///< For API keys too.
  bool public_links = true;       ///< Otherwise link previews come only from `allowed`.
  std::vector<network> exempt{};  ///< From all rules. Only a development node has any.

  /// Why a request may not go to this IP address; empty if it may.
  std::string_view why_not(std::string_view address, bool by_key, bool https) const;

  /// Returns true if a link preview may be fetched from there. The addresses are those of an API
  /// key. A public one may also have plain HTTP, but only the usual port of its scheme.
  bool allows_link(std::string_view address, uint16_t port, bool https) const;
};

} // namespace parley::core
