# The composition root: one node, and the program that runs it.
add_library(parley_node STATIC
  audit_log.cpp
  client_io.cpp
  cluster.cpp
  figures.cpp
  first_start.cpp
  http_endpoint.cpp
  listening_socket.cpp
  log.cpp
  log_file.cpp
  log_queue.cpp
  machine.cpp
  node.cpp
  node_certificate.cpp
  node_network.cpp
  node_operators.cpp
  node_store.cpp
  operator_calls.cpp
  operator_routes.cpp
  options.cpp
  options_environment.cpp
  options_file.cpp
  options_manual.cpp options_safety.cpp
  runtime.cpp
  service_manager.cpp
  webhook_routes.cpp
  readiness.cpp
  http_server.cpp)
target_link_libraries(parley_node
  PUBLIC parley_actors prometheus-cpp::core
  PRIVATE parley_pages parley_persistence parley_cli)

# Rows and frames are made by one thread and freed by another: an allocator that
# is made for that. Sanitizers bring their own.
add_library(parley_allocator INTERFACE)
if(NOT PARLEY_SANITIZE)
  target_sources(parley_allocator INTERFACE ${CMAKE_CURRENT_SOURCE_DIR}/allocator.cpp)
  target_link_libraries(parley_allocator INTERFACE PkgConfig::JEMALLOC)
endif()

# tls_errors.cpp stands in front of a function of OpenSSL; an archive might leave it out.
add_executable(parleyd main.cpp tls_errors.cpp)
target_link_libraries(parleyd PRIVATE parley_node parley_allocator OpenSSL::SSL ${CMAKE_DL_LIBS})
