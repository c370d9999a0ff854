parley_test(NAME send_queue_test SOURCES send_queue_test.cpp LIBS parley_client)
parley_test(NAME receive_order_test SOURCES receive_order_test.cpp LIBS parley_client)
parley_test(NAME client_test
  SOURCES client_test.cpp client_rules_test.cpp growing_test.cpp token_store_test.cpp
  LIBS parley_client)
parley_test(NAME mls_test SOURCES sealed/golden_test.cpp sealed/mls_test.cpp
  LIBS parley_mls_sanitized nlohmann_json::nlohmann_json)
target_compile_definitions(mls_test PRIVATE
  GOLDEN_BYTES="${CMAKE_SOURCE_DIR}/tests/schema/recorded/sealed.json")
parley_test(NAME mls_vectors_test SOURCES sealed/vectors_test.cpp
  LIBS parley_mls nlohmann_json::nlohmann_json ARGS --log_level=test_suite)
set_tests_properties(mls_vectors_test PROPERTIES SKIP_REGULAR_EXPRESSION "is skipped because")
parley_test(NAME keyring_test
  SOURCES sealed/engine_test.cpp sealed/key_file_test.cpp sealed/keyring_test.cpp
  LIBS parley_client parley_keyring)
add_executable(sealed-device sealed/device.cpp)
target_compile_options(sealed-device PRIVATE ${TEST_OPTIONS})
target_link_libraries(sealed-device PRIVATE parley_keyring parley_json)
parley_test(NAME checker_test
  SOURCES checker_test.cpp checker_contacts_test.cpp checker_memberships_test.cpp
    checker_receipts_test.cpp checker_revisions_test.cpp checker_trims_test.cpp checker_unread_test.cpp
  LIBS parley_checker)
parley_test(NAME histogram_test SOURCES histogram_test.cpp LIBS parley_swarm)
parley_test(NAME swarm_view_test
  SOURCES course_test.cpp page_test.cpp plot_test.cpp progress_test.cpp LIBS parley_swarm)
parley_test(NAME parley_chat_test
  SOURCES command_test.cpp completion_test.cpp directory_test.cpp history_reader_test.cpp
    room_words_test.cpp text_test.cpp time_text_test.cpp trouble_test.cpp
  LIBS parley_chat)
parley_test(NAME actors_lines_test SOURCES actors_lines_test.cpp LIBS parley_ctl)
parley_test(NAME import_readers_test
  SOURCES line_reader_test.cpp loose_time_test.cpp message_ids_test.cpp LIBS parley_ctl)
parley_test(NAME peer_protocols_test SOURCES peer_protocols_test.cpp LIBS parley_peerload)

add_test(NAME bench_sheets_test
  COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/bench_sheets_test.py)
set_tests_properties(bench_sheets_test PROPERTIES LABELS pure TIMEOUT 60)

# Fails if a generated page of the manual differs from its sources.
add_test(NAME reference_test
  COMMAND /usr/bin/python3 ${CMAKE_SOURCE_DIR}/tools/reference/update.py --check
    --bin ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
set_tests_properties(reference_test PROPERTIES LABELS process TIMEOUT 60)
