# The web chat with its service worker, manifest and icon, the JavaScript library and its module for
# sealed conversations, each as one file in the program.
find_program(ESBUILD esbuild REQUIRED)
file(GLOB_RECURSE SOURCES CONFIGURE_DEPENDS chat/src/*.ts* chat/worker/* chat/*.css chat/*.html
  chat/tsconfig.json client/src/*.ts vendor/*.js)
set(FILES)
foreach(NAME chat.html parley-worker.js parley.webmanifest parley-icon.png parley.js parley-sealed.js)
  list(APPEND FILES ${CMAKE_CURRENT_BINARY_DIR}/${NAME} ${CMAKE_CURRENT_BINARY_DIR}/${NAME}.gz)
endforeach()
add_custom_command(OUTPUT ${FILES}
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/build.sh ${ESBUILD} ${CMAKE_CURRENT_BINARY_DIR}
  DEPENDS build.sh chat/manifest.json chat/icon.png ${SOURCES} VERBATIM)
add_library(parley_pages STATIC pages.cpp)
target_include_directories(parley_pages PUBLIC ${CMAKE_SOURCE_DIR})
target_compile_definitions(parley_pages PRIVATE PAGES_FOLDER="${CMAKE_CURRENT_BINARY_DIR}")
set_target_properties(parley_pages PROPERTIES UNITY_BUILD OFF) # Or it would not depend on them.
set_source_files_properties(pages.cpp PROPERTIES OBJECT_DEPENDS "${FILES}")
