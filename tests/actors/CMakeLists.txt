# Ring 1: decisions without actors (core/). Ring 2: actors under CAF's test
# coordinator, with virtual time and the store in memory.

# The sources of a program are compiled together, so each keeps its helpers inside its suite.
parley_test(NAME room_test
  SOURCES core/room/members/audience_test.cpp core/room/timeline/client_ids_test.cpp
          core/room/members/contact_relation_test.cpp core/room/timeline/exactly_once_test.cpp
          core/room/members/inbox_checks_test.cpp core/room/timeline/live_flow_test.cpp core/room/lookups_test.cpp
          core/room/members/member_cursors_test.cpp core/room/permissions_test.cpp
          core/room/timeline/posting_list_test.cpp core/room/room_changes_test.cpp
          core/room/room_clock_test.cpp core/room/room_contacts_test.cpp
          core/room/room_files_test.cpp core/room/room_history_test.cpp core/room/room_live_test.cpp
          core/room/timeline/room_log_test.cpp core/room/room_named_test.cpp
          core/room/room_notifications_test.cpp core/room/room_readers_test.cpp
          core/room/room_retention_test.cpp core/room/room_revisions_test.cpp
          core/room/room_growing_test.cpp core/room/room_safety_test.cpp
          core/room/room_search_test.cpp core/room/room_service_test.cpp core/room/room_test.cpp
          core/room/members/roster_test.cpp core/timeline/search_terms_test.cpp
          core/room/room_backend_test.cpp core/room/room_shared_history_test.cpp
          core/room/room_app_settings_test.cpp core/room/room_import_test.cpp
          core/room/room_sealed_test.cpp core/room/room_attachments_test.cpp
          core/room/room_marks_test.cpp core/room/room_threads_test.cpp
          core/room/room_disappearing_test.cpp core/room/room_push_test.cpp
  LIBS parley_core parley_persistence parley_sealing)
target_compile_definitions(room_test PRIVATE DOCS="${CMAKE_SOURCE_DIR}/docs")

parley_test(NAME inbox_test
  SOURCES core/inbox/people/contact_book_test.cpp core/inbox/delivery/conversation_list_test.cpp
          core/inbox/delivery/delivery_rule_test.cpp core/inbox/delivery/device_window_test.cpp
          core/inbox/inbox_clock_test.cpp core/inbox/inbox_devices_test.cpp
          core/inbox/inbox_files_test.cpp core/inbox/inbox_guesses_test.cpp
          core/inbox/inbox_io_test.cpp core/inbox/inbox_list_test.cpp
          core/inbox/inbox_notifications_test.cpp core/inbox/inbox_presence_test.cpp
          core/inbox/inbox_profile_test.cpp core/inbox/inbox_quiet_test.cpp
          core/inbox/inbox_receipts_test.cpp core/inbox/inbox_test.cpp
          core/inbox/inbox_trimmed_test.cpp core/inbox/inbox_watchers_test.cpp
          core/inbox/delivery/list_places_test.cpp core/inbox/logins/online_times_test.cpp
          core/inbox/people/presence_book_test.cpp core/inbox/people/presence_pace_test.cpp
          core/inbox/delivery/receipt_queue_test.cpp core/inbox/erasing/held_copies_test.cpp
          core/inbox/inbox_catch_up_test.cpp core/inbox/inbox_erasing_test.cpp
          core/inbox/inbox_push_test.cpp core/inbox/push/quiet_hours_test.cpp
          core/settings/push_changes_test.cpp
  LIBS parley_core parley_persistence)

parley_test(NAME core_test
  SOURCES core/base/clock_watch_test.cpp core/base/fifo_test.cpp core/base/rate_limit_test.cpp
          core/base/stagger_test.cpp core/base/cursor_pace_test.cpp core/cluster/admission_test.cpp
          core/cluster/controller_test.cpp core/cluster/fetcher_test.cpp
          core/cluster/formats_test.cpp core/cluster/link_test.cpp core/cluster/membership_test.cpp
          core/cluster/newcomer_test.cpp
          core/cluster/placement_test.cpp core/mail/mail_codec_test.cpp core/net/backoff_test.cpp
          core/net/frame_decoder_test.cpp core/session/address_limits_test.cpp
          core/session/login_attempts_test.cpp core/session/request_check_test.cpp
          core/session/request_credit_test.cpp core/session/request_route_test.cpp
          core/session/logged_reads_test.cpp core/session/reserved_names_test.cpp
          core/session/session_test.cpp core/session/turnstile_test.cpp
          core/shard/outbox_relay_broadcast_test.cpp core/shard/outbox_relay_order_test.cpp
          core/shard/retention_sweep_test.cpp
          core/shard/sweep_pager_test.cpp core/shard/timer_watch_test.cpp
          core/shard/shard_test.cpp core/shard/subscriptions_test.cpp core/shard/watchers_test.cpp
          core/telemetry/line_rates_test.cpp core/telemetry/meters_test.cpp
          core/telemetry/tracer_test.cpp core/timeline/visibility_test.cpp
          core/cluster/file_watch_test.cpp
  LIBS parley_core parley_persistence)

parley_test(NAME tls_test SOURCES core/net/tls_test.cpp LIBS parley_tls OpenSSL::SSL)

parley_test(NAME web_test
  SOURCES core/web/http_parts_test.cpp core/web/http_reader_test.cpp core/web/network_test.cpp
          core/web/json_stream_test.cpp core/web/api/routes_test.cpp core/web/web_connection_test.cpp
          core/net/websocket_client_test.cpp core/net/websocket_test.cpp
  LIBS parley_web)

parley_test(NAME dispatcher_test
  SOURCES core/webhooks/address_rules_test.cpp core/webhooks/dispatcher_test.cpp
          core/webhooks/event_batch_test.cpp core/webhooks/screening_test.cpp http_client_test.cpp
  LIBS parley_webhooks parley_signature parley_persistence)

parley_test(NAME jwt_test SOURCES core/session/jwt_test.cpp core/session/key_ring_test.cpp
  LIBS parley_jwt PkgConfig::JWT OpenSSL::Crypto nlohmann_json::nlohmann_json)

parley_test(NAME file_replicator_test SOURCES core/files/file_replicator_test.cpp LIBS parley_files)
parley_test(NAME replica_test SOURCES core/cluster/replica_test.cpp LIBS parley_replica)

parley_test(NAME actors_test
  SOURCES admin_test.cpp admin_requests_test.cpp archiver_test.cpp babble_test.cpp hasher_test.cpp
          journal_test.cpp limits_test.cpp outgoing_router_test.cpp rights_test.cpp session_test.cpp
          session_limits_test.cpp shard_test.cpp
  LIBS parley_actors LABELS actors)

# Apart, for the dispatcher lowers the priority of the thread that it runs in.
parley_test(NAME webhook_actors_test SOURCES webhook_actors_test.cpp LIBS parley_actors LABELS actors)

parley_test(NAME who_learns_test
  SOURCES who_learns_test.cpp closed_account_test.cpp erasing_format_9_test.cpp privacy_test.cpp
          app_test.cpp sealed_test.cpp rich_test.cpp
  LIBS parley_actors parley_json LABELS actors)
target_compile_definitions(who_learns_test PRIVATE DOCS="${CMAKE_SOURCE_DIR}/docs")

# What runs actors, with real threads and jobs in place of actors.
parley_test(NAME threads_test
  SOURCES threads/held_wakeups_test.cpp threads/loop_runner_test.cpp threads/run_queue_test.cpp
          threads/scheduler_test.cpp threads/lanes_test.cpp threads/letters_test.cpp
  LIBS parley_actors LABELS actors)

# Against a model, in 250 random lives of up to 1,000 steps.
find_package(rapidcheck REQUIRED)
parley_test(NAME unread_test SOURCES unread_test.cpp LIBS parley_actors rapidcheck LABELS actors HOT)
set_property(TEST unread_test APPEND PROPERTY ENVIRONMENT RC_PARAMS=max_success=250)

parley_test(NAME push_test
  SOURCES core/push/credentials_test.cpp core/push/notifier_test.cpp core/push/protocol_test.cpp
          core/push/web_encryption_test.cpp push_client_test.cpp
  LIBS parley_push parley_tls OpenSSL::SSL nlohmann_json::nlohmann_json)
