add_subdirectory(mls)

# The rules of a device for sealed conversations, without sockets.
parley_library(parley_keyring *.cpp)
target_link_libraries(parley_keyring PUBLIC parley_mls parley_schema PRIVATE parley_json)
