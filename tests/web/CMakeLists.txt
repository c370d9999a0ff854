# The tests of the JavaScript library, the web chat and the examples lie beside their sources:
# web/chat/test/list.test.ts is web_chat_list_test. They measure no time, so one of them runs
# beside one of tests/node.

set(WEB ${CMAKE_SOURCE_DIR}/web)
file(GLOB FILES RELATIVE ${WEB} CONFIGURE_DEPENDS ${WEB}/*/test/*.test.ts ${WEB}/examples/*.test.ts
  ${WEB}/examples/*/test/*.test.ts)
foreach(FILE ${FILES})
  string(REGEX REPLACE "^examples/|test/|\\.ts$" "" NAME ${FILE})
  string(MAKE_C_IDENTIFIER web_${NAME} NAME)
  add_test(NAME ${NAME} COMMAND ${WEB}/test/run.sh ${FILE})
  set_tests_properties(${NAME} PROPERTIES LABELS process TIMEOUT 400 RESOURCE_LOCK pages COST 90
    ENVIRONMENT PARLEY_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
endforeach()

foreach(NAME conversations rich sealed)
  add_test(NAME web_client_${NAME}_tcp_test COMMAND ${WEB}/test/run.sh client/test/${NAME}.test.ts)
  set_tests_properties(web_client_${NAME}_tcp_test PROPERTIES LABELS process TIMEOUT 400
    RESOURCE_LOCK pages
    ENVIRONMENT "PARLEY_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY};PARLEY_TRANSPORT=tcp")
endforeach()

# The conformance suite is among the tests above, for JavaScript and Python. These are Python's own.
add_test(NAME sdk_python_test COMMAND ${CMAKE_SOURCE_DIR}/tools/sdk/python/test.sh)
set_tests_properties(sdk_python_test PROPERTIES LABELS process TIMEOUT 400
  ENVIRONMENT PARLEY_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
