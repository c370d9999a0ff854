#pragma once

#include "schema/error.hpp"

#include <filesystem>
#include <string>
#include <vector>

// Where a node has made backups: DATA-DIR/backup-places has a directory on each line. An erasure
// lists what is still there.

namespace parley {

status note_backup_place(const std::filesystem::path& data_dir, const std::string& place);

std::vector<std::string> backup_places_of(const std::filesystem::path& data_dir);

} // namespace parley
