#include "persistence/backup/cluster/stale_rows.hpp"

#include "persistence/reclaiming.hpp"
#include "schema/record.hpp"
#include "schema/rows/row_kinds.hpp"
#include "schema/rows/row_texts.hpp"

namespace parley {

bool may_stay_stale(const key& at, std::string_view before, std::string_view after) {
  using row_kinds::in_backup;
  auto kind = row_kinds::kind_of(at.bytes());
  auto is_allowed = kind != nullptr
                    && (kind->backup == in_backup::deleted
                        || (kind->backup == in_backup::overwritten && !after.empty()));
  return before == after || (is_allowed && keeps_all_texts(before, after));
}

status expired_rows::load(const row_view& rows, shard_id shard) {
  return rows.scan(
    keys::with_prefix(key{}.byte(shard.value).byte(row_kinds::kind{"reclaimed"}.byte)),
    [this](std::string_view at, std::string_view value) {
      if (auto first = record::decode<record::counter>(value))
        reclaimed_[keys::conversation_at_end(at)] = first->value;
      return true;
    });
}

bool expired_rows::contains(std::string_view at, std::string_view value) const {
  auto of = reclaimed_.empty() ? std::nullopt : keys::place_of(at);
  auto found = of ? reclaimed_.find(of->conversation) : reclaimed_.end();
  return found != reclaimed_.end() && is_reclaimable(at, value, found->second);
}

} // namespace parley
