# Wire values as lines for people, for parley and parleyctl.
parley_library(parley_render *.cpp)
target_link_libraries(parley_render PUBLIC parley_json parley_text PRIVATE parley_sealing)
