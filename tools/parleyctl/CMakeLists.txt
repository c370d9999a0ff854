add_subdirectory(transfer)

# Everything but main is a library, so that tests can link it.
add_library(parley_ctl STATIC
  arguments.cpp ask.cpp backup_commands.cpp check_web.cpp commands.cpp console.cpp erase_commands.cpp
  health.cpp options.cpp patient_connection.cpp push_commands.cpp push_key_files.cpp render.cpp
  render_erasure.cpp render_facts.cpp report_commands.cpp store_commands.cpp top.cpp
  top_screen.cpp webhook_commands.cpp webhook_listener.cpp
  cluster_backup_commands.cpp operator_commands.cpp show_answer.cpp)
target_link_libraries(parley_ctl
  PUBLIC parley_client parley_json nlohmann_json::nlohmann_json CLI11::CLI11
  PRIVATE parley_cli parley_objects parley_render parley_sealing parley_signature parley_text
    parley_transfer PkgConfig::CURSES PkgConfig::HTTPLIB)

add_executable(parleyctl main.cpp)
target_link_libraries(parleyctl PRIVATE parley_ctl)
