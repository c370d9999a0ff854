#pragma once

#include "persistence/backup/node/backup_record.hpp"
#include "schema/error.hpp"
#include "schema/incarnation.hpp"

namespace parley {

class store;

/// Gives a store that has come back from the backup of one node a new incarnation, its settings
/// (restored_state.hpp) and a restore_note. Unless it is a copy, nothing is switched off.
status note_restore(store& rows, const backup_record& from, restore_as choice);

} // namespace parley
