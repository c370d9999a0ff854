#pragma once

#include "actors/webhooks/http_client.hpp"
#include "node/options/options.hpp"

namespace parley {

/// Returns whether a development node calls a webhook's URL: its host is loopback, is named by
/// --dev-host, or with --dev-container is the container's host.
bool is_dev_url(const dev_options& options, const std::string& url);

/// Lets a client reach those hosts. It relies on is_dev_url() to keep it from all others.
void route_to_dev_hosts(const dev_options& options, http_client::options& out);

} // namespace parley
