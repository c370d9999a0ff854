# A cluster that is operated as one thing. tools/checks/operating.sh runs the last two against
# SeaweedFS.
foreach(NAME any_node_test operator_ports_test whole_backup_test bucket_files_test)
  add_test(NAME ${NAME} COMMAND /usr/bin/python3 ${CMAKE_CURRENT_LIST_DIR}/${NAME}.py)
  set_tests_properties(${NAME} PROPERTIES LABELS process TIMEOUT 600 COST 80 ENVIRONMENT
    "PARLEY_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY};PYTHONPATH=${CMAKE_CURRENT_SOURCE_DIR}:${CMAKE_CURRENT_SOURCE_DIR}/apps")
endforeach()
