# parleyctl import and export, with real nodes. The Python modules are Debian's.
foreach(NAME import_test import_cluster_test slack_test webhook_options_test)
  add_test(NAME ${NAME} COMMAND /usr/bin/python3 ${CMAKE_CURRENT_LIST_DIR}/${NAME}.py)
  set_tests_properties(${NAME} PROPERTIES LABELS process TIMEOUT 240 RESOURCE_LOCK pages COST 90
    ENVIRONMENT
    "PARLEY_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY};PYTHONPATH=${CMAKE_CURRENT_LIST_DIR}/..")
endforeach()
