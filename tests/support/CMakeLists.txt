# What the tests with real processes share: start a node, speak to it by hand,
# stand between it and its clients.

parley_library(parley_test_support *.cpp)
target_compile_options(parley_test_support PRIVATE ${LESS_OPTIMIZED})
target_include_directories(parley_test_support PUBLIC ${CMAKE_SOURCE_DIR})
target_link_libraries(parley_test_support PUBLIC parley_tls Threads::Threads
  nlohmann_json::nlohmann_json PRIVATE parley_framing)
target_compile_definitions(parley_test_support PUBLIC
  PARLEYD="$<TARGET_FILE:parleyd>"
  PARLEY="$<TARGET_FILE:parley>"
  PARLEYCTL="$<TARGET_FILE:parleyctl>"
  PARLEY_SWARM="$<TARGET_FILE:parley-swarm>"
  BAD_DISK="$<TARGET_FILE:bad_disk>"
  DIES_AT="$<TARGET_FILE:dies_at>"
  FORGETFUL_DISK="$<TARGET_FILE:forgetful_disk>")
