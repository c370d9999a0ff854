# A part of parley_ctl. It is compiled apart, because the macros of curses break Asio's headers.
add_library(parley_transfer OBJECT
  blocking_link.cpp conversation_import.cpp conversation_reader.cpp export_accounts.cpp
  export_conversation.cpp export_job.cpp export_member.cpp export_messages.cpp import_job.cpp
  import_plan.cpp json_line.cpp line_kinds.cpp line_reader.cpp local_file.cpp loose_time.cpp
  message_ids.cpp node_access.cpp node_check.cpp node_session.cpp profile_lookup.cpp
  scope_check.cpp scratch_file.cpp session_pool.cpp transfer_commands.cpp wrong_lines.cpp)
target_link_libraries(parley_transfer
  PRIVATE parley_client parley_json parley_text nlohmann_json::nlohmann_json CLI11::CLI11)
