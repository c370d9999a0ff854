# Everything but main is a library, so that tests can link it.
parley_library(parley_chat *.cpp console/*.cpp script/*.cpp EXCEPT "/main\\.cpp")
target_link_libraries(parley_chat
  PUBLIC parley_client parley_render
  PRIVATE parley_cli PkgConfig::READLINE)

add_executable(parley main.cpp)
target_link_libraries(parley PRIVATE parley_chat)
