# parley_test(NAME name SOURCES file... LIBS target...
#             [LABELS pure|actors|process] [TIMEOUT seconds] [ARGS word...] [HOT])
#
# Makes a Boost.Test program in <build>/tests and registers it with ctest. The label
# says in which ring of tests it stands:
#
#   pure     no actors, no sockets, at most a temporary directory (default)
#   actors   deterministic actors, virtual time, fake network
#   process  real programs over sockets; ctest runs only a few at a time (tests/node)
#
# HOT ones compute for long, and are compiled like the product.
#
#   ctest --test-dir build -L pure        runs one ring
#   build/tests/<name> --list_content     shows what a program claims
#   build/tests/<name> -t '*/some_case'   runs one case

# Most tests wait more than they compute.
set(TEST_OPTIONS $<$<CONFIG:RelWithDebInfo>:-O0>)

function(parley_test)
  cmake_parse_arguments(PARSE_ARGV 0 T "HOT" "NAME;TIMEOUT" "SOURCES;LIBS;LABELS;ARGS")
  if(T_UNPARSED_ARGUMENTS)
    message(FATAL_ERROR "parley_test(${T_NAME}): unknown words ${T_UNPARSED_ARGUMENTS}")
  endif()
  if(NOT T_LABELS)
    set(T_LABELS pure)
  endif()
  if(NOT T_TIMEOUT)
    set(T_TIMEOUT 300) # Only ends a test that hangs: a slow or busy machine must pass.
  endif()
  add_executable(${T_NAME} ${T_SOURCES})
  if(NOT T_HOT)
    target_compile_options(${T_NAME} PRIVATE ${TEST_OPTIONS})
    target_precompile_headers(${T_NAME} REUSE_FROM parley_test_main)
  endif()
  target_link_libraries(${T_NAME} PRIVATE ${T_LIBS} parley_test_main)
  set_target_properties(${T_NAME} PROPERTIES
    RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
  add_test(NAME ${T_NAME} COMMAND ${T_NAME} --color_output=no ${T_ARGS})
  if(PARLEY_SANITIZE)
    math(EXPR T_TIMEOUT "${T_TIMEOUT} * 5")
    # Or bounds on a node's memory count what it has freed.
    set(ASAN quarantine_size_mb=4)
    if("actors" IN_LIST T_LABELS) # CAF's network for tests never lets go of a broker.
      string(APPEND ASAN :detect_leaks=0)
    endif()
    set_property(TEST ${T_NAME} APPEND PROPERTY ENVIRONMENT ASAN_OPTIONS=${ASAN})
  endif()
  set_tests_properties(${T_NAME} PROPERTIES LABELS "${T_LABELS}" TIMEOUT ${T_TIMEOUT})
endfunction()
