# The linters run beside the tests. tools/checks/changes.toml says which files each one reads.

set(CHECKS ${PROJECT_SOURCE_DIR}/tools/checks)
parley_check(lint_includes LABEL lint COMMAND ${CHECKS}/includes.py)
parley_check(lint_includes_self LABEL lint COMMAND ${CHECKS}/includes.py --self-test)
parley_check(lint_format LABEL lint COMMAND ${CHECKS}/format.sh)
parley_check(lint_cpp LABEL lint COMMAND ${CHECKS}/clang_tidy.py NEEDS parley_generated TIMEOUT 3600)
foreach(KIND python shell openapi typescript python_sdk kotlin workflows)
  parley_check(lint_${KIND} LABEL lint COMMAND ${CHECKS}/scripts.sh ${KIND} TIMEOUT 1200)
endforeach()
parley_check(lint_registries LABEL lint COMMAND ${PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/registries.py)
