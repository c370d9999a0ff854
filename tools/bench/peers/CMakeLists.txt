# The same load for Parley and its peers. Everything but main is a library, so
# that tests can link it.
parley_library(parley_peerload *.cpp EXCEPT "/main\\.cpp")
target_link_libraries(parley_peerload
  PUBLIC parley_swarm parley_tls nlohmann_json::nlohmann_json
  PRIVATE parley_framing CLI11::CLI11)

add_executable(peerload main.cpp)
target_link_libraries(peerload PRIVATE parley_peerload)
