set(GOLDEN GOLDEN_BYTES="${CMAKE_CURRENT_SOURCE_DIR}/recorded/sealed.json")
set(MLS ${PROJECT_SOURCE_DIR}/tests/tools/sealed)

function(schema_tests PREFIX)
  parley_test(${PREFIX}schema_test *.cpp admin/*.cpp client/*.cpp peer/*.cpp rows/*.cpp text/*.cpp
    EXCEPT "/(json[a-z_]*|recorded)_test")
  parley_test(${PREFIX}sealing_test sealed/*.cpp UNIT sealed)
  parley_test(${PREFIX}mls_test ${MLS}/golden_test.cpp ${MLS}/mls_test.cpp UNIT sealed)
endfunction()

parley_test_program(schema_tests LIBS parley_schema parley_mls nlohmann_json::nlohmann_json
  DEFINES ${GOLDEN})
schema_tests("")

# This code takes apart what strangers say, so its tests also run under sanitizers.
parley_test_program(sanitized_tests SANITIZED
  LIBS parley_schema_sanitized parley_mls_sanitized nlohmann_json::nlohmann_json DEFINES ${GOLDEN})
schema_tests(sanitized_)

parley_test_program(json_tests LIBS parley_mail parley_json CapnProto::capnp
  DEFINES RECORDED="${CMAKE_CURRENT_SOURCE_DIR}/recorded")
target_include_directories(json_tests PRIVATE ${CMAKE_BINARY_DIR})
parley_test(json_test json*_test.cpp samples.cpp)
parley_test(recorded_test recorded_test.cpp)
