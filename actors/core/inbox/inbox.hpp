#pragma once

#include "actors/core/inbox/case_search.hpp"
#include "actors/core/inbox/delivery/cursor_writer.hpp"
#include "actors/core/inbox/delivery/delivery.hpp"
#include "actors/core/inbox/delivery/receipt_queue.hpp"
#include "actors/core/inbox/erasing/account_closing.hpp"
#include "actors/core/inbox/erasing/account_erasure.hpp"
#include "actors/core/inbox/erasing/erasing.hpp"
#include "actors/core/inbox/erasing/unlisted_limit.hpp"
#include "actors/core/inbox/erasing/user_deletion.hpp"
#include "actors/core/inbox/inbox_io.hpp"
#include "actors/core/inbox/inbox_state.hpp"
#include "actors/core/inbox/list/absence_probe.hpp"
#include "actors/core/inbox/list/conversation_heads.hpp"
#include "actors/core/inbox/list/conversation_requests.hpp"
#include "actors/core/inbox/logins/known_devices.hpp"
#include "actors/core/inbox/logins/logins.hpp"
#include "actors/core/inbox/logins/online_sessions.hpp"
#include "actors/core/inbox/notification_feed.hpp"
#include "actors/core/inbox/owned_files.hpp"
#include "actors/core/inbox/people/app_users.hpp"
#include "actors/core/inbox/people/daily_limits.hpp"
#include "actors/core/inbox/people/finder.hpp"
#include "actors/core/inbox/people/presence.hpp"
#include "actors/core/inbox/people/privacy.hpp"
#include "actors/core/inbox/people/profile.hpp"
#include "actors/core/inbox/people/public_keys.hpp"
#include "actors/core/inbox/people/user_contacts.hpp"
#include "actors/core/inbox/people/user_export.hpp"
#include "actors/core/inbox/people/user_vault.hpp"
#include "actors/core/inbox/push/pushes.hpp"
#include "actors/core/inbox/tenants/tenant_member.hpp"
#include "schema/limits/delivery.hpp"

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

namespace parley::core {

/// What one user's inbox decides: who may log in, what each device is pushed and when, what is
/// unread. Everything in it can be read again.
///
/// Events go in, actions come out; no clock, no disk, no actors. Each part below takes the requests
/// and events of one subject, which its `decide` and `on` name. Here is what concerns several:
/// devices that come and go, and conversations that enter and leave the list.
///
/// After a refused append the core has failed and is to be dropped; its devices are disconnected
/// and come back.
class inbox {
public:
  inbox(user_id id, writer_id writer, uint64_t epoch);
  inbox(const inbox&) = delete; // Its parts know each other.
  inbox& operator=(const inbox&) = delete;

  /// Asks for what is durable. Call once, before anything else.
  void start(moment now, actions& out);

  /// What the operator allows; before anything else.
  void allow_files(const file_rules& x) noexcept {
    file_rules_ = x;
  }

  void rule_logins(const login_rules& x) noexcept {
    devices_.rule(x);
  }

  /// `x` must outlive the inbox.
  void sign_with(const token_keys& x) noexcept {
    state_.signing = &x;
  }

  /// `x` must outlive the inbox.
  void share_policies(policy_board& x) noexcept {
    state_.policies = &x;
  }

  void limit_strangers(const stranger_rules& x) noexcept {
    state_.strangers = x;
  }

  /// Before start(). In a cluster, a request can overtake the news of a room, and another node may
  /// have become the leader.
  void run_in_cluster(bool yes) noexcept {
    state_.in_cluster = yes;
  }

  /// Simulations let short lists rest, too.
  void rest_eagerly() noexcept {
    rests_.be_eager();
  }

  /// Before start().
  void keep_notices(bool yes) noexcept {
    keeps_notices_ = yes;
  }

  /// Before every step.
  void follow_disk(bool writes_fail) noexcept {
    state_.writes_fail = writes_fail;
  }

  /// Before every step: whether admission control finds the inbox's shard behind.
  void follow_load(bool is_behind) noexcept {
    state_.is_behind = is_behind;
  }

  /// Before every step in a cluster: shared_read_view::led_term() of the inbox's shard.
  void follow_leader(uint64_t led_epoch) noexcept {
    state_.led_epoch = led_epoch;
  }

  /// Before every step: the disk format that all nodes have agreed on.
  void follow_format(uint16_t format) noexcept {
    state_.format = format;
  }

  /// Before start(): the shard may have newer webhooks than the node knows.
  void read_settings() noexcept {
    reads_settings_ = true;
  }

  /// Whenever the node has heard of newer ones.
  void follow(const settings_ptr& x) {
    take_newer(state_.settings, x);
  }

  void step(inbox_event event, moment now, actions& out);
  void step(const committed& event, moment now, actions& out);
  void step(const rows& event, moment now, actions& out);

  /// When the next tick is due.
  std::chrono::microseconds next_deadline() const;

  /// Returns when its notifications go on, or 0. Its shard wakes it then.
  time_us timer() const noexcept {
    return pushes_.timer();
  }

  /// Returns true if only background work keeps it awake, such as a large room's notification.
  bool is_unused() const noexcept {
    return state_.devices.empty() && state_.now.steady >= state_.last_used + limits::inbox_idle;
  }

  /// No device, nothing on its way, and that for limits::inbox_idle.
  bool idle(moment now) const;

  bool failed() const noexcept {
    return state_.failed();
  }

  /// Bytes of memory that it takes, about.
  size_t footprint() const noexcept;

  /// Pushes that devices have not acknowledged.
  size_t open() const noexcept;

  /// Asserts what must be true between two steps. Only tests call it.
  void check_invariants() const;

private:
  /// The parts that plain messages do not need. They are allocated together, on first use.
  struct rare_parts {
    explicit rare_parts(inbox& owner);

    writer_jobs jobs;
    owned_files files;
    notification_feed feed;
    account_closing closing;
    case_search cases;
    core::privacy privacy;
    core::erasing erasing;
    core::finder finder;
    public_keys keys;
    user_vault vault;
    account_erasure erasure;
    user_deletion deletion;
    user_export exports;

    /// What knows_kept_mute has read for the next membership: the end of the mute, or 0.
    std::optional<std::pair<conversation_id, time_us>> kept_mute;
  };

  rare_parts& rare();

  bool has_jobs() const noexcept {
    return rare_ && rare_->jobs.runner.size() != 0;
  }

  void handle(inbox_event& event);
  void handle(const committed& event);
  void handle(const rows& event);
  void finish_empty_commits();
  void go_on();
  void take_early_events();
  bool has_policy(const waiting_request& x);
  void decide(const waiting_request& x);
  void fail(ec code);
  std::chrono::microseconds forgotten_at() const noexcept;
  std::chrono::microseconds passivation_at() const noexcept;

  /// Hands an event to the part that takes it.
  template <class Event>
  void take(Event&& x);

  /// Calls `f` with all parts that decide requests or take events.
  template <class F>
  auto ask_all(F f) {
    auto lazily = [this](auto part) { return [this, part]() -> auto& { return rare().*part; }; };
    return f(delivery_, conversations_, contacts_, presence_, lazily(&rare_parts::files), logins_,
             devices_, sessions_, profile_, lazily(&rare_parts::feed), quiet_,
             lazily(&rare_parts::closing), lazily(&rare_parts::cases), lazily(&rare_parts::privacy),
             limits_, lazily(&rare_parts::erasing), app_users_, lazily(&rare_parts::finder),
             lazily(&rare_parts::keys), lazily(&rare_parts::vault), pushes_, rests_, list_,
             lazily(&rare_parts::erasure), lazily(&rare_parts::exports));
  }

  // What concerns several parts.
  void on(requests&& x);
  void on(const show& x);
  void on(const head& x);
  void on(const new_messages& x);
  void on(const row_changed& x);
  void on(const check_user& x);
  void on(const membership_change& x);
  void on(const contact_news& x);
  void on(const detach& x);
  void on(const pulse& x);
  void on(const hashed& x);
  void on(const unsure& x);
  void on(const reachable& x);
  void on(const changed_profiles& x);
  void on(const tick& x);
  void on(const command& x);
  void on(const token_news& x);
  void on(const job_news& x);
  void follow_tenant(const job_news& x);
  bool is_ready(const inbox_event& x, std::span<const inbox_event> later = {});
  bool has_entries_for(const inbox_event& x, std::span<const inbox_event> later);
  bool knows_kept_mute(const inbox_event& x);
  void restore_mute(conversation_id id, record::mailbox& box, effect& change);
  void take_while_ending(const inbox_event& x);

  // Devices (inbox_devices.cpp).
  void welcome(const waiting_request& x, origin&& caller, record::device& known, std::string token,
               std::vector<wire::cursor> resume);
  void take_back(const origin& from);
  online_device& attach(origin&& caller, record::device& known, bool taken_back);
  void load_cursors(online_device& x);
  void load_cursors(session_id session, query what);
  void learn_cursors(online_device& x, const std::vector<row>& found);
  void list_loaded();
  void attached(online_device& x);
  std::string ticket_key_for(const online_device& x);
  void drop(session_id session, ec why);
  void disconnect(const std::vector<device_id>& which, ec why);

  // The conversation list (inbox_memberships.cpp).
  void head_known(conversation_id id);
  void shards_returned(shard_mask shards);
  void tell_state(conversation_id id);
  void activate_for_devices(conversation_id id);
  void with_oldest(record::list_place among, void (inbox::*use)(conversation_id));
  void leave_as_guest(conversation_id id);
  void forget_past(conversation_id id);
  void drop_conversation(const job_news& x);
  void enters_late(conversation_id id, list_entry& x, ordinal_t before);

  // What operators ask (inbox_commands.cpp).
  void execute(uint64_t ticket, const inspect_state& x);
  void execute(uint64_t ticket, const passivate& x);
  void execute(uint64_t ticket, const resolve_name& x);
  void execute(const command& order, const lock_account& x);
  void execute(const command& order, const suspend_account& x);
  void execute(const command& order, const reset_password& x);
  void execute(const command& order, const change_service_token& x);
  void execute(uint64_t ticket, const disconnect_devices& x);
  void execute(uint64_t ticket, const revoke_access& x);
  facts describe() const;
  facts describe(uint64_t unread) const;
  static fact describe(const record::api_key& x);
  fact describe(const record::device& x) const;
  facts describe_progress(const online_device& x) const;

  // Each step reads the first of these, which are prefetched (limits::actor_prefetch_bytes).
  bool loaded_ = false;
  bool holds_events_ = false; ///< Events wait in `early_` for the policy, or for rows of the list.
  bool has_unread_ = false;   ///< All unread conversations were just activated.
  inbox_state state_;
  inbox_io io_;
  tenant_member member_;
  pushes pushes_;
  online_sessions sessions_;
  presence presence_;
  conversation_heads heads_;
  cursor_writer cursors_;
  receipt_queue receipts_;
  delivery delivery_;
  list_store store_;
  absence_probe probe_;
  index_writer index_;
  unread_counter counter_;
  conversation_rests rests_;
  list_answers list_;
  conversation_requests conversations_;
  user_contacts contacts_;
  known_devices devices_;
  quiet_logins quiet_;
  logins logins_;
  profile profile_;
  daily_limits limits_;
  unlisted_limit unlisted_;
  app_users app_users_;
  std::unique_ptr<rare_parts> rare_;

  file_rules file_rules_;
  bool keeps_notices_ = false;
  bool reads_settings_ = false;
  std::vector<inbox_event> early_; ///< What came before the list, or the policy, was loaded.
};

} // namespace parley::core
