# What a message costs in instructions: a program for callgrind, and the test
# that holds it to the recorded budgets (tools/checks/instructions.py). Budgets
# are for what ./check builds: neither for sanitizers nor for a debugger.

add_library(virtual_wall OBJECT virtual_wall.cpp)
target_include_directories(virtual_wall PUBLIC ${CMAKE_SOURCE_DIR})
target_link_options(virtual_wall PUBLIC LINKER:--wrap=_ZNSt6chrono3_V212system_clock3nowEv)

add_executable(hot_path hot_path.cpp ${CMAKE_SOURCE_DIR}/tools/client/json_texts.cpp)
target_link_libraries(hot_path PRIVATE parley_actors parley_allocator virtual_wall)
set_target_properties(hot_path PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)

# The node of the growth test.
add_executable(scripted_node scripted_node.cpp)
target_link_libraries(scripted_node PRIVATE parley_actors parley_allocator virtual_wall)
set_target_properties(scripted_node PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)

if(CMAKE_BUILD_TYPE STREQUAL "RelWithDebInfo" AND NOT PARLEY_SANITIZE)
  parley_check(instructions LABEL instructions NEEDS hot_path TIMEOUT 1200
    COMMAND ${CMAKE_SOURCE_DIR}/tools/checks/instructions.py --program $<TARGET_FILE:hot_path>)
  parley_check(instructions_growth LABEL instructions NEEDS scripted_node TIMEOUT 1200
    COMMAND ${CMAKE_SOURCE_DIR}/tools/checks/instructions.py --growth sample
      --program $<TARGET_FILE:scripted_node>)
endif()

# For large_store.py and connections.py in tools/bench. It is built only on demand.
add_executable(bench-scale EXCLUDE_FROM_ALL scale/main.cpp)
target_include_directories(bench-scale PRIVATE ${CMAKE_SOURCE_DIR})
target_link_libraries(bench-scale PRIVATE parley_actors parley_allocator)
set_target_properties(bench-scale PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)
