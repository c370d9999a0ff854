#pragma once

#include "node/options/options.hpp"
#include "schema/peer/peer_frame.hpp"

#include <string>
#include <vector>

namespace parley {

shared_setting setting_of(const std::string& name, std::string_view value, bool applies = true);

/// Returns the options that all nodes of a cluster should have alike, for comparing them on links.
/// The keys are the first of their files, and empty without their options.
std::vector<shared_setting> shared_settings_of(const node_options& x, const std::string& files_key,
                                               const std::string& backup_key);

} // namespace parley
