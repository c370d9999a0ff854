#pragma once

#include "actors/actor_timer.hpp"
#include "actors/actor_wait.hpp"
#include "actors/core/cluster/membership.hpp"
#include "actors/core/files/bucket_job.hpp"
#include "actors/core/mail/batches.hpp"
#include "actors/core/webhooks/post.hpp"
#include "schema/admin.hpp"
#include "schema/peer/cluster_map.hpp"
#include "schema/peer/peer_frame.hpp"
#include "schema/peer/raft_message.hpp"

#include <caf/allowed_unsafe_message_type.hpp>
#include <caf/type_id.hpp>

#include <chrono>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

// What actors send besides the words of core/mail/mail.hpp: bursts of mail, and what
// keeps rooms and inboxes alive.
//
// No message here leaves the process - nodes exchange bytes (schema/peer.capnp),
// so none needs to be serializable, and ids rather than handles address.

namespace parley {

/// Who decides for a shard from now on: the node `leader`, in `epoch` (a start
/// count or a Raft term); nobody if it is 0.
struct leads {
  node_id leader;
  uint64_t epoch = 0;
};

/// A message from a replica of the same shard on another node.
struct peer_message {
  node_id from;
  node_message what;
};

/// An encoded PeerFrame of a relayed link, for the direct connection to its next hop.
struct relayed_frame {
  std::string bytes;
};

/// The cluster map changed.
struct map_changed {
  std::shared_ptr<const cluster_map> map;
};

/// A node showed itself whose disk the map does not know yet.
struct disk_seen {
  node_id node;
  uint64_t disk = 0;
};

/// What an operator wants of the cluster.
struct ask_cluster {
  std::optional<cluster_change> change; ///< None: only how it is.
};

struct cluster_report {
  status done; ///< Of the change.
  std::shared_ptr<const cluster_map> map;
  std::vector<node_id> linked;   ///< Can be reached from here.
  std::vector<node_id> draining; ///< Are about to end.
  std::vector<core::group_news> groups;
  std::map<node_id, file_report> files{}; ///< The latest of each node that has sent one.
  std::map<node_id, std::chrono::microseconds> round_trips{};
  std::map<node_id, admin::cluster_status::node_health> health{};
};

/// A node is about to end or is unfit, and shall lead nothing; or is not any more.
struct drains {
  node_id node;
  bool yes = false;
  bool unfit = false;
};

/// The link to a node is new: everything before may be lost both ways.
struct relinked {
  node_id peer;
};

/// Asks the shard to send a tick at `at`. Only the earliest counts.
struct wake_room {
  conversation_id id;
  std::chrono::microseconds at;
};

struct wake_inbox {
  user_id id;
  std::chrono::microseconds at;
};

struct wake_keeper {
  keeper_id id;
  std::chrono::microseconds at;
};

/// A room or inbox has failed. It says so before it refuses anybody, so that what they ask next
/// waits for its next life.
struct writer_failed {
  writer_id writer;
};

/// The room has nothing to do and handled so many events from its shard. The
/// shard lets it go if that is all it forwarded. After a failure the room says
/// so after every event, and is let go as soon as nothing is on its way to it.
struct room_done {
  conversation_id id;
  uint64_t handled = 0;
  bool failed = false;
  time_us timer = 0; ///< When its first task is due; 0: it has none.
};

struct inbox_done {
  user_id id;
  uint64_t handled = 0;
  bool failed = false;
  time_us timer = 0;
};

struct keeper_done {
  keeper_id id;
  uint64_t handled = 0;
  bool failed = false;
  time_us timer = 0;
};

/// The shard let go: nothing will be sent any more. The actor quits.
struct retire {};

/// Asks the journal to refuse whatever it does not yet have from a writer that
/// failed, and to say when everything it has is written.
struct fence {
  writer_id writer;
};

struct fenced {
  writer_id writer;
};

/// A node stops: sessions tell their clients and close.
struct drain {};

/// Asks a shard or the store how it is.
struct ask_report {};

struct shard_report {
  shard_id shard;
  node_id leader; ///< Nobody if it is 0.
  uint64_t epoch = 0;
  uint32_t rooms = 0; ///< Awake.
  uint32_t inboxes = 0;
};

/// In bytes; and why writes are refused, if they are.
struct store_report {
  uint64_t free_bytes = 0; ///< On the disk.
  uint64_t file_bytes = 0;
  uint64_t memtable_bytes = 0;
  std::string refusal{};
};

/// Asks a shard for its rooms, inboxes and outbox relay, an outgoing router for its sessions.
struct ask_actors {
  /// If one of these is set, only that actor is reported.
  conversation_id room{};
  user_id user{};
  session_id session{};

  bool is_for_all() const noexcept {
    return !room && !user && !session;
  }
};

/// An actor, as an operator sees it.
struct actor_info {
  std::string_view kind;
  uint64_t id = 0;           ///< Of a session that of the session, else CAF's.
  const void* who = nullptr; ///< Tells it from others, those of other threads among them.
  std::string of;            ///< Whom it serves: a name, or an id in hexadecimal ...
  user_id user{};            ///< ... and if that is a user, who.
  uint64_t waiting = 0;      ///< Messages for it.
  uint64_t handled = 0;
  std::chrono::milliseconds age{};
  std::chrono::milliseconds idle{}; ///< Since its last message.
  uint64_t bytes = 0;               ///< Of memory, about.
  uint64_t open = 0;                ///< Requests, pushes and appends without an answer.
  actor_times times{};
  std::chrono::nanoseconds pending_wait{};
  std::optional<uint64_t> number{}; ///< Unique among those of its kind in the node, if it has more.
  actor_wait wait{};
};

struct actors_report {
  std::vector<actor_info> items;
};

/// Asks an outgoing router how one of its sessions is.
struct ask_session {
  session_id id;
};

/// A backup that an operator wants, which has its place on the board (backup_board.hpp).
struct make_backup {
  std::string directory;
  uint64_t rate = 0; ///< Bytes a second; 0: any.
  uint64_t keep = 0; ///< So many of the newest; 0: all.
  bool allow_missing_files = false;
  standing by{};
};

struct merge_files {
  bool one_by_one = false; ///< The disk is full, so each file is rewritten by itself.
};

/// Has a replica hold its proposals for a cluster backup, or go on; or report when its proposals so
/// far have ended.
struct hold_order {
  enum class verb : uint8_t { hold, release, settle };

  uint64_t id = 0; ///< Names the attempt.
  verb what = verb::hold;
};

struct hold_report {
  shard_id shard;
  bool holds = false; ///< After a release: it has held all the time.
};

/// The notifications of one step.
struct push_jobs {
  std::vector<push_job> items;
};

/// What was waited for has had its time.
struct overdue {
  uint64_t number = 0; ///< Of the wait.
};

} // namespace parley

CAF_BEGIN_TYPE_ID_BLOCK(parley, caf::first_custom_type_id)

CAF_ADD_TYPE_ID(parley, (parley::append))
CAF_ADD_TYPE_ID(parley, (parley::arrived_mails))
CAF_ADD_TYPE_ID(parley, (parley::ask_cluster))
CAF_ADD_TYPE_ID(parley, (parley::ask_report))
CAF_ADD_TYPE_ID(parley, (parley::ask_session))
CAF_ADD_TYPE_ID(parley, (parley::ask_actors))
CAF_ADD_TYPE_ID(parley, (parley::cluster_report))
CAF_ADD_TYPE_ID(parley, (parley::command))
CAF_ADD_TYPE_ID(parley, (parley::committed))
CAF_ADD_TYPE_ID(parley, (parley::relay_event))
CAF_ADD_TYPE_ID(parley, (parley::relay_mail))
CAF_ADD_TYPE_ID(parley, (parley::disk_seen))
CAF_ADD_TYPE_ID(parley, (parley::dispatcher_event))
CAF_ADD_TYPE_ID(parley, (parley::drain))
CAF_ADD_TYPE_ID(parley, (parley::drains))
CAF_ADD_TYPE_ID(parley, (parley::fence))
CAF_ADD_TYPE_ID(parley, (parley::fenced))
CAF_ADD_TYPE_ID(parley, (parley::file_job))
CAF_ADD_TYPE_ID(parley, (parley::frame))
CAF_ADD_TYPE_ID(parley, (parley::hash_job))
CAF_ADD_TYPE_ID(parley, (parley::http_result))
CAF_ADD_TYPE_ID(parley, (parley::inbox_done))
CAF_ADD_TYPE_ID(parley, (parley::inbox_event))
CAF_ADD_TYPE_ID(parley, (parley::inbox_mails))
CAF_ADD_TYPE_ID(parley, (parley::leads))
CAF_ADD_TYPE_ID(parley, (parley::load))
CAF_ADD_TYPE_ID(parley, (parley::make_backup))
CAF_ADD_TYPE_ID(parley, (parley::map_changed))
CAF_ADD_TYPE_ID(parley, (parley::merge_files))
CAF_ADD_TYPE_ID(parley, (parley::node_mails))
CAF_ADD_TYPE_ID(parley, (parley::outcome))
CAF_ADD_TYPE_ID(parley, (parley::overdue))
CAF_ADD_TYPE_ID(parley, (parley::parcel))
CAF_ADD_TYPE_ID(parley, (parley::peer_frame))
CAF_ADD_TYPE_ID(parley, (parley::peer_message))
CAF_ADD_TYPE_ID(parley, (parley::node_message))
CAF_ADD_TYPE_ID(parley, (parley::reachable))
CAF_ADD_TYPE_ID(parley, (parley::relinked))
CAF_ADD_TYPE_ID(parley, (parley::retire))
CAF_ADD_TYPE_ID(parley, (parley::room_done))
CAF_ADD_TYPE_ID(parley, (parley::room_event))
CAF_ADD_TYPE_ID(parley, (parley::room_mails))
CAF_ADD_TYPE_ID(parley, (parley::rows))
CAF_ADD_TYPE_ID(parley, (parley::shard_report))
CAF_ADD_TYPE_ID(parley, (parley::store_report))
CAF_ADD_TYPE_ID(parley, (parley::tell))
CAF_ADD_TYPE_ID(parley, (parley::tick))
CAF_ADD_TYPE_ID(parley, (parley::unsure))
CAF_ADD_TYPE_ID(parley, (parley::wake_inbox))
CAF_ADD_TYPE_ID(parley, (parley::wake_room))
CAF_ADD_TYPE_ID(parley, (parley::writer_failed))
CAF_ADD_TYPE_ID(parley, (parley::actors_report))
CAF_ADD_TYPE_ID(parley, (parley::push_jobs))
CAF_ADD_TYPE_ID(parley, (parley::bucket_job))
CAF_ADD_TYPE_ID(parley, (parley::hold_order))
CAF_ADD_TYPE_ID(parley, (parley::hold_report))

CAF_ADD_TYPE_ID(parley, (parley::erasure_job))
CAF_ADD_TYPE_ID(parley, (parley::relayed_frame))
CAF_ADD_TYPE_ID(parley, (parley::keeper_done))
CAF_ADD_TYPE_ID(parley, (parley::wake_keeper))
CAF_END_TYPE_ID_BLOCK(parley)

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::append)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::arrived_mails)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::ask_cluster)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::ask_report)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::ask_session)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::ask_actors)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::cluster_report)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::command)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::committed)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::relay_event)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::relay_mail)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::relayed_frame)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::disk_seen)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::dispatcher_event)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::drain)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::drains)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::fence)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::fenced)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::file_job)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::frame)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::hash_job)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::http_result)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::inbox_done)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::keeper_done)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::inbox_event)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::inbox_mails)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::leads)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::load)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::make_backup)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::map_changed)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::merge_files)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::node_mails)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::outcome)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::overdue)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::parcel)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::peer_frame)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::peer_message)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::node_message)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::reachable)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::relinked)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::retire)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::room_done)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::room_event)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::room_mails)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::rows)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::shard_report)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::store_report)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::tell)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::tick)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::unsure)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::wake_inbox)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::wake_keeper)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::wake_room)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::writer_failed)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::actors_report)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::push_jobs)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::erasure_job)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::bucket_job)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::hold_order)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::hold_report)
