#pragma once

#include "actors/core/inbox/inbox_io.hpp"
#include "actors/core/inbox/inbox_state.hpp"
#include "actors/core/inbox/tenants/tenant_usage.hpp"

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace parley::core {

/// The rows of a tenant, or the word lists of a room type. An inbox without an account owns them
/// (schema/tenants.hpp), and runs the tenant's job (tenant_keeper_job.cpp):
///
///   suspend:  wait --> shut users out
///   delete:   wait --> shut users out --> rooms --> chats --> guests --> users --> usage
///             --> its own rows
///
/// Users also add themselves to the usage at the first stage. An active tenant of an earlier format
/// runs it for that.
///
/// Each stage walks the tenant's index, and orders a page at a time through the outbox. The row
/// says how far it has come. Another outbox row wakes the inbox until the job is done, also after a
/// crash, and until a scheduled deletion is due. A deleted tenant leaves a tombstone, so that no
/// login creates it again.
class tenant_keeper {
public:
  tenant_keeper(inbox_state& state, inbox_io& io) : state_(state), io_(io) {
    // nop
  }

  void decide(const waiting_request& x, const wire::put_tenant& body);
  void decide(const waiting_request& x, const wire::get_tenant& body);
  void decide(const waiting_request& x, const wire::delete_tenant& body);
  void decide(const waiting_request& x, const wire::put_words& body);
  void decide(const waiting_request& x, const wire::ask_words& body);
  void decide(const waiting_request& x, const wire::put_quotas& body);
  void decide(const waiting_request& x, const wire::get_usage& body);
  void execute(uint64_t ticket, const show_usage& x);
  void execute(uint64_t ticket, const suspend_tenant& x);

  /// Takes `announce` and `go_on`.
  void take(const tenant_news& x);

  void tick();

  std::chrono::microseconds deadline() const noexcept {
    return own_ ? own_->look_at : never;
  }

private:
  struct own {
    std::optional<record::tenant> row{};
    uint64_t words_version = 0;
    uint64_t changes = 0; ///< Of the state, in this life. A step that began before one is dropped.
    std::vector<outbox_confirmed> reminders{};
    bool is_working = false;
    std::chrono::microseconds look_at = never;
  };

  void when_known(std::function<void()> then);
  record::tenant& made(std::string_view name);
  bool is_deleting() const noexcept;
  void enter(wire::tenant_state to);
  void change_state(const waiting_request& x, wire::tenant_state to, time_us delete_at = 0);
  void put_words(const waiting_request& x, const wire::put_words& body);
  void expire_copies() const;
  void commit_row(bool has_new_job, const waiting_request* x, std::function<void()> then);
  bool begin_metering();
  void report_usage(std::string_view text,
                    std::function<void(const complaint&, const usage_report*)> then);

  // The job.
  void go_on();
  void delete_if_due();
  void read_entries();
  void order(const std::vector<row>& entries);
  void end_stage();
  void finish_if_empty();
  void order_end_of_usage();
  void finish();
  void write(effect change, std::function<void()> then = [] {});
  void step_with(std::vector<query> queries, std::function<void(const rows&)> then);
  void wait(std::chrono::microseconds time);

  inbox_state& state_;
  inbox_io& io_;
  std::unique_ptr<own> own_;
};

} // namespace parley::core
