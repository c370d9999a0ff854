# Three rings: pure, actors, process; see tools/cmake/ParleyTest.cmake. The folders
# mirror the tree, so that x/y.cpp is tested by tests/x/y_test.cpp.

include(ParleyTest)

find_package(Boost CONFIG REQUIRED COMPONENTS unit_test_framework)
pkg_check_modules(JWT REQUIRED IMPORTED_TARGET libjwt) # Signs tokens, as a stranger to our code.

# Tests name their lines themselves.
add_compile_options($<$<CONFIG:RelWithDebInfo>:-g0>)
add_link_options($<$<CONFIG:RelWithDebInfo>:LINKER:--strip-debug>)

# What every test program begins with, and most of them include.
add_library(parley_test_main STATIC main.cpp)
target_include_directories(parley_test_main PUBLIC ${CMAKE_SOURCE_DIR})
target_compile_definitions(parley_test_main PUBLIC BOOST_TEST_DYN_LINK)
target_compile_options(parley_test_main PRIVATE ${TEST_OPTIONS})
target_link_libraries(parley_test_main PUBLIC Boost::unit_test_framework)
target_precompile_headers(parley_test_main PRIVATE <boost/test/unit_test.hpp> ${COMMON_HEADERS})

# The programs that tests of the ring `process` start.
add_custom_target(programs)
add_dependencies(programs parleyd parley parleyctl parley-swarm judge sealed-device bad_disk dies_at
  broken_link forgetful_disk mls-partner)

foreach(FOLDER support schema persistence actors tools node packaging web simulation instructions fuzz
    lint released)
  add_subdirectory(${FOLDER} folders/${FOLDER}) # Beside the scripts, a name may be taken.
endforeach()
