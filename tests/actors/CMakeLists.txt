# Ring 1: decisions without actors (core/). Ring 2: actors under CAF's test
# coordinator, with virtual time and the store in memory.

set(DOCS DOCS="${CMAKE_SOURCE_DIR}/docs")

parley_test_program(room_tests LIBS parley_room parley_persistence parley_sealing DEFINES ${DOCS})
parley_test(room_test core/room/*.cpp core/room/*/*.cpp core/timeline/search_terms_test.cpp)
parley_unit(room_tests more core/room/room_[l-z]*.cpp) # One unit for each of two cores.

parley_test_program(inbox_tests LIBS parley_inbox parley_keeper parley_shard parley_persistence)
parley_test(inbox_test core/inbox/*.cpp core/inbox/*/*.cpp core/settings/*.cpp
  core/jobs/*.cpp core/keeper/held_copies_test.cpp)

parley_test_program(core_tests
  LIBS parley_core parley_jwt parley_push parley_replica parley_signature parley_tls OpenSSL::SSL
       PkgConfig::JWT)
parley_test(core_test core/base/*.cpp core/cluster/*.cpp core/mail/*.cpp core/net/*.cpp
  core/policy/*.cpp core/session/*.cpp core/shard/*.cpp core/telemetry/*.cpp core/timeline/*.cpp slow_output_test.cpp
  EXCEPT "/(replica|tls|websocket.*|jwt|key_ring|search_terms)_test")
parley_test(file_replicator_test core/files/*.cpp)
parley_test(replica_test core/cluster/replica_test.cpp)
parley_test(dispatcher_test core/webhooks/*.cpp core/keeper/dispatcher_requests_test.cpp
  http_client_test.cpp UNIT web)
parley_test(jwt_test core/session/jwt_test.cpp core/session/key_ring_test.cpp UNIT web)
parley_test(push_test core/push/*.cpp push_client_test.cpp UNIT web)
parley_test(tls_test core/net/tls_test.cpp UNIT web)
parley_test(web_test core/web/*.cpp core/web/api/*.cpp core/net/websocket*.cpp UNIT web)

parley_test_program(previews_tests LIBS parley_previews)
parley_test(previews_test core/previews/*.cpp)

parley_test_program(actors_tests LIBS parley_actors DEFINES ${DOCS})
set(WHO_LEARNS app closed_account erasing_format_9 privacy rich sealed who_learns)
list(JOIN WHO_LEARNS | OTHERS)
parley_test(actors_test *.cpp LABEL actors
  EXCEPT "/(${OTHERS}|http_client|push_client|slow_output|unread|webhook_actors)_test")
list(TRANSFORM WHO_LEARNS APPEND _test.cpp)
parley_test(who_learns_test ${WHO_LEARNS} LABEL actors)

# Apart, for the dispatcher lowers the priority of the thread that it runs in.
parley_test(webhook_actors_test webhook_actors_test.cpp LABEL actors)

# What runs actors, with real threads and jobs in place of actors.
parley_test(threads_test threads/*.cpp LABEL actors)

# Against a model, in 250 random lives of up to 1,000 steps.
find_package(rapidcheck REQUIRED)
parley_test_program(unread_tests LIBS parley_actors rapidcheck HOT)
parley_test(unread_test unread_test.cpp LABEL actors
  ENVIRONMENT "RC_PARAMS=\${RC_PARAMS-max_success=250}")
