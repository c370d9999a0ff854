# With PARLEY_QUICK_BUILD, libraries share precompiled headers, and those that no message passes
# through are optimised less. Include this file after their targets are defined.

set(HOT_TARGETS parley_actors parley_client parley_inbox parley_jobs parley_json parley_mail
  parley_replica parley_room parley_session parley_shard parley_swarm parley_web)
set(COLD_TARGETS parley_chat parley_ctl parley_jwt parley_keeper parley_keyring parley_node
  parley_objects parley_previews parley_push parley_render parley_settings parley_webhooks
  parley parleyctl parleyd parley-swarm)

# A precompiled header fits one level of optimisation.
foreach(KIND hot cold)
  file(CONFIGURE OUTPUT ${KIND}_headers.cpp CONTENT "")
  add_library(parley_${KIND}_headers OBJECT ${CMAKE_CURRENT_BINARY_DIR}/${KIND}_headers.cpp)
  target_include_directories(parley_${KIND}_headers PRIVATE ${PROJECT_SOURCE_DIR})
  target_precompile_headers(parley_${KIND}_headers PRIVATE ${COMMON_HEADERS})
  string(TOUPPER ${KIND}_TARGETS TARGETS)
  foreach(TARGET ${${TARGETS}})
    target_precompile_headers(${TARGET} REUSE_FROM parley_${KIND}_headers)
  endforeach()
endforeach()

foreach(TARGET parley_cold_headers parley_cli ${COLD_TARGETS})
  target_compile_options(${TARGET} PRIVATE -O1)
endforeach()
