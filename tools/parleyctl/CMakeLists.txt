# Everything but main is a library, so that tests can link it.
parley_library(parley_ctl)
parley_unit(parley_ctl commands *.cpp commands/*.cpp render/*.cpp transfer/transfer_commands.cpp
  rescue/rescue_command.cpp EXCEPT "/main\\.cpp")
parley_unit(parley_ctl transfer transfer/*.cpp transfer/*/*.cpp EXCEPT transfer_commands)
parley_unit(parley_ctl rescue rescue/*.cpp EXCEPT rescue_command)
parley_unit(parley_ctl setup setup/*.cpp)
parley_unit(parley_ctl top top/*.cpp) # The macros of curses break Asio's headers.
target_link_libraries(parley_ctl
  PUBLIC parley_client parley_json nlohmann_json::nlohmann_json CLI11::CLI11
  PRIVATE parley_cli parley_objects parley_render parley_sealing parley_signature parley_text
    parley_push parley_session parley_settings # `apply` checks a file as the node would.
    parley_room # `rescue` shows contacts as their chat would.
    PkgConfig::CURSES CURL::libcurl)

add_executable(parleyctl main.cpp)
target_link_libraries(parleyctl PRIVATE parley_ctl)
