# Wire values as lines for people, for parley and parleyctl.
add_library(parley_render STATIC
  render.cpp render_contact.cpp render_conversation.cpp render_device.cpp render_message.cpp
  render_presence.cpp render_profile.cpp render_room.cpp render_safety.cpp)
target_link_libraries(parley_render PUBLIC parley_json parley_text PRIVATE parley_sealing)
