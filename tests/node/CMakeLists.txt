# Real nodes over real sockets.

# But for these: parts of the program by themselves.
parley_test(NAME node_parts_test SOURCES machine_test.cpp options_file_test.cpp readiness_test.cpp
  backup/backup_jobs_test.cpp dashboard_sessions_test.cpp LIBS parley_node)

# Those that measure no time take turns with the tests of pages.
set(BESIDE RESOURCE_LOCK pages COST 90)

# From the beginning, one of single nodes and one of clusters at a time.
function(node_test STEM)
  cmake_path(GET STEM FILENAME NAME)
  parley_test(NAME ${NAME} SOURCES ${STEM}.cpp
    LIBS parley_test_support
    LABELS process TIMEOUT 240)
  if(NAME MATCHES "^cluster")
    set_tests_properties(${NAME} PROPERTIES RESOURCE_LOCK clusters COST 100)
  else()
    set_tests_properties(${NAME} PROPERTIES RESOURCE_LOCK nodes COST 100)
  endif()
endfunction()

node_test(faults/hostile_input_test)
node_test(features/account_test)
node_test(features/delivery_test)
node_test(faults/overload_test)
node_test(faults/durability_test)
node_test(faults/power_loss_test)
set_tests_properties(power_loss_test PROPERTIES ${BESIDE})
node_test(faults/kill_points_test)
target_compile_definitions(kill_points_test PRIVATE DIES_AT="$<TARGET_FILE:dies_at>")
add_dependencies(kill_points_test dies_at)
node_test(faults/backup_test)
target_compile_definitions(backup_test PRIVATE DIES_AT="$<TARGET_FILE:dies_at>")
add_dependencies(backup_test dies_at)
node_test(faults/stopped_node_test)
node_test(features/revisions_test)
node_test(features/contacts_test)
node_test(features/safety_test)
node_test(features/devices_test)
node_test(faults/attempts_test)
node_test(operate/log_test)
target_link_libraries(devices_test PRIVATE PkgConfig::JWT)
node_test(features/presence_test)
node_test(features/list_test)
node_test(features/rooms_test)
node_test(features/retention_test)
set_tests_properties(retention_test PROPERTIES ${BESIDE})
node_test(features/search_test)
node_test(features/service_test)
node_test(features/files_test)
node_test(operate/at_rest_test)
node_test(cluster/cluster_files_test)
node_test(operate/process_test)
node_test(faults/full_disk_test)
target_compile_definitions(full_disk_test PRIVATE BAD_DISK="$<TARGET_FILE:bad_disk>")
add_dependencies(full_disk_test bad_disk)
node_test(clients/swarm_test)

# Sanitizers and libfaketime both want to be the first.
file(GLOB FAKETIME /usr/lib/*/faketime/libfaketimeMT.so.1)
if(FAKETIME AND NOT PARLEY_SANITIZE)
  node_test(faults/clock_test)
  target_compile_definitions(clock_test PRIVATE FAKETIME="${FAKETIME}")
endif()

node_test(clients/client_tls_test)
node_test(clients/command_line_test)
set_tests_properties(command_line_test PROPERTIES ${BESIDE})
node_test(cluster/cluster_test)
node_test(cluster/cluster_membership_test)
node_test(cluster/cluster_strangers_test)
target_link_libraries(cluster_strangers_test PRIVATE parley_node) # Speaks as a node would.
node_test(cluster/cluster_growth_test)
node_test(cluster/cluster_drain_test)
node_test(cluster/cluster_backup_test)
node_test(cluster/cluster_upgrade_test)
node_test(clients/console_test)
set_tests_properties(console_test PROPERTIES ${BESIDE})
node_test(clients/client_library_test)
target_link_libraries(client_library_test PRIVATE parley_client)
add_executable(released_bot clients/released_bot.cpp)
target_link_libraries(released_bot PRIVATE parley_client)
target_compile_definitions(client_library_test PRIVATE RELEASED_BOT="$<TARGET_FILE:released_bot>")
add_dependencies(client_library_test released_bot)
node_test(operate/admin_test)
node_test(features/moderation_test)

# For clients in other languages.
add_executable(judge clients/judge.cpp)
target_link_libraries(judge PRIVATE parley_checker nlohmann_json::nlohmann_json)

add_test(NAME side_by_side_test
  COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/side_by_side_test.py)
set_tests_properties(side_by_side_test PROPERTIES LABELS process TIMEOUT 240 ${BESIDE}
  ENVIRONMENT PARLEY_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY})

add_test(NAME api_document_test
  COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/api_document_test.py)
set_tests_properties(api_document_test PROPERTIES LABELS pure TIMEOUT 60)

# By a real Prometheus, on a real terminal, and by other implementations of WebSocket. Their
# modules are Debian's, and so is their Python.
foreach(NAME monitoring_test top_test browser_test http_api_test http_files_test proxies_test
    moderation_http_test webhooks_test http_requests_test http_walk_test sealed_clients_test
    rich_console_test)
  add_test(NAME ${NAME} COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/${NAME}.py)
  set_tests_properties(${NAME} PROPERTIES LABELS process TIMEOUT 240 ${BESIDE}
    ENVIRONMENT PARLEY_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
endforeach()

# Parley inside an app. These tests import the helpers of this folder.
foreach(NAME app_ids_test app_cluster_test backend_rooms_test backend_reading_test
    http_growing_test short_tokens_test confined_users_test app_data_test finding_test
    app_erasing_test feeds_test agents_cluster_test full_list_test sealed_backend_test
    rich_test rich_disappearing_test)
  add_test(NAME ${NAME} COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/apps/${NAME}.py)
  set_tests_properties(${NAME} PROPERTIES LABELS process TIMEOUT 240 ${BESIDE} ENVIRONMENT
    "PARLEY_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY};PYTHONPATH=${CMAKE_CURRENT_SOURCE_DIR}")
endforeach()
include(apps/import_tests.cmake OPTIONAL)
include(push/push_tests.cmake)
include(operate/operate_tests.cmake)
