#include "schema/backup.hpp"

#include "schema/backup.mapping.hpp"
#include "schema/recovery.hpp"

namespace parley {

PARLEY_CODEC(backup_manifest, backup_schema::Manifest, decode_manifest)
PARLEY_CODEC(backup_piece, backup_schema::Piece, decode_piece)
PARLEY_CODEC(shipment, backup_schema::Shipment, decode_shipment)
PARLEY_CODEC(shard_index, backup_schema::ShardIndex, decode_shard_index)
PARLEY_CODEC(timeline_record, backup_schema::Timeline, decode_timeline)
PARLEY_CODEC(restore_note, backup_schema::RestoreNote, decode_restore_note)

} // namespace parley
