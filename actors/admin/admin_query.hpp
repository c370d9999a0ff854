#pragma once

#include "actors/admin/wait_diagnosis.hpp"
#include "actors/admin_endpoint.hpp"
#include "actors/core/timeline/actor_names.hpp"
#include "actors/core/timeline/audit_page.hpp"
#include "actors/core/timeline/listed_rows.hpp"
#include "schema/admin.hpp"

#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace parley {

/// Finds the answer to one question of an operator: asks everybody whom it concerns, and
/// waits until all have answered or their time is over.
///
///   admin session --question--> admin query --ask_report, command--> shards, routers ..
///                 <--reply-----             <--reports, outcomes----
///
/// Lifecycle: one per question, spawned by the admin session in a worker of the engine, so
/// that to sort twenty thousand actors stalls no connection. Quits when it has answered,
/// which it does in any case.
struct admin_query_state {
  static constexpr const char* name = "admin_query";

  explicit admin_query_state(admin_query_actor::pointer self) : self(self) {
    // nop
  }

  void begin(const admin_question& x, asking_actor from, admin_endpoint_ptr endpoint);
  void add(const shard_report& x);
  void add(const store_report& x);
  void add(const cluster_report& x);
  void add(actors_report& x);
  void add(outcome& x);
  void add(const rows& x);
  void add(const hold_report& x);
  void add(const peer_message& x);
  void time_is_up(const overdue& x);

  admin_query_actor::pointer self;

private:
  using audit_ptr = std::shared_ptr<const record::audit>;

  void ask(const admin::unknown&);
  void ask(const admin::hello&);
  void ask(const admin::ask_status&);
  void ask(const admin::start_drain&);
  void ask(const admin::ask_cluster&);
  void ask(const admin::change_cluster& x);
  void ask(const admin::give_command& x);
  void ask(const admin::list_workers& x);
  void ask(const admin::ask_figures&);
  void ask(const admin::follow& x);
  void ask(const admin::stop_following&);
  void ask(const admin::ask_way& x);
  void ask(const admin::renew& x);
  void ask(const admin::ask_secrets&);
  void ask(const admin::make_backup& x);
  void ask(const admin::compact&);
  void ask(const admin::change_log& x);
  void ask(const admin::ask_erasure& x);
  void ask(const admin::at_nodes& x);
  void ask(const admin::ask_steps& x);
  void ask(const admin::list_entries& x);
  void ask(const admin::ask_log& x);
  void ask(const admin::ask_audit& x);
  void ask(const admin::ask_operators&);
  void ask(const admin::ask_backups&);
  void ask(const admin::open_dashboard&);
  void ask(const admin::preview_change&);
  void ask(const admin::cluster_backup& x);
  void ask(const admin::backup_step& x);

  void ask_controller(std::optional<cluster_change> change);
  void show_status();
  void show_preview(cluster_report x, const cluster_change& change);

  void command(const std::string& user);
  void command(user_id id);
  void command(conversation_id x);
  void command(session_id x);
  void command(shard_id x);
  void add_voters(const admin::cluster_status::group& x);
  void command(admin::the_journal);
  void command(node_id x);
  void command(admin::every_shard);
  bool is_led_here(shard_id x);
  uint64_t next_ticket();
  void send_to_inbox(user_id id, command_body what, audit_ptr audit = {});
  void show_outcomes();
  wait_diagnosis diagnosis() const;
  void ask_for_wait(shard_id in, const ask_actors& which);
  void add_wait_of(const actors_report& x);

  // Other nodes (admin_query_nodes.cpp).
  std::vector<node_id> all_nodes() const;
  void pass_on(node_id to);
  frame why_not_asked(node_id node) const;
  void ask_nodes(const std::vector<node_id>& nodes, const frame& request,
                 std::chrono::milliseconds patience);
  void answer_as(const admin::node_answer& x);
  void show_answers();
  void ask_for_steps(conversation_id conversation, seq_t seq);
  void show_way();
  static void answer_node(directory& dir, uint64_t ticket, const frame& bytes);

  // Operators' keys, and cluster backups (admin_query_backups.cpp).
  bool has_operations();
  bool knows_settings();
  bool admit(const change_operations& x);
  void note_use_of_key();
  void take_step(shard_set shards);

  // Lists (admin_query_lists.cpp).
  void list_on();

  // Cases, and orders to erase (admin_query_cases.cpp).
  bool has_safety();
  bool admit_tenant(const command_body& x);
  bool admit_expiry(const command_body& x);
  bool admit(admin::give_command& x);
  void send_to_every_shard(const command_body& what, const audit_ptr& audit = {});
  void begin_erasing(user_id user, time_us since);
  void erase_listed(const admin::give_command& x);
  void show_travelled(const admin::give_command& x);
  void lock_author(time_us until);
  void read_app_ids(facts cases);
  void show_cases(const rows& named);

  // Webhooks (admin_query_webhooks.cpp).
  void command_webhooks(admin::give_command& x);
  void send_to_every_leader(const command_body& what);
  void show_webhook_outcomes(const admin::give_command& x);
  void copy_to_every_shard();
  void show_webhooks_so_far(const admin::give_command& x);

  // Push apps (admin_query_push.cpp).
  bool has_push();
  void command_settings(admin::give_command& x);
  void show_settings_outcomes(const admin::give_command& x);

  // How far an erasure is (admin_query_erasure.cpp).
  void count_orders();
  void orders_counted(const admin::ask_erasure& x);
  void begin_purges();
  void purge_on(const std::vector<node_id>& up, std::vector<node_id> away);
  void show_purges();

  // Actors (admin_query_actors.cpp).
  void count_actors();
  void count_again();
  void actors_counted();
  void add_who_is_always_there();
  void choose_actors(const actors_count& before);
  void read_actor_names();
  void add_actor_names(const rows& x);
  void show_actors();

  // The audit log and the audit trail (admin_query_audit.cpp).
  void read_audit_page();
  std::string audited_tenant(const admin::reply_body& reply) const;
  void audit_order(std::string_view outcome, std::string_view tenant) const;
  audit_ptr record_with_change() const;
  bool store_record_afterwards(std::string tenant);

  void wait(std::chrono::milliseconds time);
  void answer(admin::reply_body body);
  void forget_tickets();
  void send_reply();
  void refuse(ec code, std::string_view text = {});

  directory_ptr dir_;
  admin_endpoint_ptr endpoint_;
  asking_actor from_;
  admin::caller by_;
  std::string key_;     ///< The bytes that the caller showed.
  uint64_t ticket_ = 0; ///< Not 0: a node waits for the answer, and not `from_`.
  uint64_t number_ = 0;
  frame bytes_; ///< What the question points into.
  admin::request_body question_;
  frame reply_;              ///< While it waits for the audit record.
  std::string_view order_;   ///< What is to be changed, in a word; empty: nothing.
  std::string_view audited_; ///< That, or whose data is looked at.
  uint64_t waits_ = 0;       ///< So far; tells what is overdue from what was.
  size_t missing_ = 0;       ///< Answers.

  admin::node_status status_;

  std::vector<uint64_t> tickets_;
  ec refusal_ = ec::none;
  facts found_;
  std::optional<shard_id> inspected_; ///< The shard of a room or an inbox that is inspected.

  facts decided_;                ///< A case whose author is being locked, or what shard 0 has said.
  std::optional<facts> cases_;   ///< The answer, while the app's ids in it are read.
  bool second_round_ = false;    ///< It has, of webhooks or push apps.
  user_id erased_next_;          ///< When all shards have searched their outboxes.
  unsigned empty_counts_ = 0;    ///< In a row, of orders to erase.
  std::vector<node_id> purging_; ///< Nodes that were asked to.
  std::vector<node_id> away_;

  admin::node_answers answers_;
  bool asks_nodes_ = false;
  bool passed_on_ = false; ///< Another node answers in this one's place.

  shard_set held_;
  std::optional<core::listed_rows> listed_;
  std::optional<core::audit_page> audit_page_;

  std::vector<actor_info> actors_;
  std::shared_ptr<actors_count> counted_;
  bool resting_ = false;                   ///< Between two counts.
  std::optional<core::actor_names> names_; ///< Of the actors in `found_`, once these are chosen.
};

/// Spawned by an admin session.
admin_query_actor::behavior_type admin_query(self_of<admin_query_actor, admin_query_state> self,
                                             const admin_question& x, asking_actor from,
                                             admin_endpoint_ptr endpoint);

} // namespace parley
