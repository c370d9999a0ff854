#pragma once

#include "actors/core/inbox/inbox_io.hpp"
#include "actors/core/inbox/push/pushes.hpp"
#include "actors/core/writer/writer_jobs.hpp"

namespace parley::core {

/// Deletes an account with its tenant, after all of the tenant's conversations, so that its id can
/// be used again. Only the receipt of an erasure is left. Meanwhile the inbox does nothing else.
class user_deletion {
public:
  user_deletion(inbox_state& state, writer_jobs& jobs, pushes& push)
      : state_(state), jobs_(jobs), pushes_(push) {}

  void begin(const outbox_confirmed& order);

  /// Returns true once all is deleted. The inbox's state is then out of date.
  bool is_done() const noexcept {
    return is_done_;
  }

private:
  void close(job_host& host);
  job_step note_files() const;
  job_step note_deleted_files() const;
  void erase_account(job_host& host);

  inbox_state& state_;
  writer_jobs& jobs_;
  pushes& pushes_;
  bool is_done_ = false;
};

} // namespace parley::core
