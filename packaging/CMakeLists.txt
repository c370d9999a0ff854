# What `cmake --install` puts where. The Debian packages are made of it.
include(GNUInstallDirs)

set(PROGRAMS parleyd parley parleyctl parley-swarm)
set(EXAMPLES ${CMAKE_INSTALL_DATADIR}/doc/parleyd/examples)
install(TARGETS ${PROGRAMS})
install(FILES parleyd.sysusers DESTINATION lib/sysusers.d RENAME parleyd.conf)
install(FILES ../schema/client.capnp DESTINATION ${CMAKE_INSTALL_DATADIR}/parley)
install(FILES compose.yaml DESTINATION ${EXAMPLES})
install(DIRECTORY kubernetes ../docs/monitoring ../docs/proxies DESTINATION ${EXAMPLES})
install(FILES gcc-license.txt DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/parleyd/licenses RENAME gcc)
foreach(SCRIPT generate runtime)
  configure_file(${SCRIPT}.cmake.in ${SCRIPT}.cmake @ONLY)
  install(SCRIPT ${CMAKE_CURRENT_BINARY_DIR}/${SCRIPT}.cmake)
endforeach()

add_subdirectory(client)
