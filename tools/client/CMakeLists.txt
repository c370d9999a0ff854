# The client library: schema, actors/core/net, standalone Asio.

find_path(ASIO_INCLUDE_DIR asio.hpp REQUIRED)

add_subdirectory(sealed)

parley_library(parley_client *.cpp)
# Without the last, whether Asio allocates with aligned_alloc or operator new
# depends on what a file includes before it, and one may free the other's.
target_compile_definitions(parley_client PUBLIC
  ASIO_STANDALONE ASIO_NO_DEPRECATED ASIO_DISABLE_STD_ALIGNED_ALLOC)
target_include_directories(parley_client SYSTEM PUBLIC ${ASIO_INCLUDE_DIR})
target_link_libraries(parley_client PUBLIC parley_schema parley_tls parley_websocket Threads::Threads
  PRIVATE parley_framing parley_json parley_keyring parley_words)
target_compile_features(parley_client PUBLIC cxx_std_23)
add_library(Parley::client ALIAS parley_client)

# All of it in one archive, to be installed.
add_library(parley-client STATIC)
foreach(PART capnp client framing json keyring mls schema sealing tls websocket words)
  target_sources(parley-client PRIVATE $<TARGET_OBJECTS:parley_${PART}>)
  add_dependencies(parley-client parley_${PART})
endforeach()
set_target_properties(parley-client PROPERTIES LINKER_LANGUAGE CXX)
