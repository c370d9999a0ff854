parley_test_program(tools_tests
  LIBS parley_chat parley_checker parley_ctl parley_keyring parley_peerload parley_swarm
  DEFINES GOLDEN_BYTES="${PROJECT_SOURCE_DIR}/tests/schema/recorded/sealed.json")
# The engine's headers would make names of parley::checker ambiguous.
set_target_properties(tools_tests PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
parley_test(send_queue_test send_queue_test.cpp UNIT client)
parley_test(receive_order_test receive_order_test.cpp UNIT client)
parley_test(client_test client*_test.cpp growing_test.cpp token_store_test.cpp UNIT client)
parley_test(keyring_test sealed/engine_test.cpp sealed/key*_test.cpp UNIT client)
parley_test(mls_vectors_test sealed/vectors_test.cpp UNIT client OPTIONS --log_level=test_suite)
set_tests_properties(mls_vectors_test PROPERTIES SKIP_REGULAR_EXPRESSION "is skipped because")
parley_test(checker_test checker*_test.cpp world_test.cpp)
parley_test(histogram_test histogram_test.cpp)
parley_test(swarm_view_test course_test.cpp page_test.cpp plot_test.cpp progress_test.cpp)
parley_test(parley_chat_test command_test.cpp completion_test.cpp directory_test.cpp
  history_reader_test.cpp render_test.cpp room_words_test.cpp text_test.cpp time_text_test.cpp
  trouble_test.cpp)
parley_test(actors_lines_test actors_lines_test.cpp)
parley_test(import_readers_test line_reader_test.cpp loose_time_test.cpp message_ids_test.cpp)
parley_test(peer_protocols_test peer_protocols_test.cpp)

add_executable(sealed-device sealed/device.cpp)
target_compile_options(sealed-device PRIVATE ${TEST_OPTIONS})
target_link_libraries(sealed-device PRIVATE parley_keyring parley_json)

add_executable(mls-partner sealed/partner.cpp)
target_compile_options(mls-partner PRIVATE ${TEST_OPTIONS})
target_link_libraries(mls-partner PRIVATE parley_mls nlohmann_json::nlohmann_json)

parley_python_test(bench_sheets_test)
parley_python_test(check_test)
parley_python_test(static_checks_test)
parley_python_test(manual_test)

# Fails if a generated page of the manual differs from its sources.
parley_check(reference_test LABEL process
  COMMAND ${PYTHON} ${CMAKE_SOURCE_DIR}/tools/reference/update.py --check
    --bin ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
