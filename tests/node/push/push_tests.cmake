# Push notifications, with real nodes and doubles of the providers. install.sh fetches what those need.
foreach(NAME push_providers_test push_rules_test push_operators_test push_faults_test
    push_cluster_test)
  add_test(NAME ${NAME} COMMAND /usr/bin/python3 ${CMAKE_CURRENT_LIST_DIR}/${NAME}.py)
  set_tests_properties(${NAME} PROPERTIES LABELS process TIMEOUT 600 ${BESIDE} ENVIRONMENT
    "PARLEY_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY};PYTHONPATH=${CMAKE_CURRENT_SOURCE_DIR}:${CMAKE_CURRENT_SOURCE_DIR}/apps")
endforeach()

add_test(NAME push_stand_ins_test
  COMMAND ${CMAKE_SOURCE_DIR}/web/test/run.sh test/push/stand_ins.test.ts)
set_tests_properties(push_stand_ins_test PROPERTIES LABELS pure TIMEOUT 60)
