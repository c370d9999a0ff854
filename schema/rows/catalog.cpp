#include "schema/rows/catalog.hpp"
#include "schema/rows/row_kinds.hpp"

#include <algorithm>
#include <utility>

namespace parley::catalog {

namespace {

key prefix_of(shard_id shard, topic of, time_us time = 0) {
  auto result = complete(shard).byte(static_cast<uint8_t>(of));
  return of == topic::due || of == topic::key_expiry ? result.number(static_cast<uint64_t>(time))
                                                     : result;
}

/// Covers each reason of core::retention_sweep, except `due` and the deployment's own limits.
bool needs_every_sweep(const record::conversation& x) {
  auto has_old_greeting = [](const record::pair::side& y) {
    return y.asked != 0 && !y.greeting.empty() && !y.addressee && !y.unspoken;
  };
  auto lacks_order = x.active == 0 && (!x.tags.empty() || !x.type.empty()) && !x.dissolved;
  auto lacks_backfill = x.kind != wire::conversation_kind::direct && !x.noted;
  return x.keep != wire::retention{} || x.first > 1 || lacks_order || lacks_backfill
         || has_old_greeting(x.pair.lower) || has_old_greeting(x.pair.higher);
}

template <class Record>
entries decode_entries(std::string_view value) {
  auto x = record::decode<Record>(value);
  return x ? entries{*x} : entries{};
}

} // namespace

key complete(shard_id shard) {
  return key{}.byte(shard.value).byte(row_kinds::kind{"catalog"}.byte);
}

key_range entries_behind(shard_id shard, topic of, user_id after) {
  auto result = keys::with_prefix(prefix_of(shard, of));
  result.from.id(after).byte(0);
  return result;
}

key_range due_entries(shard_id shard, time_us now) {
  return {prefix_of(shard, topic::due), prefix_of(shard, topic::due, now + 1)};
}

key_range key_expiries(shard_id shard) {
  return {prefix_of(shard, topic::key_expiry), prefix_of(shard, topic::key_expiry, INT64_MAX)};
}

time_us time_of(const key& entry) {
  auto at = entry.bytes();
  return static_cast<time_us>(keys::seq_at_end(at.substr(0, at.size() - sizeof(user_id))));
}

key row_of(const key& entry) {
  auto at = entry.bytes();
  auto of = static_cast<topic>(at[2]);
  return of == topic::users || of == topic::services || of == topic::key_expiry
           ? keys::account(keys::user_at_end(at))
           : keys::conversation(keys::conversation_at_end(at));
}

std::vector<key> entries_of(std::string_view row_key, std::string_view value) {
  auto found = row_kinds::kind{"account"}.has(row_key)
                 ? decode_entries<record::account>(value)
                 : decode_entries<record::conversation>(value);
  return found.keys(keys::user_at_end(row_key));
}

entries::entries(const record::account& x) {
  set(topic::users, x.tenant.empty());
  set(topic::services, x.role == record::role::service);
  for (auto& each : x.keys)
    if (each.expires != 0 && (due_ == 0 || each.expires < due_))
      due_ = each.expires;
  set(topic::key_expiry, due_ != 0);
}

entries::entries(const record::conversation& x) {
  auto is_direct = x.kind == wire::conversation_kind::direct;
  if (x.created != 0) {
    set(is_direct ? topic::chats : topic::rooms, x.tenant.empty() && !x.deleted);
    set(topic::all_rooms, !is_direct);
  }
  auto always = needs_every_sweep(x);
  set(topic::due, always || x.due != 0);
  due_ = always ? 0 : x.due;
}

void entries::set(topic of, bool yes) {
  if (yes)
    topics_ |= static_cast<uint8_t>(1u << static_cast<uint8_t>(of));
}

std::vector<key> entries::keys(user_id id) const {
  std::vector<key> result;
  for (uint8_t i = 0; topics_ >> i != 0; ++i)
    if ((topics_ >> i & 1) != 0)
      result.push_back(prefix_of(shard_of(id), topic{i}, due_).id(id));
  return result;
}

void entries::update(user_id id, entries next, uint16_t format, effect& change) {
  auto old = std::exchange(*this, next);
  if ((old.topics_ == topics_ && old.due_ == due_) || format < record::format_with_catalog)
    return;
  auto before = old.keys(id);
  auto after = keys(id);
  for (auto& x : before)
    if (std::ranges::count(after, x) == 0)
      change.erase(x);
  for (auto& x : after)
    if (std::ranges::count(before, x) == 0)
      change.put(x, record::encode(record::counter{1}));
}

} // namespace parley::catalog
