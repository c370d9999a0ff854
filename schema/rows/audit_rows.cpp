#include "schema/rows/audit_rows.hpp"

#include "schema/rows/row_kinds.hpp"
#include "schema/tenants.hpp"

#include <algorithm>
#include <string>

namespace parley::audit_rows {

namespace {

key key_at(shard_id shard, std::string_view tenant, time_us time) {
  return key{}
    .byte(shard.value)
    .byte(row_kinds::kind{"audit_record"}.byte)
    .number(tenant_tag(tenant))
    .number(static_cast<uint64_t>(std::max<time_us>(time, 0)));
}

/// Replaces the time that ends the key.
key with_id(const key& at, std::string_view id) {
  auto bytes = at.bytes();
  return key::from(std::string{bytes.substr(0, bytes.size() - sizeof(time_us))}.append(id));
}

} // namespace

void put(user_id writer, const record::audit& x, effect& to) {
  auto bytes = record::encode(x);
  auto number = writer.high ^ writer.low;
  to.put(key_at(shard_of(writer), {}, x.time).number(number), bytes);
  if (!x.tenant.empty())
    to.put(key_at(shard_of(writer), x.tenant, x.time).number(number), bytes);
}

void erase(const key& at, std::string_view tenant, effect& to) {
  to.erase(at);
  if (!tenant.empty())
    to.erase(with_id(key_at({keys::group_of(at).value}, tenant, 0), id_of(at)));
}

std::string_view id_of(const key& x) noexcept {
  auto bytes = x.bytes();
  return bytes.substr(bytes.size() - id_bytes);
}

key_range between(shard_id shard, std::string_view tenant, time_us since, time_us until) {
  return {key_at(shard, tenant, since), key_at(shard, tenant, std::max(since, until))};
}

key_range behind(key_range all, std::string_view id) {
  all.from = std::clamp(with_id(all.from, id).byte(0), all.from, all.to);
  return all;
}

} // namespace parley::audit_rows
