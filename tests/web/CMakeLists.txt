# The tests of the JavaScript library, the web chat and the examples lie beside their sources:
# web/chat/test/list.test.ts is web_chat_list_test.

set(WEB ${CMAKE_SOURCE_DIR}/web)

# FILE is relative to web/.
function(web_test NAME FILE)
  cmake_path(ABSOLUTE_PATH FILE BASE_DIRECTORY ${WEB} NORMALIZE OUTPUT_VARIABLE WHOLE)
  parley_check(${NAME} COMMAND ${WEB}/test/run.sh ${FILE} FILES ${WHOLE} LABEL process ${ARGN})
endfunction()

file(GLOB FILES RELATIVE ${WEB} CONFIGURE_DEPENDS ${WEB}/*/test/*.test.ts ${WEB}/examples/*.test.ts
  ${WEB}/examples/*/test/*.test.ts)
foreach(FILE ${FILES})
  string(REGEX REPLACE "^examples/|test/|\\.ts$" "" NAME ${FILE})
  string(MAKE_C_IDENTIFIER web_${NAME} NAME)
  web_test(${NAME} ${FILE})
endforeach()

foreach(NAME conversations rich sealed)
  web_test(web_client_${NAME}_tcp_test client/test/${NAME}.test.ts ENVIRONMENT PARLEY_TRANSPORT=tcp)
endforeach()
web_test(push_stand_ins_test test/push/stand_ins.test.ts LABEL pure)

web_test(access_matrix_test ../tests/node/access/access_matrix.test.ts)
web_test(content_matrix_test ../tests/node/access/content_matrix.test.ts)
web_test(operator_matrix_test ../tests/node/access/operator_matrix.test.ts)
web_test(revocation_test ../tests/node/access/revocation.test.ts)

# The conformance suite: tests/clients/test/cpp.test.ts is conformance_cpp_test.
set(CLIENTS ${CMAKE_SOURCE_DIR}/tests/clients)
add_executable(client-adapter ${CLIENTS}/adapters/cpp/adapter.cpp)
target_compile_options(client-adapter PRIVATE ${TEST_OPTIONS})
target_link_libraries(client-adapter PRIVATE parley_client nlohmann_json::nlohmann_json)
add_dependencies(programs client-adapter)
file(GLOB FILES RELATIVE ${WEB} CONFIGURE_DEPENDS ${CLIENTS}/test/*.test.ts)
foreach(FILE ${FILES})
  cmake_path(GET FILE STEM NAME)
  web_test(conformance_${NAME}_test ${FILE})
endforeach()

file(GLOB FILES ${CMAKE_SOURCE_DIR}/tools/sdk/python/tests/test_*.py)
parley_check(sdk_python_test COMMAND ${CMAKE_SOURCE_DIR}/tools/sdk/python/test.sh FILES ${FILES}
  LABEL process)
