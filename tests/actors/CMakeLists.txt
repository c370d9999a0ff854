# Ring 1: decisions without actors (core/). Ring 2: actors under CAF's test
# coordinator, with virtual time and the store in memory.

foreach(TEST
  base/clock_watch base/fifo base/rate_limit base/stagger
  cluster/admission cluster/controller cluster/fetcher cluster/formats cluster/link cluster/membership cluster/placement
  inbox/contact_book inbox/device_window inbox/inbox inbox/list_places inbox/online_times inbox/presence_book inbox/presence_pace
  mail/mail_codec
  net/backoff net/frame_decoder
  room/client_ids room/contact_relation room/permissions room/posting_list room/search_terms
  session/request_check session/request_route session/session session/turnstile session/address_limits
  shard/shard shard/subscriptions shard/watchers
  telemetry/line_rates telemetry/meters telemetry/tracer
  timeline/visibility)
  get_filename_component(NAME ${TEST} NAME)
  parley_test(NAME ${NAME}_test SOURCES core/${TEST}_test.cpp LIBS parley_core)
endforeach()

parley_test(NAME tls_test SOURCES core/net/tls_test.cpp LIBS parley_tls OpenSSL::SSL)

parley_test(NAME web_test
  SOURCES core/web/http_parts_test.cpp core/web/http_reader_test.cpp core/web/network_test.cpp
          core/web/json_stream_test.cpp core/web/routes_test.cpp core/web/web_connection_test.cpp
          core/net/websocket_client_test.cpp core/net/websocket_test.cpp
  LIBS parley_web)

parley_test(NAME jwt_test SOURCES core/session/jwt_test.cpp
  LIBS parley_jwt PkgConfig::JWT OpenSSL::Crypto nlohmann_json::nlohmann_json)

target_compile_definitions(permissions_test PRIVATE DOCS="${CMAKE_SOURCE_DIR}/docs")

# Over the store in memory.
foreach(TEST
  inbox/inbox_clock inbox/inbox_devices inbox/inbox_files inbox/inbox_guesses inbox/inbox_list inbox/inbox_notifications inbox/inbox_presence inbox/inbox_profile inbox/inbox_quiet inbox/inbox_receipts inbox/inbox_trimmed inbox/inbox_watchers
  room/room room/room_changes room/room_clock room/room_contacts room/room_files room/room_history room/room_live room/room_named room/room_notifications room/room_readers room/room_retention room/room_revisions room/room_search room/room_service
  shard/outbox_relay_broadcast shard/retention_sweep)
  get_filename_component(NAME ${TEST} NAME)
  parley_test(NAME ${NAME}_test SOURCES core/${TEST}_test.cpp LIBS parley_core parley_persistence)
endforeach()

# Parts of a room.
parley_test(NAME room_parts_test
  SOURCES core/room/audience_test.cpp core/room/exactly_once_test.cpp core/room/inbox_checks_test.cpp
          core/room/live_flow_test.cpp core/room/lookups_test.cpp core/room/member_cursors_test.cpp
          core/room/room_log_test.cpp core/room/roster_test.cpp
  LIBS parley_core)

# Parts of an inbox, and of a session.
parley_test(NAME inbox_parts_test
  SOURCES core/inbox/conversation_list_test.cpp core/inbox/delivery_rule_test.cpp
          core/inbox/inbox_io_test.cpp core/inbox/receipt_queue_test.cpp
  LIBS parley_core)

parley_test(NAME session_parts_test
  SOURCES core/session/login_attempts_test.cpp core/session/request_credit_test.cpp
  LIBS parley_core)

parley_test(NAME file_replicator_test SOURCES core/files/file_replicator_test.cpp LIBS parley_files)
parley_test(NAME replica_test SOURCES core/cluster/replica_test.cpp LIBS parley_replica)

parley_test(NAME actors_test
  SOURCES admin_test.cpp admin_requests_test.cpp archiver_test.cpp hasher_test.cpp journal_test.cpp
          limits_test.cpp rights_test.cpp session_test.cpp session_limits_test.cpp shard_test.cpp
  LIBS parley_actors LABELS actors)

parley_test(NAME babble_test SOURCES babble_test.cpp LIBS parley_actors LABELS actors)

# Against a model, in 250 random lives of up to 1,000 steps.
find_package(rapidcheck REQUIRED)
parley_test(NAME unread_test SOURCES unread_test.cpp LIBS parley_actors rapidcheck LABELS actors HOT)
set_property(TEST unread_test APPEND PROPERTY ENVIRONMENT RC_PARAMS=max_success=250)
