# Real nodes over real sockets. Each file *_test.cpp or *_test.py in a folder below is a test.

# But for these: parts of the program by themselves, and a stranger who speaks as a node would.
parley_test_program(node_parts_tests LIBS parley_node parley_test_support)
parley_test(node_parts_test *.cpp backup/*.cpp)
parley_test(cluster_strangers_test cluster/cluster_strangers_test.cpp LABEL process)

add_executable(released_bot clients/released_bot.cpp)
target_compile_options(released_bot PRIVATE ${TEST_OPTIONS})
target_link_libraries(released_bot PRIVATE parley_client)

# For clients in other languages.
add_executable(judge clients/judge.cpp)
target_compile_options(judge PRIVATE ${TEST_OPTIONS})
target_link_libraries(judge PRIVATE parley_checker nlohmann_json::nlohmann_json)

add_executable(forget-shards rescue/forget_shards.cpp)
target_compile_options(forget-shards PRIVATE ${TEST_OPTIONS})
target_link_libraries(forget-shards PRIVATE parley_persistence)

add_executable(split-tables cluster/split_tables.cpp)
target_compile_options(split-tables PRIVATE ${TEST_OPTIONS})
target_link_libraries(split-tables PRIVATE RocksDB::rocksdb-shared)

file(GLOB FAKETIME /usr/lib/*/faketime/libfaketimeMT.so.1)
parley_test_program(node_tests LIBS parley_test_support parley_client PkgConfig::JWT
  DEFINES FAKETIME="${FAKETIME}" RELEASED_BOT="$<TARGET_FILE:released_bot>")
add_dependencies(node_tests released_bot)
file(GLOB FILES RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS */*_test.cpp)
list(FILTER FILES EXCLUDE REGEX "^backup/|cluster_strangers")
if(NOT FAKETIME OR PARLEY_SANITIZE) # Sanitizers and libfaketime both want to be the first.
  list(FILTER FILES EXCLUDE REGEX clock_test)
endif()
foreach(FILE ${FILES})
  cmake_path(GET FILE STEM NAME)
  cmake_path(GET FILE PARENT_PATH FOLDER)
  parley_test(${NAME} ${FILE} UNIT ${FOLDER} LABEL process)
endforeach()

# By a real Prometheus, on a real terminal, by other implementations of HTTP and WebSocket, and with
# the doubles of push/install.sh. tools/checks/operating.sh runs some of operate/ against SeaweedFS.
file(GLOB FILES RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS */*_test.py)
list(TRANSFORM FILES REPLACE "\\.py$" "")
list(REMOVE_ITEM FILES http/api_document_test)
foreach(STEM ${FILES})
  parley_python_test(${STEM} LABEL process)
endforeach()
parley_python_test(http/api_document_test)
add_dependencies(needs-cold_store_test split-tables)
add_dependencies(needs-mending_test forget-shards)
add_dependencies(needs-rescue_test forget-shards)
add_dependencies(needs-side_by_side_test bench-floor peerload)
