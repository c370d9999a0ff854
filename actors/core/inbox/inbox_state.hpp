#pragma once

#include "actors/core/access/caller.hpp"
#include "actors/core/inbox/delivery/online_device.hpp"
#include "actors/core/inbox/list/conversation_list.hpp"
#include "actors/core/inbox/list/list_places.hpp"
#include "actors/core/inbox/logins/token_keys.hpp"
#include "actors/core/inbox/people/stranger_rules.hpp"
#include "actors/core/policy/policy_view.hpp"
#include "actors/core/timeline/directories.hpp"
#include "actors/core/writer/writer_state.hpp"
#include "schema/rows/catalog.hpp"

#include <algorithm>
#include <memory>
#include <optional>
#include <vector>

namespace parley::core {

/// What an inbox knows of its user. All parts of the inbox read it.
struct inbox_state : writer_state {
  using writer_state::writer_state;

  bool is_being_deleted = false; ///< With its tenant. It takes no event any more.
  bool is_behind = false;        ///< Its shard is, so acknowledgements may be late.
  bool has_logged_in = false;    ///< For requests only, in this step.
  bool has_new_profile = false;  ///< It was written in this step, and is not announced yet.
  size_t profile_hash = 0;       ///< Of the profile that was last loaded or written; 0 without one.
  std::chrono::microseconds profiles_retry_at = never; ///< A device has outdated profiles.
  std::vector<online_device> devices;
  conversation_list list;
  list_places places; ///< How many conversations there may be.
  std::optional<record::account> account;
  directory_rows listed;
  catalog::entries cataloged;
  policy_view tenant_policy; ///< Of the account's tenant, or without one of the request's.
  std::unique_ptr<policy_view> app_policy; ///< Once a display name has needed the app's words.
  std::optional<uint64_t>
    tenant_users; ///< If a quota needs it to make the account, and it is known.
  stranger_rules strangers;
  const token_keys* signing = &token_keys::none();
  uint32_t notes_added = 0;  ///< By note_unlisted, since unlisted_limit has counted them.
  uint32_t vault_writes = 0; ///< In this life of the inbox.
  time_us last_ticket = 0;

  /// Returns a number that tells the answer to a question from those to all earlier ones.
  time_us next_ticket() noexcept {
    return last_ticket = std::max(last_ticket + 1, now.wall);
  }

  /// Null if the session is not that of a device that is online.
  online_device* device_of(session_id session);
  bool is_online(device_id id) const;
  std::vector<device_id> devices_online() const;

  /// Null if the device has no token.
  record::device* known_device(device_id id);

  /// Whether there is such a user, who has not closed the account.
  bool is_open() const noexcept {
    return account && account->closed == 0;
  }

  /// Whether an operator or a backend keeps the user out.
  bool is_locked() const;

  bool is_deactivated() const noexcept {
    return account && account->deactivated;
  }

  /// Returns true if the grant had ended `ago`.
  bool has_ended(const grant& x, std::chrono::microseconds ago = {}) const {
    return parley::has_ended(x, settings ? &settings->issuers : nullptr,
                             now.trusted() - ago.count());
  }

  /// Returns why somebody who has shown the right credentials is not let in.
  complaint why_shut_out(const origin& from) const;

  std::string_view tenant() const noexcept {
    return account ? account->tenant : std::string_view{};
  }

  /// Adds the fact `tenant` if there is one. The audit log takes it from a command's outcome.
  facts with_tenant(facts x) const;

  /// Returns the rights that the user lacks.
  right_set denied() const;

  account_status status_of_account() const;

  /// Returns the caller that a connection becomes with this credential.
  admission admit(const credential& proof, const origin& connection) const;

  /// Whether the user reaches nobody outside the conversations that a backend opens.
  bool is_confined() const noexcept {
    return account && account->role == record::role::person
           && (account->confined || strangers.confine);
  }

  /// The account as it is to be written, with its rows in a directory.
  effect account_row();

  /// Sets `has_new_profile` if the account's profile has changed, or the account was closed.
  void note_profile();

  /// Adds the account to its tenant's users, or takes it out, unless that was done. The account's
  /// row must follow in the same append.
  void meter_account(effect& to);

  /// Puts a change of the usage of the tenant with this tenant_tag().
  void put_usage(effect& to, uint64_t tenant, const record::usage& change);

  /// Erases the row of one of the user's files, and its entry in the index.
  void erase_file_row(effect& to, file_id file) const {
    to.erase(keys::kept_file(id, file));
    if (format >= record::format_with_jobs)
      to.erase(keys::file_index(id, file));
  }

  /// Puts the row of an active conversation. Whoever writes `durable` rows must not drop them.
  void put_mailbox(effect& to, conversation_id conversation, bool durable = true);

  /// Puts the row by which a later life finds that a conversation is active.
  void put_active(effect& to, conversation_id conversation, bool durable = true);

  /// Returns the rest of a conversation if the index has it, or null.
  const record::rest* indexed_rest(const record::mailbox& x) const noexcept;

  /// A service without a tenant has rooms of all tenants, and each request sees those of one.
  bool lists_tenants() const noexcept {
    return account && account->role == record::role::service && account->tenant.empty();
  }

  /// The `mailbox::tenant` of the conversations that this caller sees.
  uint64_t listed_tenant(const origin& who) const;

  /// Who may see how the user is.
  wire::visibility visibility() const noexcept;

  wire::privacy privacy() const noexcept {
    return account ? account->privacy : wire::privacy{};
  }

  /// Pushes a frame to all devices, as far as they can take it.
  void show_everywhere(const show& x) const;
};

} // namespace parley::core
