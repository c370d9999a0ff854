parley_test(NAME schema_test
  SOURCES samples.cpp address_test.cpp admin_test.cpp client/body_digest_test.cpp peer/cluster_map_test.cpp codec_test.cpp rows/effect_codec_test.cpp error_test.cpp
          peer/file_message_test.cpp
          app_ids_test.cpp frame_test.cpp hostile_test.cpp identity_test.cpp keys_test.cpp text/logfmt_test.cpp peer/peer_frame_test.cpp peer/raft_message_test.cpp
          record_test.cpp admin/several_nodes_test.cpp
          rows/safety_record_test.cpp text/text_file_test.cpp webhook_test.cpp
  LIBS parley_schema_sanitized)

set_target_properties(schema_test PROPERTIES DISABLE_PRECOMPILE_HEADERS ON) # Which are not.

parley_test(NAME json_test SOURCES json_test.cpp json_request_test.cpp samples.cpp LIBS parley_json)

parley_test(NAME recorded_test SOURCES recorded_test.cpp LIBS parley_core parley_json CapnProto::capnp)
target_compile_definitions(recorded_test PRIVATE RECORDED="${CMAKE_CURRENT_SOURCE_DIR}/recorded")

parley_test(NAME sealing_test
  SOURCES sealed/body_test.cpp sealed/file_cipher_test.cpp LIBS parley_sealing_sanitized)
