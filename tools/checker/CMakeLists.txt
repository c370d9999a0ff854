# Judges histories; knows ids, no sockets and no clients.
parley_library(parley_checker *.cpp)
target_link_libraries(parley_checker PUBLIC parley_schema)
