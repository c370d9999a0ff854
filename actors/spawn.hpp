#pragma once

#include "actors/admin_endpoint.hpp"
#include "actors/core/cluster/link.hpp"
#include "actors/directory.hpp"

#include <caf/local_actor.hpp>

#include <functional>

// Who makes whom, for actors that must not know each other's headers. Each
// function is defined beside the actor that it makes.

namespace parley {

/// A shard makes its rooms, inboxes, keepers and outbox relay.
room_actor spawn_room(caf::local_actor* parent, conversation_id id, life as, directory_ptr dir);
inbox_actor spawn_inbox(caf::local_actor* parent, user_id id, life as, directory_ptr dir);
keeper_actor spawn_keeper(caf::local_actor* parent, keeper_id id, life as, directory_ptr dir);
relay_actor spawn_relay(caf::local_actor* parent, shard_id shard, life as, directory_ptr dir);

/// The controller makes a connector and a peer for every other node.
connector_actor spawn_connector(caf::local_actor* parent, address to);
peer_actor spawn_peer(caf::local_actor* parent, node_id other, const core::node_self& as,
                      connector_actor connector, directory_ptr dir);

/// The listener makes a session for a connection that it accepted, in its own
/// I/O thread.
void fork_session(listener_actor::broker_pointer parent, caf::io::connection_handle connection,
                  directory_ptr dir, size_t thread, bool behind_proxy);

/// Who hears an operator makes an admin query for each question.
admin_query_actor spawn_admin_query(caf::actor_system& system, admin_question x, asking_actor from,
                                    admin_endpoint_ptr endpoint);

/// A peer makes one for a question that its node passes on, and hands answers to the queries here.
void take_question_of_node(directory& dir, const peer_message& x);
void take_answer_of_node(directory& dir, peer_message x);

/// The admin listener makes an admin session likewise.
void fork_admin_session(admin_listener_actor::broker_pointer parent,
                        caf::io::connection_handle connection, admin_endpoint_ptr endpoint);

/// Spawns an actor that calls `then` once all earlier audit lines would survive a kill of the
/// process, or after a second if the log's disk is stalled.
void after_audit(caf::actor_system& system, std::function<void()> then);

} // namespace parley
