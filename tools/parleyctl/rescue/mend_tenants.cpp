#include "schema/tenants.hpp"
#include "tools/parleyctl/rescue/mending.hpp"

namespace parley::ctl::rescue {

namespace {

/// Returns true if the deletion of a tenant has erased the first messages, and makes the rest
/// whole.
bool close_gap(const mending& x, conversation_id id, record::conversation& room) {
  seq_t first = 0;
  must(x.rows.disk().scan(keys::messages(id, 0, UINT64_MAX), [&first](auto at, auto) {
    first = keys::seq_at_end(at);
    return false;
  }));
  if (first == 0 && room.kind != wire::conversation_kind::direct && room.import_until == 0)
    x.rows.erase(keys::members(id));
  if (first <= std::max<seq_t>(room.first, 1))
    return false;
  room.first = first;
  x.rows.put(keys::conversation(id), room);
  return true;
}

} // namespace

/// A tenant without its row is either newer than that row's shard, or was deleted. A suspension
/// destroys nothing and shows nothing, so the operator can decide.
void mend_tenants(const mending& x) {
  std::map<std::string, bool> is_half_deleted;
  x.rows.each<record::account>('a', [&](const key&, const record::account& account) {
    if (!account.tenant.empty())
      is_half_deleted.try_emplace(account.tenant);
  });
  x.rows.each<record::conversation>('c', [&](const key& at, record::conversation& room) {
    if (!room.tenant.empty())
      is_half_deleted[room.tenant] |= close_gap(x, owner_in<conversation_id>(at), room);
  });
  for (auto& [name, has_gaps] : is_half_deleted) {
    auto at = keys::tenant(tenant_owner(name));
    auto tenant = x.rows.get<record::tenant>(at);
    if (tenant && tenant->state == wire::tenant_state::deleting) {
      tenant->stage = record::tenant_stage::shut_out; // Older shards have what its job has passed.
      tenant->after = {};
      x.rows.put(at, *tenant);
    } else if (!tenant || has_gaps) {
      x.rows.put(
        at, record::tenant{name, tenant ? tenant->created : x.now, wire::tenant_state::suspended});
      x.found.add(finding::suspended_tenant, name);
    } else {
      tenant->metered = false; // Its users then correct the usage for files that were lost.
      x.rows.put(at, *tenant);
    }
  }
}

} // namespace parley::ctl::rescue
