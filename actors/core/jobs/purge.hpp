#pragma once

#include "actors/core/jobs/job_runner.hpp"

#include <optional>

namespace parley::core {

/// The last steps of the erasure of a user, a conversation or a tenant: its bytes leave all disks.
///
///   +--> purge --> collect a page of files --+--> record the result --> wait for retained data --+
///   |      ^---------- if there are any -----+                                                   |
///   +-------------------------------- when the cases and events are gone ------------------------+
///
/// This node has each purge made (actors/storage/erasure_rounds.hpp). The receipt numbers the
/// purges, and has the files that the next one deletes.
class purge {
public:
  /// Where the owner keeps its receipt.
  struct receipt_store {
    std::function<record::erasure()> get;
    std::function<void(const record::erasure&, effect&)> put;
  };

  /// `reply` is the order with which the node reports the end of a purge to the owner.
  purge(job_runner& jobs, record::job_order::verb reply, receipt_store receipt)
      : jobs_(jobs), reply_(reply), receipt_(std::move(receipt)) {}

  /// Puts a receipt that asks for a new purge, and stops the job of an earlier request.
  void request(time_us now, effect& change);

  /// Takes that reply.
  void take(const record::job_order& result);

  /// Returns the job, with the owner's own steps before the first purge and after each.
  job make_job(std::vector<job_step> before, std::vector<job_step> after = {});

private:
  job_step wait_for_retained_data();
  progress purge_disks(job_host& host);
  job_step collect_deleted_files();
  progress record_result(job_host& host);

  job_runner& jobs_;
  record::job_order::verb reply_;
  receipt_store receipt_;
  std::optional<record::job_order> result_; ///< Of the last purge.
};

/// Returns true if a purge was requested, and has not finished once.
inline bool is_pending(const record::erasure& x) noexcept {
  return x.requested != 0 && x.finished == 0;
}

/// Returns true if the job has more to do.
inline bool needs_purge(const record::erasure& x) noexcept {
  return is_pending(x) || !x.holders.empty();
}

/// Notes a file whose bytes an erasure of the subject must delete, unless somebody keeps them.
void note_deleted_file(user_id subject, user_id keeper, const file_ref& file, shard_id in,
                       time_us now, effect& change);

/// Returns the subject of such notes for a tenant. The rows of files only have its tag.
inline user_id subject_of_tenant(uint64_t tag) noexcept {
  return {0, tag};
}

/// The answers for backends. `waits_for` must outlive the result.
wire::erasure shown_erasure(const record::erasure& x);
wire::deletion shown_deletion(const record::erasure& x, bool is_deleting,
                              std::string_view waits_for);

} // namespace parley::core
