# What the command lines of all programs share.
set(VERSION_SOURCE ${CMAKE_CURRENT_BINARY_DIR}/version.cpp)
add_custom_target(parley_version BYPRODUCTS ${VERSION_SOURCE}
  COMMAND ${CMAKE_COMMAND} -DNUMBER=${PROJECT_VERSION} -DSOURCE=${PROJECT_SOURCE_DIR}
          -DOUT=${VERSION_SOURCE} -P ${CMAKE_CURRENT_SOURCE_DIR}/version.cmake
  COMMENT "Looking up the commit" VERBATIM)
set_source_files_properties(${VERSION_SOURCE} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

add_library(parley_cli STATIC completion.cpp environment.cpp generate.cpp manual.cpp numbers.cpp
  ${VERSION_SOURCE})
target_include_directories(parley_cli PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(parley_cli PUBLIC CLI11::CLI11)
