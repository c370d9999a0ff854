#pragma once

#include "schema/audit_filter.hpp"
#include "schema/backup.hpp"
#include "schema/command.hpp"
#include "schema/error.hpp"
#include "schema/frame.hpp"
#include "schema/ids.hpp"
#include "schema/peer/cluster_map.hpp"
#include "schema/peer/file_report.hpp"

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

// admin.capnp as plain values, and between them and frames. Views point into
// the frame that was decoded, or into what the encoder was given.

namespace parley::admin {

/// The version that hello must name. No version of the clients' protocol.
inline constexpr uint32_t protocol_version = 1001;

/// A union member that this side does not know.
struct unknown {
  uint16_t which = 0;
};

// -- requests ---------------------------------------------------------------------

/// `key` is the bytes of the node's key, not their hexadecimal form.
struct hello {
  uint32_t version = protocol_version;
  std::string_view agent;
  std::string_view key;
};

struct ask_status {};

struct start_drain {};

struct ask_cluster {};

struct change_cluster {
  cluster_change what;
};

/// Whom a command is for: a user by name or id, a conversation, a session, a shard, the
/// journal, another node, every shard.
struct the_journal {};

/// The keeper of each.
struct every_shard {};

using addressee = std::variant<std::string, user_id, conversation_id, session_id, shard_id,
                               the_journal, node_id, every_shard>;

struct give_command {
  addressee to;
  command_body what;
  std::string reason{}; ///< For the audit log.
  std::string audit{};  ///< The encoded `command::audit`. Only mail between nodes has it.
};

/// Whether all that was ordered to be erased is hidden. If it is, every node that is up purges its
/// disk, once for each `purge`; ask again until they have.
struct ask_erasure {
  uint64_t purge = 0;                ///< Chosen at random after the order; 0: only ask.
  std::string file{};                ///< SHA-256 of a file that was erased, if one was.
  count_erasures about{};            ///< Whose orders it waits for.
  std::vector<std::string> unkept{}; ///< SHA-256 of files that go unless somebody keeps them.
  bool hidden = false;               ///< The caller has found no order, so none are counted.
};

enum class worker_order : uint16_t {
  rate,
  waiting,
  memory,
  handled,
  age,
  idle,
  open,
  worked,
  waited
};

/// By `worker_order`, as operators call them.
inline constexpr std::array<std::string_view, 9> worker_order_names{
  "rate", "waiting", "memory", "handled", "age", "idle", "open", "worked", "waited"};

struct list_workers {
  std::string kind{}; ///< Empty: all.
  std::string of{};   ///< Of this user, with this reference, or whose id begins with it.
  worker_order sort = worker_order::rate;
  uint32_t limit = 0;
  uint32_t over_ms = 0;  ///< What is counted for the rate.
  bool by_group = false; ///< Rooms, inboxes, sessions and the others share the limit evenly.
};

struct ask_figures {};

struct compact {};

/// How much is logged; only asks if it is empty.
struct change_log {
  std::string level;
};

struct follow {
  trace_rule rule;
};

struct stop_following {};

struct ask_way {
  conversation_id conversation;
  inspect_message which;
};

enum class renewed : uint16_t { certificate, admin_key };

struct renew {
  renewed what = renewed::certificate;
};

/// Without a directory it only asks how the last one stands.
struct make_backup {
  std::string_view directory;
  uint64_t rate = 0; ///< Bytes a second; 0: any.
  uint32_t keep = 0; ///< So many of the newest; 0: all.
  bool allow_missing_files = false;
};

/// DO NOT RENUMBER: other nodes see it.
enum class key_kind : uint8_t { full, viewer, moderator, api, node };

/// The asker of a question, for its rights and for the audit log.
struct caller {
  std::string address{};
  key_kind key = key_kind::viewer;
  std::string name{}; ///< operator/NAME, or SERVICE/KEY; empty for a key of the node.
  uint8_t hops = 0;   ///< Times that the question was passed on.
};

/// Puts a request to other nodes.
struct at_nodes {
  std::vector<node_id> nodes{}; ///< Empty: all.
  frame request{};
  bool merged = false; ///< Figures and actors come as one answer.
  caller by{};         ///< Only nodes fill it in.
};

struct ask_steps {
  conversation_id conversation;
  seq_t seq = 0;
};

struct list_entries {
  enum class kind : uint16_t { users, rooms, keys, tenants, tenant_traffic, stalls, jobs };

  kind what = kind::users;
  std::string containing{};
  user_id after{}; ///< Also stands for the id of a room.
  uint32_t limit = 0;
  std::string tenant{}; ///< Only what belongs to it; empty: all.
};

struct ask_log {
  bool audit = false;
  std::string containing{};
};

using ask_audit = audit_filter;

struct ask_operators {};

struct ask_backups {};

struct ask_secrets {};

struct open_dashboard {};

struct preview_change {
  cluster_change what;
};

/// Begins a job on this node, cancels its jobs, or asks how the last one stands.
struct cluster_backup {
  enum class verb : uint16_t {
    ask,
    create,
    verify,
    cancel,
    revoke_access,
    keep_access,
    repeat_erasures
  };

  verb what = verb::ask;
  backup_plan plan{}; ///< Without a target the schedule's plan is taken.
};

/// The node that leads a cluster backup asks this of all nodes. The verbs from `cut` on are those
/// of continuous backup.
struct backup_step {
  enum class verb : uint16_t { prepare, hold, release, copy, drop, cut, ship, report };

  verb what = verb::prepare;
  uint64_t id = 0; ///< Names the attempt. For a shipment it is the beat.
  backup_plan plan{};
  std::string key{}; ///< Tells backup keys apart.
  shipping_state shipping{};
};

using request_body =
  one_of<std::variant<unknown, hello, ask_status, start_drain, ask_cluster, change_cluster,
                      give_command, list_workers, ask_figures, follow, stop_following, ask_way,
                      renew, make_backup, compact, change_log, ask_erasure, at_nodes, ask_steps,
                      list_entries, ask_log, ask_operators, ask_backups, open_dashboard,
                      preview_change, cluster_backup, backup_step, ask_secrets, ask_audit>>;

struct request {
  uint64_t number = 0;
  request_body body;
};

// -- replies ----------------------------------------------------------------------

struct welcome {
  uint32_t version = protocol_version;
  std::string_view agent;
};

/// What a node's store takes and has left, in bytes.
struct store_status {
  bool silent = false; ///< Did not report in time; the rest means nothing.
  uint64_t free_bytes = 0;
  uint64_t file_bytes = 0;
  uint64_t memtable_bytes = 0;
  std::string refusal{}; ///< Why writes are refused; empty: they are not.
};

struct shard_status {
  bool silent = false; ///< Did not report in time; the rest means nothing.
  node_id leader;      ///< Nobody if it is 0.
  uint64_t epoch = 0;
  uint32_t rooms = 0; ///< Awake.
  uint32_t inboxes = 0;
};

struct node_status {
  std::string_view version;
  node_id node;
  uint64_t starts = 0;
  uint64_t uptime_ms = 0;
  bool draining = false;
  uint64_t connections = 0;
  uint64_t credit_requests = 0;
  uint64_t credit_bytes = 0;
  store_status store;
  std::vector<shard_status> shards;    ///< By number.
  std::string not_ready{};             ///< Empty: the node is ready.
  std::vector<std::string> warnings{}; ///< Each tells an operator what to mend or decide.
  std::string client_address{};        ///< HOST:PORT of --listen. Empty from nodes before 0.6.0.
};

struct draining {
  uint64_t connections = 0;
  bool already = false;
};

/// The cluster as one node sees it.
struct cluster_status {
  struct node_health {
    bool ready = false;
    std::string trouble{};     ///< Why it should lead nothing. Empty if it is fit.
    int64_t clock_skew_us = 0; ///< Ahead of the median of all nodes.

    /// The reachable nodes with which it cannot exchange frames directly.
    std::vector<node_id> broken_links{};
  };

  struct node {
    node_id id;
    std::string address;
    std::string zone;
    bool leaving = false;
    bool linked = false;   ///< Can be reached from `asked`.
    bool draining = false; ///< It is about to end.

    /// From `asked`. 0: it is not measured.
    uint32_t round_trip_us = 0;

    /// None for a node that is unreachable, or older than 0.6.0.
    std::optional<node_health> health{};
  };

  /// A replica that lacks files, or has not yet compared its files with its rows.
  struct replica_files {
    node_id node;
    bool complete = false; ///< It has fetched its files once. It is on its way until then.
    uint64_t missing = 0;  ///< Another node may have them.
    uint64_t lost = 0;     ///< No node has them.
  };

  struct group {
    node_id leader; ///< 0: nobody has said so lately.
    uint64_t term = 0;
    std::vector<node_id> wanted; ///< Who shall lead it first.
    std::vector<node_id> voters;
    std::vector<node_id> others; ///< On their way in or out.
    std::vector<replica_files> files{};
  };

  node_id asked;
  uint64_t epoch = 0; ///< Of the map; 0: a node on its own.
  uint8_t replicas = 1;
  std::vector<node> nodes;
  std::vector<group> groups; ///< By shard, and that of the map last.
  std::string preferred_zone{};
};

/// How the backup stands that a node makes, or made last.
struct backup_status {
  enum class state : uint16_t { none, running, made, failed };

  state is = state::none;
  uint64_t count = 0; ///< Of those that were begun since the node was started.
  std::string directory{};
  uint64_t number = 0; ///< There; 0: it has none yet.
  uint64_t bytes = 0;  ///< 0: that is not known yet.
  uint64_t done = 0;
  uint64_t copied = 0; ///< What was not in the backup before.
  uint64_t milliseconds = 0;
  std::string text{}; ///< Why it failed.
  uint64_t missing_files = 0;

  // Only a cluster backup has these.
  time_us time = 0;
  uint64_t files = 0;
  uint64_t held_us = 0;  ///< The time until all leaders held their proposals.
  bool verifies = false; ///< The job verifies a backup, and makes none.
};

struct node_answer {
  node_id node;
  frame reply; ///< An AdminReply. A silent node has the error `unresponsive`.
};

struct node_answers {
  std::vector<node_answer> items{};
  node_id asked{};
};

/// A node's answer to a backup_step.
struct backup_part {
  shard_set shards{}; ///< Those that it leads, has held, or uploads.
  bool ended = false;
  uint64_t read = 0;
  uint64_t uploaded = 0;
  std::vector<shard_backup> results{}; ///< By shard.
  time_us time = 0;                    ///< The time on the node's clock.
  uint64_t beat = 0;                   ///< The highest that has reached the node.
  uint64_t after = 0;   ///< The beat of the last shipment to the target that the node knows of.
  bool has_gap = false; ///< The node lacks changes that follow the last shipment.
  shipment share{};
};

struct error {
  ec code = ec::none;
  std::string_view text;
};

using reply_body =
  one_of<std::variant<unknown, welcome, node_status, draining, error, cluster_status, facts,
                      backup_status, node_answers, backup_part>>;

struct reply {
  uint64_t number = 0;
  reply_body body;
};

// -- frames -----------------------------------------------------------------------

/// What a frame says; nothing if it is malformed. Lengths of texts and lists
/// are the caller's to check.
std::optional<request> decode_request(const frame& bytes);
std::optional<reply> decode_reply(const frame& bytes);

frame encode(const request& x);
frame encode(const reply& x);

} // namespace parley::admin

namespace parley {

extern template struct one_of<admin::request_body::variant>;
extern template struct one_of<admin::reply_body::variant>;

} // namespace parley
