# One file for each fuzzer, what it has learned in corpus/NAME.pack, and inputs that once found
# a fault in findings/NAME. In every build a program with sanitizers gives it these again:
#
#   build/tests/corpus-client tests/fuzz/corpus/client.pack
#
# The fuzzers themselves (libFuzzer) are built by the preset `fuzz`, which needs clang.
# What they find new goes to the directory that is named first:
#
#   cmake --preset fuzz && cmake --build --preset fuzz
#   tests/fuzz/corpus.py unpack tests/fuzz/corpus/client.pack OLD && mkdir NEW
#   build-fuzz/tests/fuzz/fuzz-client -max_len=4096 -max_total_time=600 NEW OLD
#   build-fuzz/tests/fuzz/fuzz-client -merge=1 OLD NEW
#   tests/fuzz/corpus.py pack OLD tests/fuzz/corpus/client.pack

set(CORE ${CMAKE_SOURCE_DIR}/actors/core)
set(CHECKS ${CORE}/session/app_fields.cpp ${CORE}/session/import_check.cpp
  ${CORE}/session/request_check.cpp ${CORE}/session/reserved_names.cpp
  ${CORE}/session/rich_check.cpp ${CORE}/session/sealed_check.cpp)
set(client_SOURCES ${CHECKS} ${CORE}/session/request_route.cpp ${CMAKE_SOURCE_DIR}/schema/json/app_data.cpp)
set(client_LIBS nlohmann_json::nlohmann_json PkgConfig::ICU)
set(frame_decoder_SOURCES ${CORE}/net/frame_decoder.cpp)
set(record_SOURCES)
set(peer_SOURCES ${CORE}/mail/mail.cpp ${CORE}/mail/mail_codec.cpp)
set(message_row_SOURCES)
set(jwt_SOURCES ${CORE}/session/jwt.cpp ${CORE}/session/jwt_keys.cpp)
set(jwt_LIBS nlohmann_json::nlohmann_json OpenSSL::Crypto)
file(GLOB_RECURSE web_SOURCES
  ${CORE}/web/*.cpp ${CORE}/net/websocket.cpp ${CORE}/webhooks/question_text.cpp
  ${CHECKS} ${CMAKE_SOURCE_DIR}/schema/json/*.cpp)
set(web_LIBS parley_api_schemas wslay Boost::headers nlohmann_json::nlohmann_json OpenSSL::Crypto PkgConfig::ICU)
set(PERSISTENCE ${CMAKE_SOURCE_DIR}/persistence)
set(log_record_SOURCES ${PERSISTENCE}/log/log_record.cpp ${PERSISTENCE}/disk_cipher.cpp
  ${PERSISTENCE}/rocks/rocks_checksum.cpp)
set_source_files_properties(${PERSISTENCE}/rocks/rocks_checksum.cpp PROPERTIES
  COMPILE_DEFINITIONS ROCKSDB_CRC32C="nothing") # RocksDB is not linked here.
set(log_record_LIBS PkgConfig::ISAL OpenSSL::Crypto)
set(SEALED ${CMAKE_SOURCE_DIR}/tools/client/sealed)
file(GLOB sealed_SOURCES ${CMAKE_SOURCE_DIR}/schema/sealed/*.cpp ${SEALED}/mls/*.cpp
  ${SEALED}/content.cpp ${SEALED}/roster.cpp ${CMAKE_SOURCE_DIR}/schema/json/app_data.cpp)
set(sealed_LIBS PkgConfig::SODIUM nlohmann_json::nlohmann_json)
set(FUZZERS client frame_decoder record peer message_row jwt web log_record sealed)

foreach(NAME ${FUZZERS})
  add_executable(corpus-${NAME} ${NAME}_fuzz.cpp take_all.cpp ${${NAME}_SOURCES})
  target_include_directories(corpus-${NAME} PRIVATE ${CMAKE_BINARY_DIR})
  target_link_libraries(corpus-${NAME}
    PRIVATE parley_schema_sanitized CapnProto::capnp ${${NAME}_LIBS})
  set_target_properties(corpus-${NAME} PROPERTIES
    RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
  file(GLOB FINDINGS ${CMAKE_CURRENT_SOURCE_DIR}/findings/${NAME})
  add_test(NAME corpus_${NAME}
    COMMAND corpus-${NAME} ${CMAKE_CURRENT_SOURCE_DIR}/corpus/${NAME}.pack ${FINDINGS})
  set_tests_properties(corpus_${NAME} PROPERTIES LABELS pure TIMEOUT 60)
endforeach()

if(NOT PARLEY_FUZZ)
  return()
endif()

# The codec itself must be instrumented, or the fuzzer is blind.
target_compile_options(parley_schema PRIVATE -fsanitize=fuzzer-no-link)

add_custom_target(fuzz)
foreach(NAME ${FUZZERS})
  add_executable(fuzz-${NAME} ${NAME}_fuzz.cpp ${${NAME}_SOURCES})
  target_include_directories(fuzz-${NAME} PRIVATE ${CMAKE_SOURCE_DIR} ${CMAKE_BINARY_DIR})
  target_link_libraries(fuzz-${NAME} PRIVATE parley_schema CapnProto::capnp ${${NAME}_LIBS})
  target_compile_options(fuzz-${NAME} PRIVATE -fsanitize=fuzzer)
  target_link_options(fuzz-${NAME} PRIVATE -fsanitize=fuzzer)
  set_target_properties(fuzz-${NAME} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR})
  add_dependencies(fuzz fuzz-${NAME})
endforeach()
