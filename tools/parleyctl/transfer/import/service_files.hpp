#pragma once

#include "tools/parleyctl/transfer/import/import_plan.hpp"
#include "tools/parleyctl/transfer/node_session.hpp"

#include <string>

// Only a service's own API key can upload its files. So an import with the files of several
// services runs once with the key of each, and the last run finds all files on the node.

namespace parley::ctl::transfer {

/// Returns what to do about the files of other services, or nothing if there are none.
std::string advice_on_other_services(const import_plan& plan);

/// Uploads all files of the import's own service, if a later run may have another key.
void upload_own_files(node_session& node, const import_plan& plan);

} // namespace parley::ctl::transfer
