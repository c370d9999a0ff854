add_subdirectory(transfer)

# Everything but main is a library, so that tests can link it.
add_library(parley_ctl STATIC
  arguments.cpp ask.cpp commands/backup_commands.cpp commands/check_web.cpp commands/commands.cpp console.cpp commands/erase_commands.cpp
  commands/health.cpp options.cpp patient_connection.cpp commands/push_commands.cpp commands/push_key_files.cpp render/render.cpp
  render/render_erasure.cpp render/render_facts.cpp commands/report_commands.cpp commands/store_commands.cpp top/top.cpp
  top/top_screen.cpp commands/webhook_commands.cpp commands/webhook_listener.cpp
  commands/cluster_backup_commands.cpp commands/operator_commands.cpp render/show_answer.cpp)
target_link_libraries(parley_ctl
  PUBLIC parley_client parley_json nlohmann_json::nlohmann_json CLI11::CLI11
  PRIVATE parley_cli parley_objects parley_render parley_sealing parley_signature parley_text
    parley_transfer PkgConfig::CURSES PkgConfig::HTTPLIB)

add_executable(parleyctl main.cpp)
target_link_libraries(parleyctl PRIVATE parley_ctl)
