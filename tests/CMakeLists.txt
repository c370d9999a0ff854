# Three rings: pure, actors, process; see tools/cmake/ParleyTest.cmake. The folders
# mirror the tree, so that x/y.cpp is tested by tests/x/y_test.cpp.

find_package(Boost CONFIG REQUIRED COMPONENTS unit_test_framework)
pkg_check_modules(JWT REQUIRED IMPORTED_TARGET libjwt) # Signs tokens, as a stranger to our code.

# Tests name their lines themselves.
add_compile_options($<$<CONFIG:RelWithDebInfo>:-g0>)

# What every test program begins with, and most of them include.
add_library(parley_test_main STATIC main.cpp)
target_include_directories(parley_test_main PUBLIC ${CMAKE_SOURCE_DIR})
target_compile_definitions(parley_test_main PUBLIC BOOST_TEST_DYN_LINK)
target_compile_options(parley_test_main PRIVATE ${TEST_OPTIONS})
target_link_libraries(parley_test_main PUBLIC Boost::unit_test_framework)
target_precompile_headers(parley_test_main
  PRIVATE <boost/test/unit_test.hpp> ../schema/wire.hpp)

foreach(FOLDER support schema persistence actors tools node packaging web simulation instructions fuzz)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${FOLDER}/CMakeLists.txt)
    add_subdirectory(${FOLDER})
  endif()
endforeach()
