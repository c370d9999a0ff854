#include "actors/core/inbox/tenants/seen_accounts.hpp"

#include "schema/rows/public_account.hpp"
#include "schema/tenants.hpp"

namespace parley::core {

std::optional<key> guest_entry_between(const origin& asker, user_id user,
                                       const record::account& x) {
  if (x.tenant.empty())
    return keys::tenant_entry(tenant_owner(asker.tenant), keys::entry_kind::guest, user);
  if (asker.tenant.empty())
    return keys::tenant_entry(tenant_owner(x.tenant), keys::entry_kind::guest, asker.user);
  return std::nullopt;
}

void read_seen(inbox_io& io, const origin& asker, std::vector<query> queries, bool latest,
               std::function<void(const rows&)> then, bool partial) {
  if (queries.empty())
    return then({});
  auto sort_out = [&io, asker, then = std::move(then)](const rows& found) {
    auto seen = found;
    std::vector<query> entries;
    std::vector<size_t> doubtful;
    for (size_t i = 0; i < seen.results.size(); ++i) {
      auto& one = seen.results[i];
      auto user = one.empty() ? user_id{} : keys::user_at_end(one[0].key.bytes());
      auto account = user && one[0].key == keys::account(user)
                       ? record::decode_public_account(one[0].value.bytes())
                       : std::nullopt;
      if (!account || is_seen_in(*account, asker.tenant))
        continue;
      if (auto entry = guest_entry_between(asker, user, *account)) {
        entries.push_back(query::of_row(*entry));
        doubtful.push_back(i);
      } else {
        one.clear();
      }
    }
    if (entries.empty())
      return then(seen);
    auto keep_guests = [seen, doubtful, then](const rows& guests) mutable {
      seen.code = guests.code;
      for (size_t i = 0; guests.code == ec::none && i < doubtful.size(); ++i)
        if (guests.results[i].empty())
          seen.results[doubtful[i]].clear();
      then(seen);
    };
    io.load_elsewhere(std::move(entries), keep_guests, true);
  };
  io.load_elsewhere(std::move(queries), sort_out, latest, partial);
}

} // namespace parley::core
