# One file for each fuzzer, what it has learned in corpus/NAME.pack, and inputs that once found
# a fault in findings/NAME. A program with sanitizers gives it these again:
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

set(FUZZERS client frame_decoder record peer message_row jwt web log_record sealed page_head)

# The sources of the product that they run, besides the schema and MLS, with sanitizers.
set(CORE ${CMAKE_SOURCE_DIR}/actors/core)
set(PERSISTENCE ${CMAKE_SOURCE_DIR}/persistence)
set(SEALED ${CMAKE_SOURCE_DIR}/tools/client/sealed)
parley_library(parley_fuzzed)
parley_unit(parley_fuzzed json ${CMAKE_SOURCE_DIR}/schema/json/*.cpp)
parley_unit(parley_fuzzed web ${CORE}/web/*.cpp ${CORE}/web/api/*.cpp
  ${CORE}/webhooks/question_text.cpp ${CORE}/session/jwt*.cpp)
parley_unit(parley_fuzzed checks ${CORE}/session/app_fields.cpp ${CORE}/session/*_check.cpp
  ${CORE}/session/request_route.cpp ${CORE}/session/reserved_names.cpp ${CORE}/mail/mail*.cpp
  ${CORE}/timeline/wide_cursor.cpp ${CORE}/access/*.cpp)
parley_unit(parley_fuzzed words ${CORE}/policy/word_filter.cpp
  ${CORE}/policy/word_list_check.cpp ${CORE}/policy/folded_letters.cpp)
parley_unit(parley_fuzzed pages ${CORE}/previews/page_*.cpp ${CORE}/previews/link_answer.cpp)
parley_unit(parley_fuzzed bytes ${CORE}/net/frame_decoder.cpp ${CORE}/net/websocket.cpp
  ${PERSISTENCE}/log/log_record.cpp ${PERSISTENCE}/disk_cipher.cpp
  ${PERSISTENCE}/rocks/rocks_checksum.cpp ${SEALED}/content.cpp ${SEALED}/roster.cpp)
target_include_directories(parley_fuzzed PUBLIC ${CMAKE_BINARY_DIR})
target_compile_definitions(parley_fuzzed PRIVATE ROCKSDB_CRC32C="nothing") # RocksDB is not linked.
target_link_libraries(parley_fuzzed
  PUBLIC parley_schema_sanitized parley_mls_sanitized CapnProto::capnp nlohmann_json::nlohmann_json
         OpenSSL::Crypto PkgConfig::SODIUM
  PRIVATE parley_api_schemas wslay Boost::headers PkgConfig::ICU PkgConfig::ISAL simdjson::simdjson
          ZLIB::ZLIB)

add_library(parley_take_all OBJECT take_all.cpp)
target_link_libraries(parley_take_all PRIVATE parley_fuzzed)

foreach(NAME ${FUZZERS})
  add_executable(corpus-${NAME} ${NAME}_fuzz.cpp)
  target_link_libraries(corpus-${NAME} PRIVATE parley_take_all parley_fuzzed)
  set_target_properties(corpus-${NAME} PROPERTIES
    RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
  set(PACK ${CMAKE_CURRENT_SOURCE_DIR}/corpus/${NAME}.pack)
  file(GLOB FINDINGS ${CMAKE_CURRENT_SOURCE_DIR}/findings/${NAME})
  parley_check(corpus_${NAME} COMMAND $<TARGET_FILE:corpus-${NAME}> ${PACK} ${FINDINGS}
    FILES ${PACK} ${CMAKE_CURRENT_SOURCE_DIR}/${NAME}_fuzz.cpp NEEDS corpus-${NAME})
endforeach()

if(NOT PARLEY_FUZZ)
  return()
endif()

# The product's code must be instrumented, or the fuzzer is blind.
foreach(PART fuzzed mls_sanitized schema_sanitized sealing_sanitized)
  target_compile_options(parley_${PART} PRIVATE -fsanitize=fuzzer-no-link)
endforeach()

add_custom_target(fuzz)
foreach(NAME ${FUZZERS})
  add_executable(fuzz-${NAME} ${NAME}_fuzz.cpp)
  target_link_libraries(fuzz-${NAME} PRIVATE parley_fuzzed)
  target_compile_options(fuzz-${NAME} PRIVATE -fsanitize=fuzzer)
  target_link_options(fuzz-${NAME} PRIVATE -fsanitize=fuzzer)
  set_target_properties(fuzz-${NAME} PROPERTIES
    RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests/fuzz)
  add_dependencies(fuzz fuzz-${NAME})
endforeach()
