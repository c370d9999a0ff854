# The web chat, the JavaScript library and its module for sealed conversations, each as one file in
# the program.
find_program(ESBUILD esbuild REQUIRED)
file(GLOB_RECURSE SOURCES CONFIGURE_DEPENDS
  chat/src/*.ts* chat/*.css chat/*.html chat/tsconfig.json client/src/*.ts vendor/*.js)
set(PAGE ${CMAKE_CURRENT_BINARY_DIR}/chat.html)
set(LIBRARY ${CMAKE_CURRENT_BINARY_DIR}/parley.js)
set(SEALED ${CMAKE_CURRENT_BINARY_DIR}/parley-sealed.js)
set(FILES ${PAGE} ${PAGE}.gz ${LIBRARY} ${LIBRARY}.gz ${SEALED} ${SEALED}.gz)
add_custom_command(OUTPUT ${FILES}
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/build.sh ${ESBUILD} ${PAGE} ${LIBRARY} ${SEALED}
  DEPENDS build.sh ${SOURCES} VERBATIM)
add_library(parley_pages STATIC pages.cpp)
target_include_directories(parley_pages PUBLIC ${CMAKE_SOURCE_DIR})
target_compile_definitions(parley_pages PRIVATE
  CHAT_PAGE="${PAGE}" LIBRARY="${LIBRARY}" SEALED_LIBRARY="${SEALED}")
set_target_properties(parley_pages PROPERTIES UNITY_BUILD OFF) # Or it would not depend on them.
set_source_files_properties(pages.cpp PROPERTIES OBJECT_DEPENDS "${FILES}")
