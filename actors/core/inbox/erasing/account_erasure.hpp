#pragma once

#include "actors/core/inbox/erasing/account_closing.hpp"
#include "actors/core/inbox/owned_files.hpp"
#include "actors/core/jobs/purge.hpp"

namespace parley::core {

/// A backend erases a person: the account is closed, and then its bytes leave all disks.
///
///   close --> delete chats without a person --> let webhooks catch up --> purge
///   (core/jobs/purge.hpp)
///
/// The account has the receipt, and an outbox row wakes the inbox until the job is done. If the
/// account is deleted with its tenant, the receipt gets a row of its own (user_deletion.hpp).
class account_erasure {
public:
  account_erasure(inbox_state& state, inbox_io& io, writer_jobs& jobs, account_closing& closing,
                  owned_files& files, known_devices::disconnect disconnect);

  void decide(const waiting_request& x, const wire::erase_account& body);
  void decide(const waiting_request& x, const wire::get_erasure& body);
  void decide(const waiting_request& x, const wire::get_user_deletion& body);
  void execute(uint64_t ticket, const repeat_erasure& x);

  /// Takes `erase_account` and `account_purged`.
  void take(const job_news& x);

  /// Returns true while files are being released, which changes the receipt.
  bool is_releasing() const noexcept {
    return release_ == release::running;
  }

private:
  enum class release : uint8_t { none, running, done };

  void when_known(std::function<void()> then);
  record::erasure& receipt();
  void put_receipt(const record::erasure& x, effect& to);
  bool exists_for(const origin& asker) const;
  void request(const std::function<void(effect, std::function<void()>)>& write);
  void show_deletion(const waiting_request& x, const key_range& outbox);
  job make_job();
  job_step delete_chats() const;
  job_step wait_for_events();
  job_step release_files();

  inbox_state& state_;
  inbox_io& io_;
  writer_jobs& jobs_;
  account_closing& closing_;
  owned_files& files_;
  known_devices::disconnect disconnect_;
  purge purge_;
  record::erasure own_receipt_; ///< Of an account that no longer exists.
  bool has_read_receipt_ = false;
  release release_ = release::none;
};

} // namespace parley::core
