# A part of parley_ctl. It is compiled apart, because the macros of curses break Asio's headers.
add_library(parley_transfer OBJECT
  blocking_link.cpp local_file.cpp node_access.cpp node_session.cpp scope_check.cpp scratch_file.cpp
  session_pool.cpp transfer_commands.cpp export/export_accounts.cpp export/export_conversation.cpp
  export/export_job.cpp export/export_member.cpp export/export_messages.cpp
  profile_lookup.cpp import/conversation_import.cpp import/conversation_reader.cpp
  import/import_job.cpp import/import_plan.cpp import/json_line.cpp import/line_kinds.cpp
  import/line_reader.cpp import/loose_time.cpp import/message_ids.cpp import/node_check.cpp
  import/wrong_lines.cpp)
target_link_libraries(parley_transfer
  PRIVATE parley_client parley_json parley_text nlohmann_json::nlohmann_json CLI11::CLI11)
