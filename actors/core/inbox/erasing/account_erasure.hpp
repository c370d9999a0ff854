#pragma once

#include "actors/core/inbox/erasing/account_closing.hpp"
#include "actors/core/inbox/owned_files.hpp"

namespace parley::core {

/// A backend erases a person: the account is closed, and then its bytes leave all disks.
///
///   close --> purge --> release a page of files --> purge, with those files --> ... --> finished
///
/// This node has each purge made (actors/storage/erasure_rounds.hpp). The account says which step
/// is next, and an outbox row wakes the inbox until the last one is done, also after a crash.
/// If the account is deleted with its tenant, a receipt takes its place (tenants/user_end.hpp).
class account_erasure {
public:
  account_erasure(inbox_state& state, inbox_io& io, account_closing& closing, owned_files& files,
                  known_devices::disconnect disconnect)
      : state_(state), io_(io), closing_(closing), files_(files),
        disconnect_(std::move(disconnect)) {}

  void decide(const waiting_request& x, const wire::erase_account& body);
  void decide(const waiting_request& x, const wire::get_erasure& body);

  /// Takes `erase_account` and `account_purged`.
  void take(const tenant_news& x);

  /// Returns true between a purge and the append that records it.
  bool is_releasing() const noexcept {
    return is_releasing_;
  }

private:
  void when_known(std::function<void()> then);
  record::erasure& progress();
  bool is_pending();
  bool exists_for(const origin& asker) const;
  void put_progress(effect& to);
  void request(const waiting_request& x);
  void begin(const waiting_request& x, effect change);
  void go_on(const outbox_confirmed& reminder);
  void find_files(const outbox_confirmed& reminder, const key_range& rest,
                  std::vector<file_id> found);
  void release(const outbox_confirmed& reminder, const std::vector<file_id>& files);
  wire::erasure shown();

  inbox_state& state_;
  inbox_io& io_;
  account_closing& closing_;
  owned_files& files_;
  known_devices::disconnect disconnect_;
  record::erasure receipt_;
  bool has_read_receipt_ = false;
  bool is_releasing_ = false;
};

} // namespace parley::core
