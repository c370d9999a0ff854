# Parley's part of MLS. It takes apart what strangers say, so its tests run under sanitizers.

foreach(VARIANT "" _sanitized)
  parley_library(parley_mls${VARIANT} *.cpp)
  target_link_libraries(parley_mls${VARIANT} PUBLIC parley_sealing${VARIANT})
endforeach()
set_target_properties(parley_mls_sanitized PROPERTIES EXCLUDE_FROM_ALL ON)
target_compile_options(parley_mls_sanitized PRIVATE ${SANITIZERS} -g0 -O1)
