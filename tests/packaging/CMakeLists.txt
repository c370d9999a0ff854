# packaging/release.sh runs the tests that need root and a bare system.
if(PARLEY_SANITIZE)
  return() # Other projects could not link the library.
endif()
foreach(NAME install_test kubernetes_test library_test)
  parley_python_test(${NAME} LABEL process NEEDS parley-client)
endforeach()
parley_python_test(compose_test LABEL process)
parley_python_test(sbom_test LABEL process)
parley_python_test(toolchain_test LABEL process)
