# The ciphers and formats of sealed conversations: std and libsodium only. Clients seal with them,
# and nodes open what is reported.

foreach(NAME parley_sealing parley_sealing_sanitized)
  add_library(${NAME} STATIC
    body.cpp credential.cpp encoding.cpp file_cipher.cpp hpke.cpp suite.cpp)
  target_include_directories(${NAME} PUBLIC ${PROJECT_SOURCE_DIR})
  target_compile_features(${NAME} PUBLIC cxx_std_23)
  target_link_libraries(${NAME} PRIVATE PkgConfig::SODIUM)
endforeach()
set_target_properties(parley_sealing_sanitized PROPERTIES EXCLUDE_FROM_ALL ON)
target_compile_options(parley_sealing_sanitized PRIVATE ${SANITIZERS} -g0 -O1)
target_link_options(parley_sealing_sanitized PUBLIC ${SANITIZERS})
