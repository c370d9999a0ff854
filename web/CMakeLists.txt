# Puts the files that build.sh makes into the program: the web chat, its element, the dashboard,
# the JavaScript library and the schema for clients.
find_program(ESBUILD esbuild REQUIRED)
file(GLOB_RECURSE SOURCES CONFIGURE_DEPENDS chat/src/* chat/worker/* chat/*.css chat/*.html
  chat/*.json chat/icon.png client/src/*.ts dashboard/src/* dashboard/*.css dashboard/*.html vendor/*.js)
set(TABLE ${CMAKE_CURRENT_BINARY_DIR}/pages.inc)
add_custom_command(OUTPUT ${TABLE}
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/build.sh ${ESBUILD} ${CMAKE_CURRENT_BINARY_DIR}
  DEPENDS build.sh ../schema/client.capnp ${SOURCES} VERBATIM)
add_library(parley_pages STATIC pages.cpp)
target_include_directories(parley_pages PUBLIC ${CMAKE_SOURCE_DIR})
target_compile_definitions(parley_pages PRIVATE PAGES_TABLE="${TABLE}"
  PAGES_FOLDER="${CMAKE_CURRENT_BINARY_DIR}/sites")
set_target_properties(parley_pages PROPERTIES UNITY_BUILD OFF) # Or it would not depend on the table.
set_source_files_properties(pages.cpp PROPERTIES OBJECT_DEPENDS ${TABLE})
