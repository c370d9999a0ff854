#pragma once

#include "schema/cluster_settings.hpp"
#include "schema/error.hpp"

namespace parley::core {

/// Sets the given settings. Returns `unchanged`, or `no_request` if the room type is unknown.
ec apply(const wire::put_settings& x, cluster_settings& to);

/// Returns the settings as backends see them. The result points into `x`.
wire::app_settings shown(const app_settings& x);

} // namespace parley::core
