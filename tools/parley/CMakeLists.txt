# Wire values as text and as JSON, also for parleyctl.
add_library(parley_render STATIC
  render.cpp render_contact.cpp render_conversation.cpp render_device.cpp render_message.cpp
  render_presence.cpp render_profile.cpp render_room.cpp render_safety.cpp)
target_link_libraries(parley_render PUBLIC parley_json parley_text)

# Everything but main is a library, so that tests can link it.
add_library(parley_chat STATIC
  ask_secret.cpp chat.cpp command.cpp commands.cpp completion.cpp contact_commands.cpp conversation_commands.cpp
  device_commands.cpp device_turn.cpp directory.cpp help_commands.cpp history_reader.cpp login.cpp
  message_commands.cpp options.cpp place_commands.cpp presence_commands.cpp profile_commands.cpp room_commands.cpp
  room_words.cpp safety_commands.cpp safety_words.cpp screen.cpp script.cpp script_account.cpp script_history.cpp script_messages.cpp
  script_people.cpp script_rooms.cpp script_safety.cpp secrets.cpp terminal.cpp time_text.cpp
  trouble.cpp wave.cpp)
target_link_libraries(parley_chat
  PUBLIC parley_client parley_render
  PRIVATE parley_cli PkgConfig::READLINE)

add_executable(parley main.cpp)
target_link_libraries(parley PRIVATE parley_chat)
