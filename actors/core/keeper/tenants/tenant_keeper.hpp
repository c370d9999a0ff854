#pragma once

#include "actors/core/jobs/purge.hpp"
#include "actors/core/writer/tenant_usage.hpp"
#include "actors/core/writer/writer_jobs.hpp"

#include <functional>
#include <optional>
#include <vector>

namespace parley::core {

/// The rows of a tenant, or the word lists of a room type (schema/tenants.hpp), and the tenant's
/// jobs (tenant_jobs.cpp):
///
///   count usage:  shut users out
///   suspend:      wait --> shut users out
///   delete:       wait --> shut users out --> rooms --> chats --> guests --> users --> usage
///                 --> its own rows
///
/// The order to shut out also makes a user of an earlier format add itself to the usage, and does
/// nothing else in an active tenant.
///
/// The row's `stage` says that a job is pending. An outbox row wakes the keeper until no job is,
/// also after a crash, and until a scheduled deletion is due. A deleted tenant leaves its receipt,
/// and a tombstone so that no login creates it again.
class tenant_keeper {
public:
  tenant_keeper(writer_state& state, writer_io& io, writer_jobs& jobs);

  std::vector<query> first_queries() const;
  void load(const std::vector<std::vector<row>>& found);

  // These return false if the request or the command is not about a tenant.
  bool decide(const waiting_request& x);
  bool execute(const command& x);

  void take(const inbox_event& x);

  void decide(const waiting_request& x, const wire::put_tenant& body);
  void decide(const waiting_request& x, const wire::get_tenant& body);
  void decide(const waiting_request& x, const wire::delete_tenant& body);
  void decide(const waiting_request& x, const wire::schedule_tenant_deletion& body);
  void decide(const waiting_request& x, const wire::cancel_tenant_deletion& body);
  void decide(const waiting_request& x, const wire::erase_tenant& body);
  void decide(const waiting_request& x, const wire::get_tenant_deletion& body);
  void decide(const waiting_request& x, const wire::put_words& body);
  void decide(const waiting_request& x, const wire::ask_words& body);
  void decide(const waiting_request& x, const wire::put_quotas& body);
  void decide(const waiting_request& x, const wire::get_usage& body);

  void execute(uint64_t ticket, const show_usage& x);
  void execute(uint64_t ticket, const suspend_tenant& x);
  void execute(uint64_t ticket, const repeat_tenant_erasure& x);

private:
  record::tenant& made(std::string_view name);
  bool is_deleting() const noexcept;
  complaint why_closed_for(const origin& who) const;
  void enter(wire::tenant_state to, effect& change);
  void change_state(const waiting_request& x, wire::tenant_state to, time_us delete_at = 0);
  void schedule_deletion(const waiting_request& x, uint32_t days);
  void erase(std::string_view name, const waiting_request* x, std::function<void()> then);
  wire::deletion shown_receipt() const;
  void put_words(const waiting_request& x, const wire::put_words& body);
  void expire_copies() const;
  void commit_row(effect change, bool has_new_job, const waiting_request* x,
                  std::function<void()> then);
  bool begin_metering();
  void report_usage(std::string_view text,
                    std::function<void(const complaint&, const usage_report*)> then);

  // Jobs (tenant_jobs.cpp).
  void start_jobs();
  void delete_if_due();
  job pending_job();
  job_step wait_for_all_nodes();
  job_step order_each(std::string_view name, keys::entry_kind entries, record::job_order::verb what,
                      uint64_t record::tenant::* count = nullptr);
  job_step repeat_unless_empty(std::string_view first_step);
  std::vector<query> first_entries() const;
  void order_end_of_usage(job_host& host) const;
  void end_stages(job_host& host);
  void erase_own_rows(job_host& host);

  writer_state& state_;
  writer_io& io_;
  writer_jobs& jobs_;
  purge purge_;
  std::optional<record::tenant> row_;
  record::erasure receipt_;
  bool has_tombstone_ = false;
  uint64_t words_version_ = 0;
  std::string name_; ///< Also that of a deleted tenant, once a reminder has named it.
  std::vector<outbox_confirmed> reminders_;
};

} // namespace parley::core
