# The client library: schema, a little of actors/core, standalone Asio.

find_path(ASIO_INCLUDE_DIR asio.hpp REQUIRED)

add_library(parley_client STATIC
  client.cpp connection.cpp engine.cpp engine_presence.cpp engine_receive.cpp engine_session.cpp
  engine_takeover.cpp engine_tokens.cpp
  json_texts.cpp receive_order.cpp secret_file.cpp send_queue.cpp token_store.cpp transfer.cpp)
# Without the last, whether Asio allocates with aligned_alloc or operator new
# depends on what a file includes before it, and one may free the other's.
target_compile_definitions(parley_client PUBLIC
  ASIO_STANDALONE ASIO_NO_DEPRECATED ASIO_DISABLE_STD_ALIGNED_ALLOC)
target_include_directories(parley_client SYSTEM PUBLIC ${ASIO_INCLUDE_DIR})
target_link_libraries(parley_client PUBLIC parley_schema parley_core parley_tls parley_websocket Threads::Threads
  PRIVATE parley_json)
