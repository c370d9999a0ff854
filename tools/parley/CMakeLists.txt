# Everything but main is a library, so that tests can link it.
add_library(parley_chat STATIC
  ask_secret.cpp console/chat.cpp command.cpp console/commands.cpp console/completion.cpp console/contact_commands.cpp console/conversation_commands.cpp
  console/device_commands.cpp script/device_turn.cpp directory.cpp console/help_commands.cpp history_reader.cpp login.cpp
  console/message_commands.cpp options.cpp console/place_commands.cpp console/presence_commands.cpp console/profile_commands.cpp console/room_commands.cpp
  room_words.cpp console/safety_commands.cpp safety_words.cpp console/screen.cpp script/script.cpp script/script_account.cpp script/script_history.cpp script/script_messages.cpp
  script/script_people.cpp script/script_rooms.cpp script/script_safety.cpp
  script/script_sealed.cpp console/sealed_commands.cpp console/thread_commands.cpp sealed_words.cpp secrets.cpp console/terminal.cpp
  time_text.cpp trouble.cpp wave.cpp)
target_link_libraries(parley_chat
  PUBLIC parley_client parley_render
  PRIVATE parley_cli PkgConfig::READLINE)

add_executable(parley main.cpp)
target_link_libraries(parley PRIVATE parley_chat)
