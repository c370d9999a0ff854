include(core/net/libraries.cmake)

# Decisions without actors: std and schema only, and what Unicode says of words.
add_library(parley_core STATIC
  core/base/clock_watch.cpp
  core/cluster/admission.cpp
  core/cluster/controller.cpp
  core/cluster/fetcher.cpp
  core/cluster/formats.cpp
  core/cluster/link.cpp
  core/cluster/membership.cpp
  core/cluster/newcomer.cpp
  core/cluster/placement.cpp
  core/inbox/erasing/account_closing.cpp
  core/inbox/people/app_users.cpp
  core/inbox/people/contact_book.cpp
  core/inbox/delivery/conversation_heads.cpp
  core/inbox/delivery/conversation_requests.cpp
  core/inbox/delivery/cursor_writer.cpp
  core/inbox/people/daily_limits.cpp
  core/inbox/people/finder.cpp
  core/inbox/delivery/delivery.cpp
  core/inbox/delivery/delivery_rule.cpp
  core/inbox/erasing/erased_words.cpp
  core/inbox/erasing/erasing.cpp
  core/inbox/erasing/held_copies.cpp
  core/inbox/id_secret.cpp
  core/inbox/inbox.cpp
  core/inbox/inbox_commands.cpp
  core/inbox/inbox_devices.cpp
  core/inbox/inbox_io.cpp
  core/inbox/inbox_memberships.cpp
  core/inbox/inbox_state.cpp
  core/inbox/logins/known_devices.cpp
  core/inbox/delivery/list_places.cpp
  core/inbox/listing.cpp
  core/inbox/logins/logins.cpp
  core/inbox/notification_feed.cpp
  core/inbox/logins/online_sessions.cpp
  core/inbox/logins/online_times.cpp
  core/inbox/owned_files.cpp
  core/inbox/people/presence.cpp
  core/inbox/people/presence_book.cpp
  core/inbox/people/privacy.cpp
  core/inbox/people/profile.cpp
  core/inbox/people/public_keys.cpp
  core/inbox/logins/quiet_logins.cpp
  core/inbox/logins/short_tokens.cpp
  core/inbox/delivery/receipt_queue.cpp
  core/inbox/erasing/unlisted_limit.cpp
  core/inbox/people/user_contacts.cpp
  core/inbox/nobody/dispatcher_requests.cpp
  core/inbox/nobody/settings_commands.cpp
  core/settings/cluster_settings.cpp
  core/settings/webhook_changes.cpp
  core/settings/push_changes.cpp
  core/mail/batches.cpp
  core/mail/before_send.cpp
  core/mail/mail.cpp
  core/mail/mail_codec.cpp
  core/room/members/absentees.cpp
  core/room/members/audience.cpp
  core/room/backfill.cpp
  core/room/moderation/case_book.cpp
  core/room/moderation/case_commands.cpp
  core/room/timeline/client_ids.cpp
  core/room/members/contact_relation.cpp
  core/room/members/direct_chat.cpp
  core/room/moderation/evidence.cpp
  core/room/timeline/exactly_once.cpp
  core/room/timeline/file_names.cpp
  core/room/timeline/find_place.cpp
  core/room/moderation/forgetting.cpp
  core/room/housekeeping.cpp
  core/room/members/inbox_checks.cpp
  core/room/lookups.cpp
  core/room/members/member_cursors.cpp
  core/room/members/membership.cpp
  core/room/moderation/moderation_log.cpp
  core/room/timeline/named_results.cpp
  core/room/members/people.cpp
  core/room/moderation/recall_targets.cpp
  core/room/requests/app_settings.cpp
  core/room/requests/contact_requests.cpp
  core/room/requests/export_requests.cpp
  core/room/requests/file_requests.cpp
  core/room/requests/grow_requests.cpp
  core/room/requests/history_requests.cpp
  core/room/requests/import_requests.cpp
  core/room/requests/key_log_requests.cpp
  core/room/requests/link_requests.cpp
  core/room/requests/list_requests.cpp
  core/room/requests/member_requests.cpp
  core/room/requests/moderation_requests.cpp
  core/room/requests/pin_requests.cpp
  core/room/requests/reaction_requests.cpp
  core/room/requests/report_requests.cpp
  core/room/requests/revision_requests.cpp
  core/room/requests/search_requests.cpp
  core/room/requests/send_requests.cpp
  core/room/requests/settings_requests.cpp
  core/room/requests/thread_requests.cpp
  core/room/requests/disappearing_requests.cpp
  core/room/timeline/push_notes.cpp
  core/room/timeline/room_tasks.cpp
  core/room/timeline/presenter.cpp
  core/room/timeline/redaction.cpp
  core/room/timeline/subjects.cpp
  core/room/timeline/threads.cpp
  core/room/timeline/retention_line.cpp
  core/room/room.cpp
  core/room/room_commands.cpp
  core/room/timeline/room_log.cpp
  core/room/moderation/room_pace.cpp
  core/room/room_state.cpp
  core/room/members/roster.cpp
  core/room/timeline/search_index.cpp
  core/room/webhook_places.cpp
  core/room/moderation/wipes.cpp
  core/session/address_limits.cpp
  core/session/app_fields.cpp
  core/session/confinement.cpp
  core/session/import_check.cpp
  core/session/logged_reads.cpp
  core/session/login_attempts.cpp
  core/session/pages_with_people.cpp
  core/session/request_check.cpp
  core/session/request_credit.cpp
  core/session/request_route.cpp
  core/session/reserved_names.cpp
  core/session/rich_check.cpp
  core/session/sealed_check.cpp
  core/session/session.cpp
  core/session/session_app_ids.cpp
  core/session/session_end.cpp
  core/session/unfinished_messages.cpp
  core/shard/contact_sweep.cpp
  core/shard/outbox_relay.cpp
  core/shard/outbox_relay_broadcast.cpp
  core/shard/outbox_relay_wipes.cpp
  core/shard/retention_sweep.cpp
  core/shard/subscriptions.cpp
  core/shard/sweep_pager.cpp
  core/shard/timer_watch.cpp
  core/shard/watchers.cpp
  core/telemetry/meters.cpp
  core/telemetry/tracer.cpp
  core/timeline/case_facts.cpp
  core/timeline/directories.cpp
  core/timeline/present.cpp
  core/timeline/search_terms.cpp
  core/timeline/timer_rows.cpp
  core/inbox/push/alert_book.cpp
  core/inbox/push/alert_reviews.cpp
  core/inbox/push/alert_rules.cpp
  core/inbox/push/alert_sender.cpp
  core/inbox/push/push_content.cpp
  core/inbox/push/push_tokens.cpp
  core/inbox/push/pushes.cpp
  core/inbox/push/quiet_hours.cpp
  core/inbox/push/token_check.cpp
  core/inbox/push/token_owners.cpp
  core/cluster/file_watch.cpp
  core/settings/operations_changes.cpp
  core/timeline/listed_rows.cpp)
target_include_directories(parley_core PRIVATE ${CMAKE_BINARY_DIR})
target_link_libraries(parley_core PUBLIC parley_schema tsl::robin_map PRIVATE parley_framing parley_json parley_sealing CapnProto::capnp PkgConfig::ICU)
target_precompile_headers(parley_core PRIVATE core/mail/actions.hpp ../schema/codec.hpp)

# The code between a browser and a session.
add_library(parley_web STATIC
  core/web/api/api_page.cpp
  core/web/api/app_calls.cpp
  core/web/app_names.cpp
  core/web/api/openapi.cpp
  core/web/byte_range.cpp
  core/web/credentials.cpp
  core/web/api/feed_calls.cpp
  core/web/api/file_calls.cpp
  core/web/api/file_links.cpp
  core/web/api/find_route.cpp
  core/web/api/growing_call.cpp
  core/web/http_answer.cpp
  core/web/http_call.cpp
  core/web/http_reader.cpp
  core/web/http_request.cpp
  core/web/http_service.cpp
  core/web/http_status.cpp
  core/web/inner_client.cpp
  core/web/json_stream.cpp
  core/web/network.cpp
  core/web/api/route_handlers.cpp
  core/web/api/routes.cpp
  core/web/url.cpp
  core/web/web_connection.cpp
  core/web/web_page.cpp
  core/web/web_rules.cpp
  core/web/api/change_calls.cpp
  core/web/api/list_calls.cpp)
target_link_libraries(parley_web
  PUBLIC parley_websocket parley_json
  PRIVATE parley_api_schemas parley_core Boost::headers OpenSSL::Crypto)

# Webhooks and feeds.
add_library(parley_webhooks STATIC
  core/webhooks/address_rules.cpp
  core/webhooks/backlog.cpp
  core/webhooks/census.cpp
  core/webhooks/dispatcher.cpp
  core/webhooks/dispatcher_io.cpp
  core/webhooks/event_batch.cpp
  core/webhooks/event_data.cpp
  core/webhooks/event_reader.cpp
  core/webhooks/event_rows.cpp
  core/webhooks/feed.cpp
  core/webhooks/listeners.cpp
  core/webhooks/post.cpp
  core/webhooks/pulled_feed.cpp
  core/webhooks/question_text.cpp
  core/webhooks/replay_walk.cpp
  core/webhooks/screening.cpp
  core/webhooks/webhook_check.cpp
  webhooks/http_client.cpp
  webhooks/http_client_transfer.cpp)
set_target_properties(parley_webhooks PROPERTIES UNITY_BUILD_BATCH_SIZE 0)
target_link_libraries(parley_webhooks
  PUBLIC parley_core parley_web
  PRIVATE parley_signature CURL::libcurl Threads::Threads)

# The requests to the providers of push notifications.
add_library(parley_push STATIC
  core/push/apns.cpp
  core/push/credentials.cpp
  core/push/fcm.cpp
  core/push/lane.cpp
  core/push/notifier.cpp
  core/push/origin.cpp
  core/push/payload.cpp
  core/push/protocol.cpp
  core/push/returned_jobs.cpp
  core/push/signing_key.cpp
  core/push/web_encryption.cpp
  core/push/web_push.cpp
  push/push_client.cpp
  push/push_client_channel.cpp)
set_target_properties(parley_push PROPERTIES UNITY_BUILD_BATCH_SIZE 0)
target_link_libraries(parley_push
  PUBLIC parley_webhooks
  PRIVATE nlohmann_json::nlohmann_json OpenSSL::Crypto CURL::libcurl Threads::Threads)

# Checks JSON Web Tokens.
add_library(parley_jwt STATIC
  core/session/jwt.cpp core/session/jwt_keys.cpp core/session/key_ring.cpp)
target_link_libraries(parley_jwt
  PUBLIC parley_schema
  PRIVATE nlohmann_json::nlohmann_json OpenSSL::Crypto)

# Files beside the store.
add_library(parley_files STATIC
  core/files/file_replicator.cpp
  core/files/file_replicator_copies.cpp
  core/files/file_replicator_sweep.cpp
  core/files/file_census.cpp
  core/files/file_replicator_mending.cpp
  core/files/file_replicator_bucket.cpp
  core/files/bucket_work.cpp)
target_link_libraries(parley_files PUBLIC parley_core parley_objects)

# The code around a Raft group. A library of its own, for tools do not need
# what is below it.
add_library(parley_replica STATIC
  core/cluster/replica.cpp
  core/cluster/replica_copy.cpp
  core/cluster/replica_hold.cpp
  core/cluster/replica_members.cpp)
target_link_libraries(parley_replica PUBLIC parley_core parley_persistence)

# The actors that carry them.
add_library(parley_actors STATIC
  admin/admin_listener.cpp
  admin/admin_query.cpp
  admin/admin_query_actors.cpp
  admin/admin_query_backups.cpp
  admin/admin_query_cases.cpp
  admin/admin_query_erasure.cpp
  admin/admin_query_lists.cpp
  admin/admin_query_nodes.cpp
  admin/admin_query_push.cpp
  admin/admin_query_webhooks.cpp
  admin/admin_session.cpp
  chat/outbox_relay.cpp
  chat/hasher.cpp
  chat/inbox.cpp
  chat/room.cpp
  chat/shard.cpp
  cluster/connector.cpp
  cluster/controller.cpp
  cluster/fetcher.cpp
  cluster/peer.cpp
  cluster/replica.cpp
  io/outgoing_router.cpp
  io/listener.cpp
  io/multiplexer.cpp
  io/session.cpp
  storage/archiver.cpp
  storage/history.cpp
  storage/journal.cpp
  storage/file_replicator.cpp
  storage/purger.cpp
  threads/loop_runner.cpp
  threads/run_queue.cpp
  threads/scheduler.cpp
  threads/timer_clock.cpp
  webhooks/dispatcher.cpp
  webhooks/screener.cpp
  push/notifier.cpp)
target_link_libraries(parley_actors
  PUBLIC parley_core parley_tls parley_web parley_webhooks parley_push parley_files parley_replica parley_persistence CAF::io spdlog::spdlog
  PRIVATE parley_jwt PkgConfig::SODIUM)
target_precompile_headers(parley_actors PRIVATE <caf/all.hpp> <caf/io/all.hpp>)
