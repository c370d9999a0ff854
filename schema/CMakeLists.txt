# Frames, records, keys, effects, ids, limits, errors: std only, but for the
# codecs (Cap'n Proto, LZ4) and identity.cpp (libsodium).

set(GENERATED ${PROJECT_BINARY_DIR}/schema)
set(SCHEMAS admin.capnp backup.capnp client.capnp cluster.capnp mail.capnp peer.capnp record.capnp webhook.capnp)
file(MAKE_DIRECTORY ${GENERATED})

set(CAPNPC_OUTPUT_DIR ${GENERATED})
set(CAPNPC_SRC_PREFIX ${CMAKE_CURRENT_SOURCE_DIR})
capnp_generate_cpp(SCHEMA_SOURCES SCHEMA_HEADERS ${SCHEMAS})
add_library(parley_capnp OBJECT ${SCHEMA_SOURCES})
target_compile_options(parley_capnp PRIVATE -w)
target_link_libraries(parley_capnp PRIVATE CapnProto::capnp)

# The code that copies fields. Everything else waits for its generator, which runs for a moment.
add_executable(parley_generator
  generator/json_code.cpp generator/json_schemas.cpp generator/main.cpp generator/mapping_code.cpp
  generator/model.cpp)
target_include_directories(parley_generator PRIVATE ${PROJECT_SOURCE_DIR})
target_compile_options(parley_generator PRIVATE -O0 -g0)
target_link_libraries(parley_generator PRIVATE CapnProto::capnp nlohmann_json::nlohmann_json)
set_target_properties(parley_generator PROPERTIES
  UNITY_BUILD_BATCH_SIZE 3 RUNTIME_OUTPUT_DIRECTORY ${GENERATED})
list(TRANSFORM SCHEMAS REPLACE "(.*)capnp" "${GENERATED}/\\1mapping.hpp" OUTPUT_VARIABLE MAPPINGS)
add_custom_command(OUTPUT ${MAPPINGS} ${GENERATED}/client.json.hpp ${GENERATED}/api_schemas.cpp
  COMMAND ${CAPNP_EXECUTABLE} compile -I ${CAPNP_INCLUDE_DIRECTORY} -o- ${SCHEMAS} json.capnp
        | ${CMAKE_COMMAND} -E chdir ${GENERATED} $<TARGET_FILE:parley_generator>
  DEPENDS parley_generator ${SCHEMAS} json.capnp
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR} COMMENT "Generating the mappings of fields" VERBATIM)
add_custom_target(parley_generated DEPENDS ${MAPPINGS} ${SCHEMA_SOURCES})
add_dependencies(parley_capnp parley_generated)

# It takes apart what strangers say, so its tests also run under sanitizers.
foreach(NAME parley_schema parley_schema_sanitized)
  parley_library(${NAME})
  parley_unit(${NAME} values *.cpp admin/*.cpp text/*.cpp EXCEPT "codec|signature")
  parley_unit(${NAME} codecs admin/codec.cpp client/*.cpp peer/*.cpp rows/*.cpp)
  add_dependencies(${NAME} parley_generated)
  target_include_directories(${NAME} PUBLIC ${PROJECT_SOURCE_DIR})
  target_include_directories(${NAME} PRIVATE ${PROJECT_BINARY_DIR})
  target_link_libraries(${NAME} PRIVATE parley_capnp CapnProto::capnp PkgConfig::SODIUM PkgConfig::LZ4)
endforeach()
# With the checks of alignment and pointer overflow, GCC 16 needs over half an hour for the codecs.
if(PARLEY_SANITIZE)
  target_compile_options(parley_schema PRIVATE -fno-sanitize=alignment,pointer-overflow -g0)
endif()
set_target_properties(parley_schema_sanitized PROPERTIES EXCLUDE_FROM_ALL ON)
target_compile_options(parley_schema_sanitized PUBLIC ${SANITIZERS} -g0 PRIVATE -O1
  INTERFACE $<$<NOT:$<BOOL:${PARLEY_FUZZ}>>:-O0>)
target_link_options(parley_schema_sanitized PUBLIC ${SANITIZERS})

# For people's programs, over HTTP and from the command line.
parley_library(parley_json json/*.cpp)
target_include_directories(parley_json PRIVATE ${PROJECT_BINARY_DIR})
target_link_libraries(parley_json PUBLIC parley_schema nlohmann_json::nlohmann_json)

# What a word is, for the search of nodes and for that of devices in sealed conversations.
parley_library(parley_words words/*.cpp)
target_link_libraries(parley_words PRIVATE parley_schema PkgConfig::ICU_COMMON)

# For the OpenAPI document.
add_library(parley_api_schemas STATIC EXCLUDE_FROM_ALL ${GENERATED}/api_schemas.cpp)
target_include_directories(parley_api_schemas PUBLIC ${PROJECT_SOURCE_DIR})
add_dependencies(parley_api_schemas parley_generated)

# For nodes, and for who listens to them.
add_library(parley_signature STATIC webhook_signature.cpp)
target_link_libraries(parley_signature PUBLIC parley_schema PRIVATE OpenSSL::Crypto)

add_subdirectory(sealed)
