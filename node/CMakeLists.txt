# The composition root: one node, and the program that runs it.
parley_library(parley_node)
parley_unit(parley_node node *.cpp backup/*.cpp dev/*.cpp http/*.cpp log/*.cpp EXCEPT "/(allocator|main|tls_errors)\\.cpp")
parley_unit(parley_node options options/*.cpp)
parley_unit(parley_node secrets secrets/*.cpp)
target_link_libraries(parley_node
  PUBLIC parley_actors prometheus-cpp::core
  PRIVATE parley_jwt parley_pages parley_persistence parley_cli CURL::libcurl)

# Rows and frames are made by one thread and freed by another: an allocator that
# is made for that. Sanitizers bring their own.
add_library(parley_allocator INTERFACE)
if(NOT PARLEY_SANITIZE AND NOT PARLEY_SANITIZE_THREADS)
  target_sources(parley_allocator INTERFACE ${CMAKE_CURRENT_SOURCE_DIR}/allocator.cpp)
  target_link_libraries(parley_allocator INTERFACE PkgConfig::JEMALLOC)
endif()

# tls_errors.cpp stands in front of a function of OpenSSL; an archive might leave it out.
add_executable(parleyd main.cpp tls_errors.cpp)
target_link_libraries(parleyd PRIVATE parley_node parley_allocator OpenSSL::SSL ${CMAKE_DL_LIBS})
