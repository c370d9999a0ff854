# Everything but main is a library, so that tests can link it.
add_library(parley_swarm STATIC
  bot.cpp course.cpp histogram.cpp markup.cpp mixed.cpp offline.cpp options.cpp pacer.cpp page.cpp
  pairs.cpp plot.cpp population.cpp progress.cpp report.cpp rich.cpp rooms.cpp scenario.cpp social.cpp
  storm.cpp world.cpp)
target_link_libraries(parley_swarm
  PUBLIC parley_checker parley_client nlohmann_json::nlohmann_json
  PRIVATE parley_text parley_cli)

add_executable(parley-swarm main.cpp)
target_link_libraries(parley-swarm PRIVATE parley_swarm)
