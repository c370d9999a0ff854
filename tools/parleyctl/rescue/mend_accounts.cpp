#include "actors/core/base/farewell.hpp"
#include "actors/core/timeline/directories.hpp"
#include "schema/app_ids.hpp"
#include "schema/id_text.hpp"
#include "tools/parleyctl/rescue/mending.hpp"

namespace parley::ctl::rescue {

namespace {

/// Does what closing does at once. The inbox does the rest when it gets the reminder.
void close_again(const mending& x, user_id user, record::account account) {
  core::directory_rows listed;
  listed.load(user, account);
  for (auto& device : account.devices)
    x.rows.erase(keys::cursors(user, device.id));
  record::account closed{account.name, account.role, {}, {}, account.created};
  closed.closed = x.now;
  closed.visibility = wire::visibility::nobody;
  closed.has_push = account.has_push;
  closed.tenant = std::move(account.tenant);
  effect change;
  listed.follow(user, closed, record::format_version, change);
  x.rows.apply(change);
  x.rows.put(keys::account(user), closed);
  x.rows.erase(keys::user_keys(user));
  x.rows.erase({keys::vault(user, 0), keys::vault(user, UINT8_MAX)});
  record::outbox reminder;
  reminder.conversation = same_bits<conversation_id>(user);
  reminder.closing = user;
  x.rows.post(std::move(reminder));
  x.found.add(finding::kept_closing, in_hex(user));
}

/// Without an account, anybody could register the name and inherit its conversations.
void reserve_name(const mending& x, user_id user, const std::string& name,
                  const std::string& tenant) {
  record::account account;
  if (name == deleted_name) {
    account.closed = x.now;
  } else {
    account.name = name;
    x.found.add(finding::lost_account, name);
  }
  if (!tenant.empty() && (name == deleted_name || is_derived_name(name))) {
    account.tenant = tenant;
    x.rows.put(keys::tenant_entry(tenant_owner(tenant), keys::entry_kind::user, user),
               record::counter{1});
  }
  x.rows.put(keys::account(user), account);
}

std::string tenant_of(const mending& x, conversation_id id) {
  auto room = x.rows.get<record::conversation>(keys::conversation(id));
  return room ? room->tenant : "";
}

/// Another shard knows the user under this name. A node makes the service's account itself.
void follow_name(const mending& x, user_id user, const std::string& name,
                 const std::function<std::string()>& tenant) {
  auto account = x.rows.get<record::account>(keys::account(user));
  if (!account && !name.empty() && name != service_name)
    reserve_name(x, user, name, tenant());
  else if (account && account->closed == 0 && name == deleted_name)
    close_again(x, user, *std::move(account));
}

/// An older conversation may still have the name and the words of a closed account.
void forget_if_closed(const mending& x, const key& at, const std::string& name) {
  auto user = second_in<user_id>(at);
  auto account = x.rows.get<record::account>(keys::account(user));
  if (name == deleted_name || !account || account->closed == 0)
    return;
  x.order_wipe(owner_in<conversation_id>(at),
               {.users = {user}, .until = wire::for_ever, .forget = true, .all_words = true});
  x.found.add(finding::kept_closing, in_hex(user));
}

void enter_guest(const mending& x, const key& member) {
  auto user = second_in<user_id>(member);
  auto account = x.rows.get<record::account>(keys::account(user));
  auto tenant = tenant_of(x, owner_in<conversation_id>(member));
  if (account && account->closed == 0 && account->role == record::role::person && !tenant.empty())
    x.rows.put(keys::tenant_entry(tenant_owner(tenant), keys::entry_kind::guest, user),
               record::counter{1});
}

} // namespace

void mend_accounts(const mending& x) {
  x.rows.each<record::member>('m', [&](const key& at, const record::member& member) {
    follow_name(x, second_in<user_id>(at), member.name,
                [&] { return member.outsider ? "" : tenant_of(x, owner_in<conversation_id>(at)); });
  });
  x.rows.each<record::outsider>('w', [&](const key& at, const record::outsider& outsider) {
    if (!outsider.banned)
      follow_name(x, second_in<user_id>(at), outsider.name,
                  [&] { return tenant_of(x, owner_in<conversation_id>(at)); });
  });
  x.rows.each<record::contact>('k', [&](const key& at, const record::contact& contact) {
    if (contact.state != wire::contact_state::none || contact.blocked || core::is_farewell(contact))
      follow_name(x, contact.user, contact.name, [&] {
        auto owner = x.rows.get<record::account>(keys::account(owner_in<user_id>(at)));
        return owner ? owner->tenant : "";
      });
  });
  x.rows.each<record::member>('m', [&](const key& at, const record::member& member) {
    forget_if_closed(x, at, member.name);
    if (member.outsider)
      enter_guest(x, at);
  });
  x.rows.each<record::outsider>('w', [&](const key& at, const record::outsider& outsider) {
    forget_if_closed(x, at, outsider.name);
  });
  if (!x.rows.has(keys::id_secret()))
    x.rows.each<record::account>('a', [&](const key&, const record::account& account) {
      if (is_derived_name(account.name))
        x.found.add(finding::lost_id_secret, account.name);
    });
}

} // namespace parley::ctl::rescue
