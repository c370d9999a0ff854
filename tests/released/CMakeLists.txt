# What releases stored, opened by today's programs. See README.md.

if(PARLEY_SANITIZE) # Sanitizers and libfaketime both need to be loaded first.
  return()
endif()

file(GLOB HELPERS *.py)
foreach(FORMAT RANGE 9 14)
  parley_check(released_format_${FORMAT}_test
    COMMAND ${PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/stores_test.py Format${FORMAT}
    FILES ${HELPERS} LABEL process ENVIRONMENT PYTHONPATH=${PROJECT_SOURCE_DIR}/tests/node)
endforeach()

parley_check(released_javascript_test
  COMMAND ${PROJECT_SOURCE_DIR}/web/test/run.sh ../tests/released/devices/javascript/stores.test.ts
  FILES ${CMAKE_CURRENT_SOURCE_DIR}/devices/javascript/stores.test.ts LABEL process)

# The other SDKs need their toolchains, so ./check --static runs this test for them.
set(SDKS ${PROJECT_SOURCE_DIR}/tools/sdk/released)
parley_check(released_python_test COMMAND ${SDKS}/run.sh python FILES ${SDKS}/stores.test.ts
  LABEL process)
