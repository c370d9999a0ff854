# Everything but main is a library, so that tests can link it.
parley_library(parley_swarm *.cpp EXCEPT "/main\\.cpp")
target_link_libraries(parley_swarm
  PUBLIC parley_checker parley_client nlohmann_json::nlohmann_json
  PRIVATE parley_text parley_cli)

add_executable(parley-swarm main.cpp)
target_link_libraries(parley-swarm PRIVATE parley_swarm)
