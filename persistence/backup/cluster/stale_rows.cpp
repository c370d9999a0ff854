#include "persistence/backup/cluster/stale_rows.hpp"

#include "persistence/reclaiming.hpp"
#include "schema/record.hpp"
#include "schema/rows/row_texts.hpp"

namespace parley {

namespace {

// The kinds are those of schema/keys.hpp.

/// Each message changes rows of these kinds: accounts, conversations, members, lists, positions,
/// totals, sessions and timers. Their keys have only ids, and their numbers only count.
constexpr std::string_view overwritten_kinds = "abcmv45upJWsT2ZY";

/// Ordinary traffic also deletes rows of these kinds.
constexpr std::string_view deleted_kinds = "4pJWT2Y";

constexpr uint8_t reclaimed_kind = 's';

} // namespace

bool may_stay_stale(const key& at, std::string_view before, std::string_view after) {
  auto kinds = after.empty() ? deleted_kinds : overwritten_kinds;
  return before == after
         || (kinds.find(at.bytes()[1]) != kinds.npos && keeps_all_texts(before, after));
}

status expired_rows::load(const row_view& rows, shard_id shard) {
  return rows.scan(keys::with_prefix(key{}.byte(shard.value).byte(reclaimed_kind)),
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
