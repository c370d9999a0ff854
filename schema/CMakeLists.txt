# Frames, records, keys, effects, ids, limits, errors: std only, but for the
# codecs (Cap'n Proto, LZ4) and identity.cpp (libsodium).

set(CAPNPC_OUTPUT_DIR ${PROJECT_BINARY_DIR}/schema)
set(CAPNPC_SRC_PREFIX ${CMAKE_CURRENT_SOURCE_DIR})
file(MAKE_DIRECTORY ${CAPNPC_OUTPUT_DIR})
capnp_generate_cpp(SCHEMA_SOURCES SCHEMA_HEADERS
  admin.capnp client.capnp cluster.capnp mail.capnp peer.capnp record.capnp webhook.capnp)

set(SOURCES
  rows/account_record.cpp address.cpp admin/admin_reply.cpp admin/admin_request.cpp admin/admin_rights.cpp admin/admin_words.cpp text/base64.cpp client/body_digest.cpp peer/cluster_map.cpp client/client_codec.cpp client/client_encoding.cpp client/contact_codec.cpp client/conversation_codec.cpp client/device_codec.cpp rows/effect_codec.cpp error.cpp
  peer/file_message.cpp client/growing_codec.cpp identity.cpp keys.cpp text/logfmt.cpp
  client/message_codec.cpp rows/message_row.cpp rows/outbox_record.cpp peer/peer_frame.cpp client/presence_codec.cpp peer/raft_message.cpp rows/record.cpp client/request_name.cpp client/room_change_codec.cpp client/safety_codec.cpp rows/safety_record.cpp client/server_codec.cpp client/service_codec.cpp peer/shard_copy.cpp peer/shard_read.cpp text/text_file.cpp client/user_codec.cpp webhook.cpp admin/webhook_codec.cpp wire.cpp ${SCHEMA_SOURCES})
set_source_files_properties(${SCHEMA_SOURCES} PROPERTIES COMPILE_OPTIONS -w)

# It takes apart what strangers say, so its tests run under sanitizers in every build.
foreach(NAME parley_schema parley_schema_sanitized)
  add_library(${NAME} STATIC ${SOURCES})
  target_include_directories(${NAME} PUBLIC ${PROJECT_SOURCE_DIR})
  target_include_directories(${NAME} PRIVATE ${PROJECT_BINARY_DIR})
  target_link_libraries(${NAME} PRIVATE CapnProto::capnp PkgConfig::SODIUM PkgConfig::LZ4)
endforeach()
set_target_properties(parley_schema_sanitized PROPERTIES EXCLUDE_FROM_ALL ON)
target_compile_options(parley_schema_sanitized PUBLIC ${SANITIZERS} -g0 PRIVATE -O1 INTERFACE -O0)
target_link_options(parley_schema_sanitized PUBLIC ${SANITIZERS})

# For people's programs, over HTTP and from the command line.
add_library(parley_json STATIC
  json/answer.cpp json/client_answer.cpp json/client_request.cpp json/content.cpp json/facts.cpp json/fields.cpp json/growing.cpp json/message.cpp json/people.cpp json/request.cpp json/safety.cpp json/text.cpp json/words.cpp json/parse.cpp json/times.cpp)
target_link_libraries(parley_json PUBLIC parley_schema nlohmann_json::nlohmann_json)

# For nodes, and for who listens to them.
add_library(parley_signature STATIC webhook_signature.cpp)
target_link_libraries(parley_signature PUBLIC parley_schema PRIVATE OpenSSL::Crypto)
