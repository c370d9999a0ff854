#include "tools/parleyctl/rescue/survivor.hpp"

#include "persistence/backup/node/backup_record.hpp"
#include "persistence/data_key.hpp"
#include "persistence/rocks/rocks_store.hpp"
#include "persistence/secrets.hpp"
#include "persistence/stand_alone.hpp"
#include "schema/limits/rescue.hpp"
#include "schema/rows/effect_codec.hpp"
#include "tools/parleyctl/console.hpp"
#include "tools/parleyctl/rescue/typed_rows.hpp"

#include <fstream>
#include <set>

namespace parley::ctl::rescue {

bool replica_state::is_newer_than(const replica_state& other) const noexcept {
  if (applied >= other.last || other.applied >= last) // A fresh copy has rows beyond its log.
    return applied > other.applied || (applied == other.applied && last > other.last);
  return std::pair{last_term, last} > std::pair{other.last_term, other.last};
}

bool replica_state::agrees_with(const row_view& rows, raft::index_t position) const {
  std::set<key> seen;
  auto at = unapplied.upper_bound(position);
  for (size_t i = 0; i < limits::rescue_compared_entries && at != unapplied.begin(); ++i) {
    auto& change = (--at)->second;
    for (auto x = change.rows.rbegin(); x != change.rows.rend(); ++x)
      if (auto found = value_at(rows, x->key);
          seen.insert(x->key).second && found.bytes() != x->value.bytes())
        return false;
    if (!change.cleared.empty())
      break;
  }
  return true;
}

survivor::survivor(const std::filesystem::path& dir, std::span<const std::string> data_keys)
    : directory(dir) {
  rocks_options options;
  options.without_log = is_backup(dir);
  auto unlocked = unlock_to_read(dir, {}, options.cipher);
  for (auto& data_key : data_keys)
    if (!unlocked.ok())
      unlocked = unlock_to_read(dir, data_key, options.cipher);
  must(unlocked);
  must(open_to_read(dir, options, rows));
  files = file_store::look_into(dir, options.cipher);
  std::optional<known_cluster> known;
  must(read_known_cluster(*rows, known));
  if (!known || known->map.epoch == 0)
    throw command_failed{failed, dir.string() + " does not belong to a node of a cluster"};
  node = known->node;
  map = known->map;
  origin.deployment = map.deployment;
  origin.incarnation = map.incarnation;
  origin.format =
    std::max(static_cast<uint16_t>(counter_at(*rows, keys::format())), record::format_released);
  origin.service_token = read_hex(dir / "service.token").value_or("");
  std::getline(std::ifstream{dir / "bucket"}, bucket);
}

std::optional<replica_state> survivor::replica_of(shard_id shard) const {
  raft::persisted found;
  must(raft::load_group(*rows, shard, found));
  if (counter_at(*rows, keys::replacing(shard)) != 0 || (!found.snapshot && found.entries.empty()))
    return std::nullopt;
  replica_state result{std::max(found.applied, found.marked()), found.marked(),
                       found.snapshot ? found.snapshot->last_term : 0};
  for (auto& entry : found.entries) {
    result.last_term = entry.term;
    if (++result.last <= found.applied || entry.kind != raft::entry_kind::command)
      continue;
    auto change = decode_effects(entry.command());
    if (!change)
      throw_damaged(keys::log_entry(shard, result.last));
    result.unapplied.emplace(result.last, *std::move(change));
  }
  result.last = std::max(result.last, result.applied);
  return result;
}

part_reader survivor::parts_of(const file_ref& file) const {
  return [this, file](uint64_t part, std::string& out) {
    out.clear();
    status done;
    for (std::string piece; done.ok() && out.size() < size_of_part(file, part); out += piece)
      done = files->peek(file, part * limits::file_part_bytes + out.size(), piece);
    return done;
  };
}

} // namespace parley::ctl::rescue
