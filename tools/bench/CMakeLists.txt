# Measurements of single parts. `./check --all` builds them, so that they keep compiling.

add_executable(bench-apps app_clients/main.cpp)
target_link_libraries(bench-apps PRIVATE parley_client)

add_executable(bench-floor floor/floor_chat.cpp floor/main.cpp)
target_link_libraries(bench-floor PRIVATE parley_persistence parley_framing)

add_executable(bench-placement placement.cpp)
target_link_libraries(bench-placement PRIVATE parley_shard)

add_executable(bench-sealed sealed.cpp)
target_link_libraries(bench-sealed PRIVATE parley_keyring)

add_subdirectory(peers)
