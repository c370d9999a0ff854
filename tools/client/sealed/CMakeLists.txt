add_subdirectory(mls)

# The rules of a device for sealed conversations, without sockets.
add_library(parley_keyring STATIC
  content.cpp device_state.cpp key_file.cpp keyring.cpp keyring_follow.cpp keyring_read.cpp
  keyring_report.cpp keyring_setup.cpp keyring_trust.cpp keyring_write.cpp roster.cpp)
target_link_libraries(parley_keyring PUBLIC parley_mls parley_schema PRIVATE parley_json)
