#include "tools/parleyctl/rescue/mending.hpp"

#include "schema/rows/catalog.hpp"

#include "schema/identity.hpp"

namespace parley::ctl::rescue {

namespace {

/// The steps have written the final state of lists, contacts and files. Older news could undo it.
void drop_old_news(typed_rows& rows) {
  rows.each<record::outbox>('o', [&rows](const key& at, const record::outbox& news) {
    if (!news.members.empty() || !news.contacts.empty() || news.keeper)
      rows.erase(at);
  });
}

/// The steps change rows without their entries, so each shard builds its catalog again.
void drop_catalog(typed_rows& rows) {
  for (uint8_t i = 0; i < shard_count; ++i)
    rows.erase(keys::with_prefix(catalog::complete({i})));
}

} // namespace

std::string mending::name_of(user_id user) const {
  auto account = rows.get<record::account>(keys::account(user));
  return account ? account->name : "";
}

void mending::order_wipe(conversation_id in, record::wipe what) const {
  record::outbox order;
  order.conversation = in;
  order.wipe = std::move(what);
  order.wipe.by = service_name;
  order.wiped = {in};
  rows.post(std::move(order));
}

void mend(const mending& x) {
  for (auto step : {mend_tenants, mend_accounts, mend_contacts, mend_lists, mend_positions,
                    mend_files, mend_push_tokens})
    step(x);
  drop_old_news(x.rows);
  drop_catalog(x.rows);
  x.rows.flush();
}

cluster_settings newest_settings(const typed_rows& rows) {
  settings_ptr result;
  for (uint8_t i = 0; i < shard_count; ++i)
    if (auto copy = rows.value(keys::settings({i})); !copy.empty())
      take_newer(result, decode_settings(copy.bytes()));
  return result ? *result : cluster_settings{};
}

} // namespace parley::ctl::rescue
