#include "persistence/backup/node/note_restore.hpp"

#include "persistence/backup/restored_state.hpp"
#include "schema/cluster_settings.hpp"
#include "schema/recovery.hpp"
#include "schema/text/utc.hpp"

namespace parley {

status note_restore(store& rows, const backup_record& from, restore_as choice) {
  auto time = from.time;
  std::optional<std::string> settings;
  std::optional<std::string> own;
  auto done = read_row(rows, keys::settings({0}), settings);
  if (done.ok())
    done = read_row(rows, keys::incarnation(), own);
  if (!done.ok())
    return done;
  auto known = settings ? decode_settings(*settings) : std::make_shared<const cluster_settings>();
  auto parent = own ? decode_incarnation(*own) : incarnation{};
  if (!known || !parent)
    return {ec::storage_failed, "the settings in the backup are damaged"};
  if (done = check_restore_choice(*parent, choice); !done.ok())
    return done;
  auto as_copy = choice == restore_as::copy;
  effect change;
  change.put(keys::incarnation(), encode(parent->child(time, as_copy)));
  change.erase(keys::old_tokens_until());
  change.put(
    keys::restore_note(),
    encode(restore_note{.moment = time, .options = from.options, .restored_at = wall_clock()}));
  auto bytes = encode(settings_after_restore(*known, {choice, time, time, false}));
  for (uint8_t i = 0; i < shard_count; ++i)
    change.put(keys::settings({i}), bytes);
  if (as_copy)
    done = end_service_tokens(rows, change);
  return done.ok() ? rows.write({&change, 1}, store::space::reserve) : done;
}

} // namespace parley
