# The composition root: one node, and the program that runs it.
add_library(parley_node STATIC
  log/audit_log.cpp
  client_io.cpp
  cluster.cpp
  figures.cpp
  first_start.cpp
  http/http_endpoint.cpp
  issuer.cpp
  listening_socket.cpp
  log/log.cpp
  log/log_file.cpp
  log/log_queue.cpp
  machine.cpp
  node.cpp
  node_certificate.cpp
  node_network.cpp
  node_operators.cpp
  node_store.cpp
  http/operator_calls.cpp
  http/operator_routes.cpp
  options/options.cpp
  options/options_environment.cpp
  options/options_file.cpp
  options/options_issuer.cpp
  options/options_manual.cpp options/options_safety.cpp
  runtime.cpp
  service_manager.cpp
  http/webhook_routes.cpp
  readiness.cpp
  http/http_server.cpp
  backup/backup_rounds.cpp
  backup/backup_schedule.cpp
  backup/backup_share.cpp
  backup/cluster_backups.cpp
  http/cluster_routes.cpp
  http/people_routes.cpp
  node_objects.cpp
  options/options_objects.cpp)
target_link_libraries(parley_node
  PUBLIC parley_actors prometheus-cpp::core
  PRIVATE parley_jwt parley_pages parley_persistence parley_cli)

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
