# Each test is a script, build/tests/NAME, which ctest runs, and a target, needs-NAME, which builds
# only what that test needs. The script passes its arguments on:
#
#   build/tests/rooms_test --list_content     shows what a test claims
#   build/tests/rooms_test -t '*/some_case'   runs one case
#
# The label says in which ring of tests it stands:
#
#   pure     no actors, no sockets, at most a temporary directory (default)
#   actors   deterministic actors, virtual time, fake network
#   process  real programs over sockets
#   lint     no test of the product, but a check of its sources

set(PYTHON ${PROJECT_SOURCE_DIR}/tools/python)

# Most tests wait more than they compute.
set(TEST_OPTIONS $<$<CONFIG:RelWithDebInfo>:-O0>)
set(LESS_OPTIMIZED $<$<CONFIG:RelWithDebInfo>:-O1>)

# ctest starts the longest tests first, and as many at a time as the cores have room for.
set(COSTS ${PROJECT_SOURCE_DIR}/tests/costs.txt)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${COSTS})
file(STRINGS ${COSTS} COST_LINES REGEX "^[a-z]")
foreach(LINE ${COST_LINES})
  string(REGEX MATCH "^([a-z0-9_]+) +([0-9]+) +([0-9]+)$" _ ${LINE})
  set(COST_OF_${CMAKE_MATCH_1} COST ${CMAKE_MATCH_2} PROCESSORS ${CMAKE_MATCH_3})
endforeach()

# parley_check(NAME COMMAND word... [FILES source...] [NEEDS target...] [LABEL ring]
#              [TIMEOUT seconds] [ENVIRONMENT name=value...])
#
# Registers a test. A change of one of its FILES selects it for `./check --changed`.
function(parley_check NAME)
  cmake_parse_arguments(PARSE_ARGV 1 T "" "LABEL;TIMEOUT" "COMMAND;FILES;NEEDS;ENVIRONMENT;AFTER")
  if(T_UNPARSED_ARGUMENTS)
    message(FATAL_ERROR "parley_check(${NAME}): unknown words ${T_UNPARSED_ARGUMENTS}")
  endif()
  if(NOT T_LABEL)
    set(T_LABEL pure)
  endif()
  if(NOT T_TIMEOUT)
    set(T_TIMEOUT 600) # Only ends a test that hangs: a slow or busy machine must pass.
  endif()
  if(T_LABEL STREQUAL process)
    list(APPEND T_NEEDS programs)
  endif()
  if(PARLEY_SANITIZE)
    math(EXPR T_TIMEOUT "${T_TIMEOUT} * 5")
    # Or bounds on a node's memory count what it has freed.
    set(ASAN quarantine_size_mb=4)
    if(T_LABEL STREQUAL actors) # CAF's network for tests never lets go of a broker.
      string(APPEND ASAN :detect_leaks=0)
    endif()
    list(APPEND T_ENVIRONMENT ASAN_OPTIONS=${ASAN})
  endif()

  set(SCRIPT "#!/bin/sh\n")
  foreach(SETTING PARLEY_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY} PARLEY_FATAL_ASSERTIONS=yes
      ${T_ENVIRONMENT})
    string(APPEND SCRIPT "export \"${SETTING}\"\n")
  endforeach()
  list(TRANSFORM T_COMMAND REPLACE ".+" "'\\0'")
  list(JOIN T_COMMAND " " COMMAND)
  list(JOIN T_AFTER " " AFTER)
  file(GENERATE OUTPUT ${CMAKE_BINARY_DIR}/tests/${NAME}
    CONTENT "${SCRIPT}exec ${COMMAND} \"$@\" ${AFTER}\n"
    FILE_PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE WORLD_READ
                     WORLD_EXECUTE)

  add_custom_target(needs-${NAME})
  if(T_NEEDS)
    add_dependencies(needs-${NAME} ${T_NEEDS})
  endif()
  add_test(NAME ${NAME}
    COMMAND ${PROJECT_SOURCE_DIR}/tools/checks/measured.sh ${CMAKE_BINARY_DIR}/tests/${NAME})
  set_tests_properties(${NAME} PROPERTIES LABELS ${T_LABEL} TIMEOUT ${T_TIMEOUT}
    REQUIRED_FILES "${T_FILES}" COST 60 PROCESSORS 3 ${COST_OF_${NAME}})
endfunction()

# parley_python_test(STEM [options of parley_check]) registers STEM.py.
function(parley_python_test STEM)
  cmake_path(GET STEM FILENAME NAME)
  set(FILE ${CMAKE_CURRENT_SOURCE_DIR}/${STEM}.py)
  set(HELPERS ${PROJECT_SOURCE_DIR}/tests/node)
  set(MODULES ${HELPERS}:${HELPERS}/apps:${HELPERS}/dev:${HELPERS}/operate:${HELPERS}/tenants)
  parley_check(${NAME} COMMAND ${PYTHON} ${FILE} FILES ${FILE} ENVIRONMENT PYTHONPATH=${MODULES}
    ${ARGN})
endfunction()

# parley_test_program(PROGRAM LIBS target... [DEFINES name=value...] [HOT | SANITIZED])
#
# Makes a Boost.Test program, which the following parley_test() fill. Many tests share one, because
# they use the same templates and libraries. HOT ones compute for long, and are optimised.
function(parley_test_program PROGRAM)
  cmake_parse_arguments(PARSE_ARGV 1 T "HOT;SANITIZED" "" "LIBS;DEFINES")
  add_executable(${PROGRAM})
  if(T_HOT)
    target_compile_options(${PROGRAM} PRIVATE ${LESS_OPTIMIZED})
    if(PARLEY_QUICK_BUILD)
      target_precompile_headers(${PROGRAM} REUSE_FROM parley_cold_headers)
    endif()
  elseif(NOT T_SANITIZED)
    target_compile_options(${PROGRAM} PRIVATE ${TEST_OPTIONS})
    if(NOT CMAKE_DISABLE_PRECOMPILE_HEADERS) # CMake would warn for each program.
      target_precompile_headers(${PROGRAM} REUSE_FROM parley_test_main)
    endif()
  endif()
  target_compile_definitions(${PROGRAM} PRIVATE ${T_DEFINES})
  target_link_libraries(${PROGRAM} PRIVATE ${T_LIBS} parley_test_main)
  set_target_properties(${PROGRAM} PROPERTIES
    RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests/programs)
  set(TEST_PROGRAM ${PROGRAM} PARENT_SCOPE)
endfunction()

# parley_test(NAME pattern... [EXCEPT regex] [UNIT name] [options of parley_check])
#
# Adds sources to the last program, and registers their cases as a test. The sources of one UNIT
# are compiled together, so each keeps its helpers inside its suite.
function(parley_test NAME)
  cmake_parse_arguments(PARSE_ARGV 1 T "" "EXCEPT;UNIT;LABEL;TIMEOUT" "NEEDS;ENVIRONMENT;OPTIONS")
  if(NOT T_UNIT)
    set(T_UNIT all)
  endif()
  parley_unit(${TEST_PROGRAM} ${T_UNIT} ${T_UNPARSED_ARGUMENTS} EXCEPT ${T_EXCEPT})
  set(PATHS)
  foreach(FILE ${UNIT_FILES})
    file(RELATIVE_PATH FILE ${PROJECT_SOURCE_DIR} ${FILE})
    list(APPEND PATHS ${FILE})
  endforeach()
  parley_check(${NAME} COMMAND $<TARGET_FILE:${TEST_PROGRAM}> --color_output=no ${T_OPTIONS}
    AFTER -- ${PATHS} FILES ${UNIT_FILES} NEEDS ${TEST_PROGRAM} ${T_NEEDS} LABEL ${T_LABEL}
    TIMEOUT ${T_TIMEOUT} ENVIRONMENT ${T_ENVIRONMENT})
endfunction()
