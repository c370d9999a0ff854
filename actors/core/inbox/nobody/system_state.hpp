#pragma once

#include "actors/core/inbox/nobody/catalog_backfill.hpp"
#include "actors/core/inbox/nobody/dispatcher_requests.hpp"
#include "actors/core/inbox/nobody/id_secret.hpp"
#include "actors/core/inbox/nobody/token_owners.hpp"
#include "actors/core/inbox/nobody/usage_folder.hpp"
#include "actors/core/inbox/tenants/tenant_keeper.hpp"

namespace parley::core {

/// The state that belongs to no user: the cluster's settings, the id secret, the owners of push
/// tokens, and tenants. It is addressed by reserved user ids, and uses only the writer of their
/// inboxes.
struct system_state {
  system_state(inbox_state& state, inbox_io& io, held_copies& copies)
      : settings(state, io), dispatcher(state, io, settings, copies), id_secret(state, io),
        owners(state, io), tenant(state, io), usage(state, io), backfill(state, io) {
    // nop
  }

  settings_commands settings;
  dispatcher_requests dispatcher;
  core::id_secret id_secret;
  token_owners owners;
  tenant_keeper tenant;
  usage_folder usage;
  catalog_backfill backfill;
};

} // namespace parley::core
