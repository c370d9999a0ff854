#pragma once

#include "persistence/backup/cluster/backup_target.hpp"
#include "persistence/files/file_store.hpp"
#include "persistence/objects/file_bucket.hpp"
#include "persistence/store.hpp"

namespace parley::ctl::rescue {

/// Uploads what the target lacks of the rescued rows and files, and fills in the shards of `out`.
/// With that backup, the new cluster's changes can be restored from its first shipment on. `bucket`
/// may be null.
status upload_rescued(const row_view& rows, file_store& files, file_bucket* bucket,
                      backup_target& to, backup_manifest& out);

} // namespace parley::ctl::rescue
