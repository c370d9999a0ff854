# What `cmake --install` puts where. The Debian packages are made of it.
include(GNUInstallDirs)

set(PROGRAMS parleyd parley parleyctl parley-swarm)
set(EXAMPLES ${CMAKE_INSTALL_DATADIR}/doc/parleyd/examples)
install(TARGETS ${PROGRAMS})
install(FILES parleyd.sysusers DESTINATION lib/sysusers.d RENAME parleyd.conf)
install(FILES ../schema/client.capnp DESTINATION ${CMAKE_INSTALL_DATADIR}/parley)
install(FILES compose.yaml DESTINATION ${EXAMPLES})
install(DIRECTORY kubernetes ../docs/monitoring ../docs/proxies DESTINATION ${EXAMPLES})
configure_file(generate.cmake.in generate.cmake @ONLY)
install(SCRIPT ${CMAKE_CURRENT_BINARY_DIR}/generate.cmake)

add_subdirectory(client)
