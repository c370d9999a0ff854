#pragma once

#include "schema/boxed.hpp"
#include "schema/error.hpp"
#include "schema/fact.hpp"
#include "schema/ids.hpp"
#include "schema/one_of.hpp"
#include "schema/record.hpp"
#include "schema/scopes.hpp"
#include "schema/webhook.hpp"

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

// What an operator wants of a room or an inbox: it travels like all other mail for
// them, so that it waits its turn and comes to one that is about to sleep, too. Who
// asked is found by the ticket (actors/open_queries.hpp).

namespace parley {

/// How it is.
struct inspect_state {};

/// Who has a message, and when it came: the one of that number, or that has this client
/// message id.
struct inspect_message {
  seq_t seq = 0;
  device_id device{};
  uint64_t counter = 0;
};

/// Lets go of what can be read again, as soon as nothing is on its way.
struct passivate {};

/// Nobody logs in as this user before `until`; 0: they may again. All devices are
/// disconnected.
struct lock_account {
  static constexpr time_us for_good = INT64_MAX;

  time_us until = 0;
};

/// Logs all devices out; who knows the password makes new ones.
struct reset_password {
  std::string password;
};

/// Disconnects one device, or all if it names none. They may come back.
struct disconnect_devices {
  device_id device;
};

/// Lets a service in as often as it likes. One of the same name is replaced.
struct add_key {
  std::string user; ///< The service; it is made if there is none.
  std::string name;
  scopes allows = scope::none;
  std::string tenant{};       ///< A new service belongs to it, and so do all of its keys.
  std::string token{};        ///< Without one, the node makes it.
  bool keeps_token = false;   ///< Only the scopes and the expiry of an existing key change.
  time_us expires = 0;        ///< wire::for_ever: never. 0: an existing key keeps its expiry.
  std::string successor_of{}; ///< The tokens of this key stay valid as long as the new one is.
};

struct remove_key {
  std::string name;
};

/// API keys begin with it, so that those who look for secrets in texts find them; the name of the
/// service and the token follow.
inline constexpr std::string_view api_key_mark = "parley_sk_";

/// The account.
struct close_for_good {};

/// The room is over, and stays to be read.
struct dissolve {};

// -- erasing: to a conversation, a user, or every shard ---------------------------------------

struct erase_messages {
  std::vector<seq_t> seqs;
};

/// What the user wrote since then; with 0 all, and the profile.
struct erase_user {
  time_us since = 0;
};

/// To every shard, before that: the same in conversations whose news has not reached the user.
struct erase_unlisted {
  user_id user;
  time_us since = 0;
};

/// To every shard. The file is banned from then on.
struct erase_file {
  std::string hash; ///< SHA-256. With `unkept` it may be empty, for the uploads of deleted users.
  bool unkept = false; ///< Only to the file replicator: there is no ban, and it may be kept.
};

/// To every shard: how many orders to erase are not carried out yet. Nodes of 0.2.0 count all.
struct count_erasures {
  conversation_id conversation{}; ///< If there is one: only orders of that conversation.
  user_id user{};                 ///< If there is one: no orders that are about others.
};

// -- reports: to the conversation that has the case -------------------------------------------

/// To every shard: the oldest ones.
struct list_cases {
  bool decided = false; ///< Also those.
  uint32_t limit = 0;
  std::string tenant{}; ///< Only its cases; empty: all.
};

struct show_case {
  seq_t seq = 0;
};

struct decide_case {
  seq_t seq = 0;
  uint64_t version = 0; ///< That the moderator has seen; 0: whichever, if it is open.
  record::case_decision decision = record::case_decision::dismissed;
  time_us until = 0;  ///< Of a lock.
  std::string tell{}; ///< What the reporters and the author are told; empty: nothing.
};

/// The case is deleted then, and not before; 0: at once.
struct keep_case {
  seq_t seq = 0;
  time_us until = 0;
};

/// A piece of a file that the evidence names; also of one that was erased.
struct read_case_file {
  seq_t seq = 0;
  std::string hash; ///< SHA-256.
  uint64_t offset = 0;
};

/// To a user: a moderator's lock, which shortens no other one.
struct suspend_account {
  time_us until = 0;
};

// -- webhooks: to every shard; the node that is asked knows which ones it concerns -------------

struct change_webhook {
  enum class verb : uint16_t { add, change, remove, renew_secret, replay };

  // What a change sets. DO NOT CHANGE: other nodes see them.
  static constexpr uint16_t url = 1, events = 2, rooms = 4, users = 8, kinds = 16, content = 32,
                            own_key = 64, off = 128, fails_open = 256, timeout = 512, tags = 1024,
                            with = 2048, tenant = 4096, name = 8192, secret = 16384;

  verb what = verb::add;
  webhook values{};
  uint16_t sets = 0;
};

/// A shard takes what shard 0 has, unless it has this version.
struct copy_webhooks {
  uint64_t version = 0;
};

/// One, or all if it names none.
struct show_webhooks {
  webhook_id id{};
};

/// For the dispatcher of the node that leads the shard.
struct ask_dispatcher {
  enum class verb : uint16_t { describe, test, listen };

  /// Of a listener, to a request that it has fetched.
  struct answer {
    uint64_t request = 0;
    uint16_t status = 0;
  };

  verb what = verb::describe;
  webhook_id id{};
  std::vector<answer> answers{};
};

/// Lists them, or has them sent again.
struct dead_letters {
  webhook_id id{};
  bool again = false;
};

// -- push notifications -----------------------------------------------------------------------

/// To every shard, as a change of webhooks. The app is the one that `values` names.
struct change_push {
  enum class verb : uint16_t { add, change, remove, delay };

  // The bits of `sets`. DO NOT CHANGE: other nodes see them.
  static constexpr uint16_t off = 1, text = 2, key = 4, key_id = 8, issuer = 16, topic = 32,
                            url = 64, token_url = 128, hosts = 256;

  verb what = verb::add;
  push_app values{};
  uint16_t sets = 0;
  uint32_t delay_ms = 0;
};

/// To every shard: the apps without their keys, and the delay.
struct show_push {};

/// To a user: sends a notification to each token, and says what came of it. With a conversation it
/// sends nothing, and says which rule holds back the last message there.
struct test_push {
  conversation_id conversation{};
};

// -- operators' keys and cluster backups ------------------------------------------------------

/// To every shard, as a change of webhooks. Only nodes give the orders that note something.
struct change_operations {
  enum class verb : uint16_t {
    add_operator,
    remove_operator,
    schedule,
    note_backup,
    note_verified,
    take_over,
    note_takeover,
    note_review,
    request_review,
    note_revocation,
    note_use ///< Of the operator's key.
  };

  // The fields of a schedule that stay as they are. DO NOT CHANGE: other nodes see them.
  static constexpr uint16_t keep = 1, rate = 2, allow_missing_files = 4, continuous = 8;

  verb what = verb::add_operator;
  operator_key key{};
  backup_plan plan{};
  made_backup backup{};
  std::string failure{}; ///< Empty: the job that is noted has succeeded.
  rollback to_review{};
  uint16_t omitted = 0;
};

/// To a service: the name and the scopes of the API key with this token.
struct check_key {
  std::string token;
};

/// To the nobody of shard 0: the `name` for id:ID, or the id for key:KEY. Without a text, to a
/// user: the account's name.
struct resolve_name {
  std::string text;
};

/// To every shard: the fact `settings`, which has the encoded row of webhooks in base64. Secrets
/// and keys are replaced by their hash_token(), and the operators' own settings are left out.
struct show_setup {};

/// To a user: the answer to a wire::ask_delivery.
struct explain_delivery {
  conversation_id conversation{};
  seq_t seq = 0;
};

/// To the user `service`: makes a new token beside the earlier ones, or ends those.
struct change_service_token {
  bool ends = false;
  uint64_t only = 0; ///< The token_name() of the one that is to be replaced or ended; 0: any.
};

/// To a user, and only from nodes: ends access that a restore has brought back.
struct revoke_access {
  std::vector<std::string> token_hashes{}; ///< Of API keys and devices.
  std::string revived_password{};          ///< If the password still has this hash ...
  std::string later_password{};            ///< ... it gets this one, ...
  time_us restored = 0;                    ///< ... and devices that were added since then end.
  std::string narrowed_key{};              ///< The API key with this token hash ...
  scopes lost_scopes = scope::none;        ///< ... loses these scopes.
};

/// To the keeper of a tenant, and only from nodes: repeats a suspension that a restore
/// has undone.
struct suspend_tenant {};

/// To the keeper of a tenant: the answer to a wire::get_usage.
struct show_usage {
  std::string month{};
};

// Only from nodes: these repeat what a restore has undone.

/// To a user or a conversation: deletes it, and purges it from all disks.
struct repeat_erasure {};

/// The same to the keeper of a tenant.
struct repeat_tenant_erasure {};

/// To the keeper of a shard.
struct repeat_wipe {
  std::string order; ///< An encoded record::outbox.
};

/// To the keeper of a shard: stores the audit record of a command that changes no rows.
struct store_audit_record {};

using command_body = one_of<std::variant<
  inspect_state, inspect_message, passivate, lock_account, reset_password, disconnect_devices,
  dissolve, add_key, remove_key, close_for_good, erase_messages, erase_user, erase_file,
  count_erasures, list_cases, show_case, decide_case, keep_case, suspend_account, read_case_file,
  change_webhook, copy_webhooks, show_webhooks, ask_dispatcher, dead_letters, check_key,
  erase_unlisted, change_push, show_push, test_push, change_operations, resolve_name, show_setup,
  explain_delivery, change_service_token, revoke_access, show_usage, suspend_tenant, repeat_erasure,
  repeat_tenant_erasure, repeat_wipe, store_audit_record>>;
extern template struct one_of<command_body::variant>;

struct command {
  uint64_t ticket = 0;
  boxed<command_body> what; ///< Or all mail for rooms and inboxes would be twice as large.
  std::shared_ptr<const record::audit> audit{}; ///< To be stored with the change, if it is set.
};

template <class... Ts>
bool is_any(const command_body& x) noexcept {
  return (std::holds_alternative<Ts>(x) || ...);
}

inline bool is_of_webhooks(const command_body& x) noexcept {
  return is_any<change_webhook, copy_webhooks, show_webhooks, ask_dispatcher, dead_letters>(x);
}

/// Returns true for a command about the other settings in the row of webhooks.
inline bool is_of_settings(const command_body& x) noexcept {
  return is_any<change_push, show_push, change_operations, show_setup>(x);
}

/// The one that a command names, if any.
inline webhook_id webhook_in(const command_body& x) noexcept {
  if (auto change = std::get_if<change_webhook>(&x))
    return change->values.id;
  if (auto asked = std::get_if<ask_dispatcher>(&x))
    return asked->id;
  if (auto letters = std::get_if<dead_letters>(&x))
    return letters->id;
  auto shown = std::get_if<show_webhooks>(&x);
  return shown != nullptr ? shown->id : webhook_id{};
}

/// Returns true if shards send the command on to their leader. For any other command the operator's
/// whole question goes there (actors/admin/admin_query_nodes.cpp).
inline bool travels(const command_body& x) noexcept {
  return is_any<erase_messages, erase_user, erase_file, count_erasures, list_cases, show_case,
                decide_case, keep_case, suspend_account, read_case_file, check_key, erase_unlisted,
                test_push, store_audit_record>(x)
         || is_of_webhooks(x) || is_of_settings(x);
}

/// The node whose operator waits for the outcome: the first 16 bits of the ticket.
constexpr node_id node_of_ticket(uint64_t ticket) noexcept {
  return {ticket >> 48};
}

/// Whose messages are followed on their way (core/telemetry/tracer.hpp): those in a conversation,
/// or those that a user sends.
struct trace_rule {
  std::variant<conversation_id, std::string> whom;
  uint32_t every = 1; ///< One in so many.
  time_us until = 0;  ///< Then it ends by itself.

  friend bool operator==(const trace_rule&, const trace_rule&) = default;
};

/// What came of a command; also of one that changes something it says how it is then.
struct outcome {
  uint64_t ticket = 0;
  ec code = ec::none;
  parley::facts facts{};
};

} // namespace parley
