#pragma once

#include "node/options/options.hpp"
#include "schema/option_value.hpp"
#include "schema/peer/peer_frame.hpp"

#include <array>
#include <string>
#include <string_view>
#include <vector>

// The options that all nodes of a cluster should have alike. Nodes compare them on their links, and
// backups record them.

namespace parley {

/// The policies of --second-login, by `second_login`.
inline constexpr std::array<std::string_view, 3> second_login_names{"coexist", "replace-oldest",
                                                                    "reject"};

shared_setting setting_of(const std::string& name, std::string_view value, bool applies = true);

/// Returns the options for links. The keys are the first of their files, and empty without their
/// options.
std::vector<shared_setting> shared_settings_of(const node_options& x, const std::string& files_key,
                                               const std::string& backup_key);

/// Returns the options for backups. Of a key they say only whether there is one.
option_values recorded_options_of(const node_options& x);

/// Returns a sentence for each option that a backup has recorded with another value than `own`.
std::vector<std::string> describe_differences(const option_values& recorded,
                                              const option_values& own);

} // namespace parley
